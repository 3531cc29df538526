// Deliberately buggy handlers. Each has one common bug and is otherwise correct, so a scenario demonstrates that bug in
// isolation. The correct handler is in `process-once.ts`.

import { type HandlerResult, processHistoryOnce, tryRollback } from './process-once.ts';
import type { HistoryEvent, HistoryRepository } from './repository.ts';

type Handler = (repository: HistoryRepository, event: HistoryEvent) => Promise<HandlerResult>;

/** Opens a transaction for `work`, which must end it. Any failure returns `unknown`; a failed `work` is rolled back. */
async function inTransaction(
  repository: HistoryRepository,
  work: () => Promise<HandlerResult>,
): Promise<HandlerResult> {
  try {
    await repository.begin();
  } catch (error) {
    return { outcome: 'unknown', error };
  }
  try {
    return await work();
  } catch (error) {
    await tryRollback(repository);
    return { outcome: 'unknown', error };
  }
}

/**
 * Commits the inbox row and then the history row in separate transactions. A crash between the two commits loses the
 * event.
 */
export const splitInboxFirst: Handler = (repository, event) =>
  inTransaction(repository, async () => {
    if (!(await repository.tryInbox(event.eventId))) {
      await tryRollback(repository);
      return { outcome: 'already-applied' };
    }
    await repository.commit();
    return inTransaction(repository, async () => {
      await repository.saveHistory(event);
      await repository.commit();
      return { outcome: 'applied' };
    });
  });

/** Tries to commit the history row before the inbox row. The foreign key rejects it. */
export const splitHistoryFirst: Handler = (repository, event) =>
  inTransaction(repository, async () => {
    await repository.saveHistory(event);
    await repository.commit();
    return inTransaction(repository, async () => {
      const isNew = await repository.tryInbox(event.eventId);
      await repository.commit();
      return { outcome: isNew ? 'applied' : 'already-applied' };
    });
  });

/** Writes no inbox row, so a redelivery adds a second history row. */
export const noInbox: Handler = (repository, event) =>
  inTransaction(repository, async () => {
    await repository.saveHistory(event);
    await repository.commit();
    return { outcome: 'applied' };
  });

/** Treats a duplicate as a failure, like code that propagates the driver's "no rows" error. */
export const noRowsIsError: Handler = (repository, event) =>
  inTransaction(repository, async () => {
    if (!(await repository.tryInbox(event.eventId))) throw new Error('no rows in result set');
    await repository.saveHistory(event);
    await repository.commit();
    return { outcome: 'applied' };
  });

/** Saves the row even if `tryInbox` reports a duplicate. */
export const saveAfterFalse: Handler = (repository, event) =>
  inTransaction(repository, async () => {
    const isNew = await repository.tryInbox(event.eventId);
    await repository.saveHistory(event);
    await repository.commit();
    return { outcome: isNew ? 'applied' : 'already-applied' };
  });

/** Rolls back even after a successful commit. */
export const rollbackAfterCommit: Handler = async (repository, event) => {
  const result = await processHistoryOnce(repository, event);
  if (result.outcome === 'applied') await tryRollback(repository);
  return result;
};

/** Never rolls back, so a duplicate or a failure leaves the transaction open. */
export const noRollback: Handler = async (repository, event) => {
  try {
    await repository.begin();
    if (!(await repository.tryInbox(event.eventId))) return { outcome: 'already-applied' };
    await repository.saveHistory(event);
    await repository.commit();
    return { outcome: 'applied' };
  } catch (error) {
    return { outcome: 'unknown', error };
  }
};

/** Wraps the error, so the caller can no longer recognize it. */
export const wrappedError: Handler = async (repository, event) => {
  const result = await processHistoryOnce(repository, event);
  return result.outcome === 'unknown'
    ? { outcome: 'unknown', error: new Error('process history', { cause: result.error }) }
    : result;
};
