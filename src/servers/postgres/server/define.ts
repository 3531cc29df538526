import type { SqlFailure } from '../../../common/model/sql.ts';
import { defineSchemas, type OwnerScript, prepareDefinition } from '../schemas/define.ts';
import { mayUseSchemas } from '../schemas/schema-map.ts';
import { roleSql } from '../setup-sql.ts';
import type { TypedTable } from '../table.ts';
import { waitForExit } from './clean-up.ts';
import { ServerConnection } from './connection.ts';
import { useExtension } from './extensions.ts';
import type { RunContext } from './run-context.ts';
import { translateSchemaError } from './schema-errors.ts';
import type { ServerDatabase } from './server-session.ts';
import { setRoleSql, settingsFor } from './session-setup.ts';
import { isReaderSql } from './settings.ts';
import { readTables, withRowOrder } from './tables.ts';
import { withVirtualClock } from './virtual-clock.ts';

/**
 * Creates the roles and the extensions of `database`, runs its definition and records its tables.
 * @throws DefinitionFailed if the definition is rejected.
 */
export async function defineDatabase(run: RunContext, database: ServerDatabase): Promise<void> {
  const { admin, names, aborter, normalizer } = run;
  const { schemas, roles, readOnly: isReplica } = database;
  const query = async (text: string) => (await aborter.guard(admin.runInternal(text))).rows;
  const { extensions, sql } = prepareDefinition(schemas);
  if (roles) await query(`${roleSql(roles)} GRANT USAGE ON SCHEMA ${names.shared} TO ${roles.owner}, ${roles.session}`);
  if (roles && !schemas.registry.addPrefix && (schemas.keepsNames || mayUseSchemas(sql)))
    await query(
      `DO $$ BEGIN EXECUTE format('GRANT CREATE ON DATABASE %I TO ${roles.owner}', current_database()); END $$`,
    );
  for (const extension of extensions) await useExtension(run, database, extension);
  const normalizeFailure = (failure: SqlFailure) =>
    normalizer.failure(translateSchemaError(sql, failure, names.foreignTo(schemas)));
  const steps = defineSchemas({ schemas, roles, isReplica, seesEveryRow: isReaderSql, normalizeFailure }, sql);
  let step = steps.next();
  while (!step.done) {
    const { value } = step;
    if (typeof value !== 'string') await runAsOwner(run, database, value);
    step = steps.next(typeof value === 'string' ? await query(value) : []);
  }
  database.tables = await aborter.guard(withRowOrder(admin, step.value));
}

/** Reads the rows of a new database and records its column types in `database`. */
export async function readInitialRows({ admin, aborter }: RunContext, database: ServerDatabase): Promise<TypedTable[]> {
  const initialTables = await aborter.guard(readTables(admin, database.tables));
  for (const { table, result } of initialTables) database.columnTypes.set(table, result.types);
  return initialTables;
}

async function runAsOwner(run: RunContext, database: ServerDatabase, script: OwnerScript): Promise<void> {
  const { address, names, facts, aborter, admin, limits, pause } = run;
  const settings = {
    ...settingsFor({ ...database, readOnly: false }, facts, run.now()),
    search_path: script.searchPath,
  };
  const connection = await run.connect(ServerConnection.open(address, `${names.shared} definition`, settings));
  // Unlike a startup setting, SET drops the quotes that a name does not need.
  const setupSql = `SET search_path = ${script.searchPath}; ${setRoleSql(database.roles?.owner ?? null)}`;
  await aborter.guard(connection.runInternal(setupSql));
  const rewritten = withVirtualClock(script.text, names.shared, run.now());
  const { results, failure, status } = await aborter.guard(connection.script(rewritten.text, limits, script.copyData));
  connection.close();
  await aborter.guard(connection.ended);
  await aborter.guard(waitForExit(admin, [connection.process], pause));
  script.report({
    completedStatements: results.length,
    failure: failure && rewritten.restorePosition(failure),
    isTransactionOpen: status !== 'I',
  });
}
