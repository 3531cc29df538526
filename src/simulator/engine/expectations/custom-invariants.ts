import type { Database } from '../../../servers/postgres/database.ts';
import type { CustomInvariantSpec } from '../../scenario/setup.ts';
import type { QueryAnswered } from '../../trace/store-event.ts';
import { ScenarioFailed, type ScenarioProblem } from '../scenario-failed.ts';

/** SQLSTATE read_only_sql_transaction. */
const readOnlySqlState = '25006';

/** No participant's name has a space. */
export const invariantSessionPrefix = 'invariant ';

export function invariantSessionName({ name }: CustomInvariantSpec): string {
  return invariantSessionPrefix + name;
}

/**
 * Runs the query of an invariant that the scenario defines. The transaction is read-only because a rollback does not
 * undo everything, for example `nextval()`. Returns null if an open transaction has locked one of its tables.
 * @throws ScenarioFailed if PostgreSQL rejects the statement, or if it is not a query.
 */
export async function queryInvariant(
  invariant: CustomInvariantSpec,
  database: Database,
): Promise<QueryAnswered | null> {
  const session = database.session(invariantSessionName(invariant), 'all-databases');
  await session.execute('BEGIN READ ONLY');
  const { answer, transaction } = await session.execute(invariant.sql);
  await session.close();
  const toError = (problem: ScenarioProblem, position: number | null) =>
    new ScenarioFailed(`invariants: ${invariant.name}`, invariant.line, problem, { text: invariant.sql, position });
  if (answer.kind === 'error') {
    const { message, position, code } = answer.failure;
    throw toError(
      code === readOnlySqlState ? { kind: 'changes-something', message } : { kind: 'postgres', message },
      position,
    );
  }
  if (answer.kind === 'blocked') return null;
  // COMMIT, SET and the like are not queries. A SELECT without columns is one.
  const { columns, rows, tag } = answer.result;
  const hasResultSet = columns.length > 0 || tag.startsWith('SELECT');
  if (transaction !== 'open' || !hasResultSet) throw toError({ kind: 'no-query' }, null);
  return { kind: 'query-answered', invariant: invariant.name, columns, rows };
}
