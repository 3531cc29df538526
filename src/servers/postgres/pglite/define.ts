import { present } from '../../../common/base/assert.js';
import { toDefinitionError } from '../definition-failed.js';
import type { ReplyLimits } from '../reply-reader.js';
import { extensionBundles, installExtensionSql, repeatableUuidSql, splitExtensions } from '../sql/extensions.js';
import { identifier } from '../sql/quote.js';
import type { BackendIdentity, SessionIdentity } from './backend-identity.js';

/**
 * Creates a database's schema and extensions as the server, then runs its definition as `role`.
 * @throws DefinitionFailed if PostgreSQL rejects the definition.
 */
export function defineDatabase(
  identity: BackendIdentity,
  { database, role }: Pick<SessionIdentity, 'database' | 'role'>,
  definition: string,
  limits: ReplyLimits,
): void {
  const { backend } = identity;
  const { extensions, sql } = splitExtensions(definition);
  backend.runInternal(`CREATE SCHEMA ${identifier(database)} AUTHORIZATION ${role}`);
  for (const { name } of extensions) {
    identity.databasesWithExtensions.add(database);
    backend.addBundle(present(extensionBundles.get(name), `extension ${name}`));
    backend.runInternal(installExtensionSql(name));
    if (name === 'uuid-ossp') backend.runInternal(repeatableUuidSql(database, 'inbox_sim'));
  }
  identity.switchTo({ owner: 'definition', database, role, readOnly: false });
  const { results, failure, status } = backend.script(sql, limits);
  if (failure) backend.checkAlive();
  if (status !== 'I') backend.runInternal('ROLLBACK');
  identity.clear();
  const failed = toDefinitionError(database, sql, { done: results.length, failure, open: status !== 'I' });
  if (failed) throw failed;
}
