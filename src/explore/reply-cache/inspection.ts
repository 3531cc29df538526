// Asks PostgreSQL what a query has left in the server, besides the rows that its reply reports.

import { assertDefined } from '../../common/base/assert.ts';
import type { DatabaseServer, Inspection, Session } from '../../servers/postgres/database.ts';
import { effectsOf, transactionCommandOf } from '../../servers/postgres/sql/statement-effects.ts';
import type { ConflictReport, Query, QueryResult, ServerState, SessionReport } from './server-state.ts';

export interface InspectedServer {
  readonly server: DatabaseServer;
  /** By session key. */
  readonly sessions: ReadonlyMap<string, Session>;
  /** The definition of the query's database, if it has functions or rules. */
  readonly code: string | null;
  readonly observesSessions: boolean;
  readonly hasListeners: boolean;
}

export type QueryEffects = Pick<
  QueryResult,
  'sessions' | 'conflicts' | 'usesCounter' | 'usedIds' | 'localSettings' | 'mayNotify'
>;

/** `state` and `earlier` are from before the query. `earlier` is needed only if that state has conflicts. */
export async function inspectAfter(
  { server, sessions, code, observesSessions, hasListeners }: InspectedServer,
  query: Query,
  state: ServerState,
  earlier: Inspection | null,
): Promise<QueryEffects> {
  const runsCode = code !== null && query.kind === 'execute' && mayRunFunctions(query.text);
  const statementEffects = effectsOf(query.kind === 'execute' ? query.text : '');
  const codeEffects = effectsOf(runsCode ? code : '');
  const effects = [statementEffects, codeEffects];
  const leavesState =
    observesSessions ||
    effects.some(({ mayLeaveSessionState }) => mayLeaveSessionState) ||
    (query.begin?.statements.some((text) => effectsOf(text).mayLeaveSessionState) ?? false);
  const mayHaveState = (key: string) =>
    state.sessions.get(key)?.hidden === 'session' || (key === query.session && leavesState);
  const keys = [...new Set([query.session, ...state.waiting])].filter((key) => sessions.has(key));
  const sessionOf = (key: string) => assertDefined(sessions.get(key), `session ${key}`);
  const facts = await server.inspect(
    keys.map((key) => ({ session: sessionOf(key), asksForState: mayHaveState(key) && !observesSessions })),
  );
  const reports = keys.map((key, index): SessionReport => {
    const { holdsLocks, keepsSnapshot, hasWaitedAgain, mayHaveSessionState, channels } = assertDefined(
      facts.sessions[index],
      'facts',
    );
    const waitState = hasWaitedAgain ? 'wait' : null;
    const hidden = mayHaveState(key) && mayHaveSessionState ? 'session' : waitState;
    return { session: key, hidden, holdsLocks, keepsSnapshot, channels };
  });
  return {
    sessions: reports,
    conflicts: reportConflicts(facts, earlier, sessions),
    mayNotify: hasListeners && effects.some(({ mayNotify }) => mayNotify),
    usesCounter: runsCode || effects.some(({ mayUseCounter }) => mayUseCounter),
    usedIds: (facts.nextTransactionId ?? 0) - state.nextTransactionId,
    localSettings: effects.flatMap(({ localSettings }) => localSettings),
  };
}

/** Of the transaction commands, only COMMIT may: it runs deferred triggers. */
function mayRunFunctions(statement: string): boolean {
  const command = transactionCommandOf(statement);
  return command === null || command === 'COMMIT';
}

function reportConflicts(
  { serializable }: Inspection,
  earlier: Inspection | null,
  sessions: InspectedServer['sessions'],
): ConflictReport | null {
  if (!serializable) return null;
  const keyOf = (session: Session) =>
    assertDefined(
      [...sessions.keys()].find((key) => sessions.get(key) === session),
      session.name,
    );
  const earlierIds = earlier?.serializable?.transactions.map(({ id }) => id) ?? [];
  return {
    transactions: serializable.transactions.map(({ id, session }) => ({
      earlierIndex: earlierIds.indexOf(id),
      session: session && keyOf(session),
    })),
    description: serializable.description,
  };
}
