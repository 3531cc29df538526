import { platform } from '#platform';
import { present } from '../../../common/base/assert.js';
import type { Cluster } from '../backends/cluster.js';
import { toDefinitionError } from '../definition-failed.js';
import type { ReplyLimits } from '../reply-reader.js';
import { extensionBundles, installExtensionSql, repeatableUuidSql, splitExtensions } from '../sql/extensions.js';
import { identifier, literal } from '../sql/quote.js';
import type { Connection } from './connection.js';
import { type DatabaseState, searchPathOf } from './database-state.js';
import { readTar } from './tar.js';

/** Runs database definitions on the admin connection. */
export class Definer {
  /** The extension archives whose files are installed. */
  readonly #bundles = new Set<string>();

  constructor(
    readonly cluster: Cluster,
    readonly admin: Connection,
    readonly limits: ReplyLimits,
  ) {}

  /**
   * Creates a database's schema and extensions as the superuser, then runs its definition as its owner.
   * @throws DefinitionFailed if PostgreSQL rejects the definition.
   */
  define(database: DatabaseState): void {
    const { admin } = this;
    const { name, roles } = database;
    const { extensions, sql } = splitExtensions(database.definition);
    admin.runInternal(`CREATE SCHEMA ${identifier(name)} AUTHORIZATION ${roles.owner}`);
    for (const extension of extensions) {
      this.#installFiles(present(extensionBundles.get(extension.name), `extension ${extension.name}`));
      admin.runInternal(installExtensionSql(extension.name));
      if (extension.name === 'uuid-ossp') admin.runInternal(repeatableUuidSql(name, 'inbox_sim'));
    }
    admin.runInternalBatch([
      `SELECT pg_catalog.set_config('search_path', ${literal(searchPathOf(database))}, false)`,
      `SET SESSION AUTHORIZATION ${roles.owner}`,
    ]);
    const { results, failure, status } = admin.script(sql, this.limits);
    if (status !== 'I') admin.runInternal('ROLLBACK');
    admin.runInternal('SET SESSION AUTHORIZATION postgres');
    admin.runInternal('DISCARD ALL');
    const error = toDefinitionError(name, sql, {
      completedStatements: results.length,
      failure,
      isTransactionOpen: status !== 'I',
    });
    if (error) throw error;
  }

  #installFiles(bundle: string): void {
    if (!this.#bundles.has(bundle)) this.cluster.install(readTar(platform.pgliteBundle(bundle)));
    this.#bundles.add(bundle);
  }
}
