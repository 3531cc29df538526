import type { CommittedOffset } from '../committed-offset.ts';

export interface PendingOffset extends CommittedOffset {
  readonly group: string;
}

type PartitionRef = Pick<CommittedOffset, 'topic' | 'partition'>;
type CanTakeEffectBySender = Map<string, boolean>;

/**
 * The offsets in open transactions (rule X6). If a partition has two commits, the one sent later wins, regardless of
 * when their transactions end (`OffsetMetadataManager.replayEndTransactionMarker`).
 */
export class PendingOffsets {
  readonly #byTransaction = new Map<string, Map<string, PendingOffset>>();
  /**
   * For each group and partition: the transactional ids in send order, and whether each one's offset can still take
   * effect.
   */
  readonly #byGroup = new Map<string, Map<string, CanTakeEffectBySender>>();

  has(group: string, partition: PartitionRef): boolean {
    return this.#byGroup.get(group)?.has(keyOf(group, partition)) ?? false;
  }

  hasGroup(group: string): boolean {
    return this.#byGroup.has(group);
  }

  forTransaction(transactionalId: string): readonly PendingOffset[] {
    return [...(this.#byTransaction.get(transactionalId)?.values() ?? [])];
  }

  add(transactionalId: string, pending: PendingOffset): void {
    const key = keyOf(pending.group, pending);
    getOrCreateInner(this.#byTransaction, transactionalId).set(key, pending);
    const senders = getOrCreateInner(getOrCreateInner(this.#byGroup, pending.group), key);
    // Deleting first moves the sender to the end of the send order.
    senders.delete(transactionalId);
    senders.set(transactionalId, true);
  }

  /**
   * Marks a partition's pending offsets as superseded by a later commit. With `until`, marks only those sent before
   * that transaction's offset.
   */
  supersede(group: string, partition: PartitionRef, until?: string): void {
    const senders = this.#sendersOf(group, partition);
    for (const sender of senders?.keys() ?? []) {
      if (sender === until) break;
      senders?.set(sender, false);
    }
  }

  /** Removes the offsets of a transaction, and returns those that become the committed ones. */
  end(transactionalId: string, isCommitted: boolean): PendingOffset[] {
    const offsets = this.forTransaction(transactionalId);
    const effectiveOffsets = isCommitted
      ? offsets.filter((offset) => this.#canTakeEffect(transactionalId, offset))
      : [];
    for (const pending of effectiveOffsets) this.supersede(pending.group, pending, transactionalId);
    for (const pending of offsets) this.#delete(transactionalId, pending);
    return effectiveOffsets;
  }

  deleteWhere(isDeleted: (pending: PendingOffset) => boolean): void {
    for (const transactionalId of this.#byTransaction.keys())
      for (const pending of this.forTransaction(transactionalId))
        if (isDeleted(pending)) this.#delete(transactionalId, pending);
  }

  fingerprint(transactionalId: string): unknown {
    const entries = this.forTransaction(transactionalId).map((offset) => [
      keyOf(offset.group, offset),
      [offset.offset, offset.metadata, [...(this.#sendersOf(offset.group, offset) ?? [])]],
    ]);
    return Object.fromEntries(entries);
  }

  #sendersOf(group: string, partition: PartitionRef): CanTakeEffectBySender | undefined {
    return this.#byGroup.get(group)?.get(keyOf(group, partition));
  }

  #canTakeEffect(transactionalId: string, pending: PendingOffset): boolean {
    return this.#sendersOf(pending.group, pending)?.get(transactionalId) ?? false;
  }

  #delete(transactionalId: string, pending: PendingOffset): void {
    const key = keyOf(pending.group, pending);
    deleteInner(this.#byTransaction, transactionalId, key);
    const partitions = getOrCreateInner(this.#byGroup, pending.group);
    deleteInner(partitions, key, transactionalId);
    if (partitions.size === 0) this.#byGroup.delete(pending.group);
  }
}

function keyOf(group: string, { topic, partition }: PartitionRef): string {
  return JSON.stringify([group, topic, partition]);
}

function getOrCreateInner<Value>(outer: Map<string, Map<string, Value>>, key: string): Map<string, Value> {
  const map = outer.get(key) ?? new Map<string, Value>();
  outer.set(key, map);
  return map;
}

function deleteInner<Value>(outer: Map<string, Map<string, Value>>, key: string, innerKey: string): void {
  const map = getOrCreateInner(outer, key);
  map.delete(innerKey);
  if (map.size === 0) outer.delete(key);
}
