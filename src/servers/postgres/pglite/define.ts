import { platform } from '#platform';
import { assertDefined } from '../../../common/base/assert.ts';
import type { Cluster } from '../backends/cluster.ts';
import type { ReplyLimits } from '../reply-reader.ts';
import { defineSchemas, type OwnerScript, prepareDefinition } from '../schemas/define.ts';
import {
  extensionBundles,
  extensionSchema,
  installExtensionSql,
  repeatableUuidSql,
  splitExtensions,
} from '../sql/extensions.ts';
import { readerRole } from './bootstrap.ts';
import type { Connection } from './connection.ts';
import type { DatabaseState } from './database-state.ts';
import { readTar } from './tar.ts';

/** Runs database definitions on the admin connection. */
export class Definer {
  readonly cluster: Cluster;
  readonly admin: Connection;
  readonly limits: ReplyLimits;
  /** The extension archives whose files are installed. */
  readonly #bundles = new Set<string>();

  constructor(cluster: Cluster, admin: Connection, limits: ReplyLimits) {
    this.cluster = cluster;
    this.admin = admin;
    this.limits = limits;
  }

  /**
   * Installs a database's extensions, runs its definition and records its tables.
   * @throws DefinitionFailed if the definition is rejected.
   */
  define(database: DatabaseState): void {
    const { admin } = this;
    const { schemas, roles, readOnly: isReplica } = database;
    const { extensions, sql } = prepareDefinition(schemas);
    for (const { name } of splitExtensions(schemas.definition).extensions)
      this.#installFiles(assertDefined(extensionBundles.get(name), `extension ${name}`));
    for (const extension of extensions) {
      schemas.extensionPath.add(extensionSchema);
      admin.runInternal(installExtensionSql(extension.name));
      if (extension.name === 'uuid-ossp') admin.runInternal(repeatableUuidSql('inbox_sim'));
    }
    const seesEveryRow = `session_user = '${readerRole}'`;
    const steps = defineSchemas(
      { schemas, roles, isReplica, seesEveryRow, normalizeFailure: (failure) => failure },
      sql,
    );
    let step = steps.next();
    while (!step.done) {
      const { value } = step;
      if (typeof value !== 'string') this.#runAs(roles.owner, value);
      step = steps.next(typeof value === 'string' ? admin.runInternal(value).rows : []);
    }
    database.tables = step.value;
  }

  #runAs(owner: string, { text, searchPath, copyData, report }: OwnerScript): void {
    const { admin } = this;
    admin.runInternalBatch([`SET search_path = ${searchPath}`, `SET SESSION AUTHORIZATION ${owner}`]);
    const { results, failure, status } = admin.script(text, this.limits, copyData);
    if (status !== 'I') admin.runInternal('ROLLBACK');
    admin.runInternal('SET SESSION AUTHORIZATION postgres');
    admin.runInternal('DISCARD ALL');
    report({ completedStatements: results.length, failure, isTransactionOpen: status !== 'I' });
  }

  #installFiles(bundle: string): void {
    if (!this.#bundles.has(bundle)) this.cluster.install(readTar(platform.pgliteBundle(bundle)));
    this.#bundles.add(bundle);
  }
}
