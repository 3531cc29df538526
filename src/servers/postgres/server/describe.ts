import type { Description } from '../database.js';
import { beginDescribeSql, tableCopiesQuery, toDescription, typeNamesQuery } from '../describe/describe-sql.js';
import type { RunContext } from './run-context.js';
import type { ServerDatabase } from './server-session.js';
import { searchPath } from './session-setup.js';

export async function describeOnAdmin(
  { admin, names }: RunContext,
  database: ServerDatabase,
  statement: string,
): Promise<Description> {
  const scope = {
    schema: database.schema,
    copySchema: `${names.shared} copies`,
    searchPath: searchPath(names.shared, database),
    role: database.roles?.session ?? null,
  };
  const { rows: copies } = await admin.runInternal(tableCopiesQuery(scope));
  // The timeouts free the admin connection, which is the one that stops all other statements.
  const timeouts = "SET LOCAL lock_timeout = '1s'; SET LOCAL statement_timeout = '10s'";
  const describing = admin
    .runInternal(`${beginDescribeSql(scope, copies)}; ${timeouts}`)
    .then(() => admin.describe(statement, []));
  const reply = await describing.finally(() => admin.runInternal('ROLLBACK'));
  return toDescription(reply, (await admin.runInternal(typeNamesQuery(reply))).rows);
}
