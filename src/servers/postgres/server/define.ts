import type { SqlFailure } from '../../../common/model/sql.js';
import { checkDefinition, toDefinitionError } from '../definition-failed.js';
import { roleSql } from '../setup-sql.js';
import { splitExtensions } from '../sql/extensions.js';
import { identifier } from '../sql/quote.js';
import type { TypedTable } from '../table.js';
import { waitForExit } from './clean-up.js';
import { ServerConnection } from './connection.js';
import { useExtension } from './extensions.js';
import type { RunContext } from './run-context.js';
import { translateSchemaError } from './schema-errors.js';
import type { ServerDatabase } from './server-session.js';
import { setRoleSql, settingsFor } from './session-setup.js';
import { captureTables, readTables } from './tables.js';
import { withVirtualClock } from './virtual-clock.js';

/**
 * Creates the schema of `database`, runs the definition and installs the capture triggers. Returns the initial rows.
 * @throws DefinitionFailed if the definition is rejected.
 */
export async function defineDatabase(
  run: RunContext,
  database: ServerDatabase,
  definition: string,
): Promise<TypedTable[]> {
  const { admin, names, aborter } = run;
  const { schema, roles, name } = database;
  await createSchema(run, database);
  const definitionError = checkDefinition(name, definition);
  if (definitionError) throw definitionError;
  await runDefinition(run, database, definition);
  const { rows } = await aborter.guard(admin.runInternal('SELECT current_user'));
  const user = rows[0]?.[0] ?? '';
  const owners = roles ?? { owner: user, session: user };
  database.tables = await aborter.guard(captureTables(admin, names.shared, schema, owners));
  return readInitialRows(run, database);
}

export async function createSchema({ admin, names, aborter }: RunContext, database: ServerDatabase): Promise<void> {
  await aborter.guard(admin.runInternal(schemaSql(names.shared, database)));
}

/** Reads the rows of a new database and records its column types in `database`. */
export async function readInitialRows({ admin, aborter }: RunContext, database: ServerDatabase): Promise<TypedTable[]> {
  const initialTables = await aborter.guard(readTables(admin, database.tables));
  for (const { table, result } of initialTables) database.columnTypes.set(table, result.types);
  return initialTables;
}

function schemaSql(sharedSchema: string, { schema, roles }: ServerDatabase): string {
  if (!roles) return `CREATE SCHEMA ${identifier(schema)}`;
  return `${roleSql(roles)}
    GRANT USAGE ON SCHEMA ${sharedSchema} TO ${roles.owner}, ${roles.session};
    CREATE SCHEMA ${identifier(schema)} AUTHORIZATION ${roles.owner}`;
}

/** Runs `definition` on a separate connection, as the owner of `database`. */
export async function runDefinition(run: RunContext, database: ServerDatabase, definition: string): Promise<void> {
  const { address, names, facts, aborter, admin, limits, pause } = run;
  const { extensions, sql } = splitExtensions(definition);
  for (const extension of extensions) await useExtension(run, database, extension);
  const settings = settingsFor({ ...database, readOnly: false }, names.shared, facts, run.now());
  const connection = await run.connect(ServerConnection.open(address, `${names.shared} definition`, settings));
  await aborter.guard(connection.runInternal(setRoleSql(database.roles?.owner ?? null)));
  const rewritten = withVirtualClock(sql, names.shared, run.now());
  const { results, failure, status } = await aborter.guard(connection.script(rewritten.text, limits));
  connection.close();
  await aborter.guard(connection.ended);
  await aborter.guard(waitForExit(admin, [connection.process], pause));
  const error = toDefinitionError(database.name, sql, {
    completedStatements: results.length,
    failure: failure && translateFailure(run, database, sql, rewritten.restorePosition(failure)),
    isTransactionOpen: status !== 'I',
  });
  if (error) throw error;
}

function translateFailure(
  run: RunContext,
  { name }: ServerDatabase,
  definition: string,
  failure: SqlFailure,
): SqlFailure {
  const others = [...run.names.databases.filter((other) => other !== name), 'inbox_sim'];
  const translated = translateSchemaError(definition, failure, { own: name, others });
  if (translated.kind === 'error') return run.normalizer.failure(translated.failure);
  return { ...failure, message: `on a server the database ${name} has another name: leave out "${name}."` };
}
