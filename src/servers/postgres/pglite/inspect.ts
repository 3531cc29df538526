import { assertDefined } from '../../../common/base/assert.ts';
import type { Cluster } from '../backends/cluster.ts';
import type { Inspection, SessionFacts } from '../database.ts';
import type { EmbeddedSession } from './embedded-session.ts';

export function inspectSession(session: EmbeddedSession, asksForState: boolean): SessionFacts {
  const facts = session.connection?.backend.facts;
  return {
    holdsLocks: session.blocked !== null || (facts?.ownsLockTableEntries ?? false),
    keepsSnapshot: facts?.keepsSnapshot ?? false,
    hasWaitedAgain: session.blocked?.hasWaitedAgain ?? false,
    mayHaveSessionState: !asksForState || session.readPortableState()?.length !== 0,
    ...(session.mayListen && { channels: session.readChannels() }),
  };
}

export function inspectSerializable(
  cluster: Cluster,
  sessions: readonly EmbeddedSession[],
): Inspection<number>['serializable'] {
  const { transactions, description } = cluster.readSerializableState();
  if (transactions.length === 0) return null;
  const sessionOf = (pid: number) => sessions.find(({ connection }) => connection?.backend.pid === pid);
  return {
    transactions: transactions.map(({ id, pid }) => ({
      id,
      session: pid === null ? null : assertDefined(sessionOf(pid), `session of backend ${pid}`).id,
    })),
    description,
  };
}
