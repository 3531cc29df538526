import type { HistoryEvent, HistoryRepository } from './repository.ts';

/** The result of handling a record. `error` is exactly the value that the repository threw, not a wrapper. */
export type HandlerResult =
  | { readonly outcome: 'applied' | 'already-applied' }
  | { readonly outcome: 'unknown' | 'rejected'; readonly error: unknown };

/**
 * Handles one delivery of `event`: writes the inbox row and the history row in one transaction.
 *
 * - `applied`: the inbox row was new, and the server acknowledged the commit.
 * - `already-applied`: the inbox row exists, so this delivery is a duplicate. That is not an error.
 * - `unknown`: a call failed. The event may or may not be stored; the next delivery finds out.
 *
 * Once `begin` succeeds, every path except an acknowledged commit rolls back exactly once.
 */
export async function processHistoryOnce(repository: HistoryRepository, event: HistoryEvent): Promise<HandlerResult> {
  try {
    await repository.begin();
  } catch (error) {
    return { outcome: 'unknown', error };
  }
  let result: HandlerResult;
  try {
    if (await repository.tryInbox(event.eventId)) {
      await repository.saveHistory(event);
      await repository.commit();
      return { outcome: 'applied' };
    }
    result = { outcome: 'already-applied' };
  } catch (error) {
    result = { outcome: 'unknown', error };
  }
  await tryRollback(repository);
  return result;
}

/** Rolls back and ignores a failure: if the connection is lost, the server rolls back by itself. */
export async function tryRollback(repository: Pick<HistoryRepository, 'rollback'>): Promise<void> {
  try {
    await repository.rollback();
  } catch {
    // A rollback error must not replace the handler's outcome or its original error.
  }
}
