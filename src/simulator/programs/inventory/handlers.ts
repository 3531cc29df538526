import { type HandlerResult, tryRollback } from '../history/process-once.ts';
import type { InventoryRepository, OrderPlaced } from './repository.ts';

export type Handler = (repository: InventoryRepository, order: OrderPlaced) => Promise<HandlerResult>;

/**
 * Opens a transaction for `work`, which commits it. Rolls back if `work` fails or finds a duplicate. Any failure
 * returns `unknown`.
 */
async function inTransaction(
  repository: InventoryRepository,
  work: () => Promise<HandlerResult>,
): Promise<HandlerResult> {
  try {
    await repository.begin();
  } catch (error) {
    return { outcome: 'unknown', error };
  }
  try {
    const result = await work();
    if (result.outcome === 'already-applied') await tryRollback(repository);
    return result;
  } catch (error) {
    await tryRollback(repository);
    return { outcome: 'unknown', error };
  }
}

/**
 * Writes the deduplication marker and the reservation in one transaction. The marker's primary key lets only one
 * consumer win.
 */
export const claimAndReserve: Handler = (repository, order) =>
  inTransaction(repository, async () => {
    if (!(await repository.claim(order.eventId))) return { outcome: 'already-applied' };
    await repository.reserve(order);
    await repository.commit();
    return { outcome: 'applied' };
  });

/**
 * Checks for the deduplication marker, then inserts it, in one transaction. Two consumers can both pass the check. With
 * a primary key, the second INSERT fails, and the retry finds the marker. Without one, both consumers reserve.
 */
export const checkAndReserve: Handler = (repository, order) =>
  inTransaction(repository, async () => {
    if (await repository.isProcessed(order.eventId)) return { outcome: 'already-applied' };
    await repository.insertProcessed(order.eventId);
    await repository.reserve(order);
    await repository.commit();
    return { outcome: 'applied' };
  });

/** Deliberately buggy: commits the reservation before the marker. After a crash in between, it reserves twice. */
export const reserveThenMark: Handler = (repository, order) =>
  inTransaction(repository, async () => {
    if (await repository.isProcessed(order.eventId)) return { outcome: 'already-applied' };
    await repository.reserve(order);
    await repository.commit();
    return inTransaction(repository, async () => {
      await repository.claim(order.eventId);
      await repository.commit();
      return { outcome: 'applied' };
    });
  });

/** Deliberately buggy: commits the marker before the reservation. After a crash in between, it never reserves. */
export const markThenReserve: Handler = (repository, order) =>
  inTransaction(repository, async () => {
    if (!(await repository.claim(order.eventId))) return { outcome: 'already-applied' };
    await repository.commit();
    return inTransaction(repository, async () => {
      await repository.reserve(order);
      await repository.commit();
      return { outcome: 'applied' };
    });
  });

/** Deliberately buggy: writes no marker, so a redelivery reserves again. */
export const reserveEveryTime: Handler = (repository, order) =>
  inTransaction(repository, async () => {
    await repository.reserve(order);
    await repository.commit();
    return { outcome: 'applied' };
  });
