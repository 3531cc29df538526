import type { Description } from '../database.ts';
import { beginDescribeSql, tableCopiesQuery, toDescription, typeNamesQuery } from '../describe/describe-sql.ts';
import type { RunContext } from './run-context.ts';
import type { ServerDatabase } from './server-session.ts';

export async function describeOnAdmin(
  { admin, names }: RunContext,
  database: ServerDatabase,
  statement: string,
): Promise<Description> {
  const scope = {
    schemas: database.schemas,
    copySchema: `${names.shared} copies`,
    role: database.roles?.session ?? null,
  };
  const { rows: copies } = await admin.runInternal(tableCopiesQuery(scope));
  // The timeouts free the admin connection, which is the one that stops all other statements.
  const timeouts = "SET LOCAL lock_timeout = '1s'; SET LOCAL statement_timeout = '10s'";
  const rewritten = database.sql.rewrite(statement);
  const describing = admin
    .runInternal(`${beginDescribeSql(scope, copies, rewritten)}; ${timeouts}`)
    .then(() => admin.describe(rewritten.text, []));
  const reply = await describing.finally(() => admin.runInternal('ROLLBACK'));
  return toDescription(reply, (await admin.runInternal(typeNamesQuery(reply))).rows, statement, database.sql);
}
