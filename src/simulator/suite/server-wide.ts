import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { SuiteCase } from './cases.ts';

/**
 * Matches references to server-wide state: transaction ids, snapshots, and server catalogs and functions. Advisory
 * locks are per database. A false positive only costs time.
 */
const serverWidePattern =
  /pg_(?!catalog|(?:try_)?advisory)|txid|\bxid|xmin|xmax|deferrable|current_(?:database|catalog)|information_schema/i;

/** Whether the result may depend on concurrent activity in other databases on the same server. */
export function usesServerWideState({ scenario, variant }: Pick<SuiteCase, 'scenario' | 'variant'>): boolean {
  return serverWidePattern.test(
    JSON.stringify([scenario, variant], (_, value) => (value instanceof Map ? [...value] : value)),
  );
}

/**
 * Call this before a case that sees server-wide state, because a finished case keeps its transactions open until its
 * worker's next reset.
 */
export async function endAllSessions(workers: readonly DatabaseServer[]): Promise<void> {
  await Promise.allSettled(workers.map((worker) => worker.reset()));
}
