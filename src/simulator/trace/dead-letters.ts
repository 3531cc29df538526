import type { LogRecord } from '../../common/model/record.ts';
import type { GroupInfo } from './event.ts';
import type { StoredRecord } from './partition-state.ts';
import type { TransactionStates } from './transaction-states.ts';
import { topicsOf } from './world-event.ts';

type IdentifiedRecord = Pick<StoredRecord, 'record' | 'event'>;

interface Copy extends StoredRecord {
  /** The group that dead-lettered the record; null if the sender is not in a group with this dead-letter topic. */
  group: string | null;
}

/** Matches the records that groups read with their copies in the groups' dead-letter topics. */
export class DeadLetters {
  readonly transactions: TransactionStates;
  /**
   * The records of each topic that a group with a dead-letter topic reads, in append order, including those below the
   * log start offset.
   */
  readonly #originals = new Map<string, StoredRecord[]>();
  /** The topic and event id of each original record that has an id. */
  readonly #ids = new Set<string>();
  /** The copies, keyed by dead-letter topic, then by both `idKey` and `contentKey`. */
  readonly #copies = new Map<string, Map<string, Copy[]>>();
  /** The copy whose `produce` operation is the next one in the trace. */
  #unclaimed: Copy | null = null;
  readonly #senders: (string | null)[] = [];

  constructor(transactions: TransactionStates) {
    this.transactions = transactions;
  }

  watch(group: GroupInfo): void {
    const { deadLetter } = group;
    if (deadLetter === undefined) return;
    for (const topic of topicsOf(group)) this.#originals.set(topic, []);
    this.#copies.set(deadLetter, new Map());
  }

  append(stored: StoredRecord, isInitial: boolean): void {
    const originals = this.#originals.get(stored.record.topic);
    originals?.push(stored);
    if (originals && stored.event !== null) this.#ids.add(JSON.stringify([stored.record.topic, stored.event]));
    const copiesByKey = this.#copies.get(stored.record.topic);
    if (!copiesByKey) return;
    const copy: Copy = { ...stored, group: null };
    for (const key of [contentKey(stored), idKey(stored)]) {
      const copies = copiesByKey.get(key);
      if (copies) copies.push(copy);
      else copiesByKey.set(key, [copy]);
    }
    this.#unclaimed = isInitial ? null : copy;
  }

  /**
   * Attributes the latest copy to the sender's group. If groups share a dead-letter topic, one group's copy does not
   * count for another.
   */
  claim(group: GroupInfo | undefined): void {
    const copy = this.#unclaimed;
    if (!copy) return;
    this.#unclaimed = null;
    if (group?.deadLetter === copy.record.topic) copy.group = group.name;
    this.#senders.push(copy.group);
  }

  /** Forgets the records that a leader change lost. */
  truncate(topic: string, partition: number, end: number): void {
    const survives = ({ record }: StoredRecord) => record.partition !== partition || record.offset < end;
    const originals = this.#originals.get(topic);
    if (originals) this.#originals.set(topic, originals.filter(survives));
    const copiesByKey = this.#copies.get(topic);
    for (const [key, copies] of copiesByKey ?? []) copiesByKey?.set(key, copies.filter(survives));
  }

  /** Every record that the group's topics have had; empty if the group has no dead-letter topic. */
  recordsOf(group: GroupInfo): readonly StoredRecord[] {
    return group.deadLetter === undefined ? [] : topicsOf(group).flatMap((topic) => this.#originals.get(topic) ?? []);
  }

  /**
   * Finds the latest committed copy of a record, even if retention has since deleted it. A copy matches by event id, or
   * else by key and value, unless its id belongs to another record.
   */
  findCopy({ name, deadLetter }: GroupInfo, original: IdentifiedRecord | undefined): LogRecord | undefined {
    const copiesByKey = deadLetter === undefined ? undefined : this.#copies.get(deadLetter);
    if (!copiesByKey || !original) return undefined;
    const { topic } = original.record;
    const isCommittedForGroup = (copy: Copy) =>
      (copy.group === null || copy.group === name) && this.transactions.outcomeOf(copy) === 'committed';
    const hasId = original.event !== null;
    const byId = hasId ? copiesByKey.get(idKey(original))?.findLast(isCommittedForGroup) : undefined;
    const belongsToOtherRecord = (copy: Copy) => hasId && this.#ids.has(JSON.stringify([topic, copy.event]));
    const matchesByContent = (copy: Copy) => isCommittedForGroup(copy) && !belongsToOtherRecord(copy);
    const matchingCopy = byId ?? copiesByKey.get(contentKey(original))?.findLast(matchesByContent);
    return matchingCopy?.record;
  }

  /** The part of the state that the logs do not show. */
  fingerprint(): unknown {
    return [...this.#senders];
  }
}

function idKey({ event }: IdentifiedRecord): string {
  return JSON.stringify([event]);
}

function contentKey({ record: { key, value } }: IdentifiedRecord): string {
  return JSON.stringify([key, value]);
}
