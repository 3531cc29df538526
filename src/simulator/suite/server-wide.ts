import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { mayUseServerWideState } from '../../servers/postgres/sql/traits.ts';
import type { SuiteCase } from './cases.ts';

/** Whether the result may depend on concurrent activity in other databases on the same server. */
export function usesServerWideState({ scenario, variant }: Pick<SuiteCase, 'scenario' | 'variant'>): boolean {
  return mayUseServerWideState(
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
