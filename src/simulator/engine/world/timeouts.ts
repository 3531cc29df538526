import type { Instant } from '../../../common/base/time.ts';
import type { Connection } from '../clients/connection.ts';
import type { OperationWorld } from '../operations/pending-operation.ts';

/** When the next session timeout expires; null if none does by `limit`. */
export function nextTimeout(connections: Iterable<Connection>, limit: Instant): Instant | null {
  const instants = [...connections].flatMap(({ timeout }) => timeout?.instant ?? []);
  const next = Math.min(...instants);
  return next <= limit ? next : null;
}

/** Cancels the statements and ends the sessions whose timeouts have expired. */
export async function fireTimeouts(world: OperationWorld, connections: Iterable<Connection>): Promise<void> {
  const { lockWaits, recorder } = world;
  const expiredTimeoutOf = ({ timeout }: Connection) => (timeout && timeout.instant <= world.now() ? timeout : null);
  for (const connection of [...connections]) {
    // A statement that acquired its lock at this same instant is no longer waiting.
    if (expiredTimeoutOf(connection) && lockWaits.hasResult(connection.session)) lockWaits.recordResults();
    const timeout = expiredTimeoutOf(connection);
    if (!timeout) continue;
    await connection.timeOut(timeout);
    lockWaits.recordResults();
    if (timeout.ends === 'statement') continue;
    const { owner, ownSessionName } = connection;
    recorder.emit({ kind: 'session-ended', actor: owner, session: ownSessionName, timeout: timeout.setting });
  }
}
