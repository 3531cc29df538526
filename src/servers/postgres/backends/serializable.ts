// Reads the state of Serializable Snapshot Isolation, which no view shows. The structs are in predicate_internals.h.

import { offsets } from './c-definitions.ts';
import type { Memory } from './memory.ts';

const { PredXactListData: listOffsets, SERIALIZABLEXACT: xactOffsets, RWConflictData: conflictOffsets } = offsets;
const flagBits = { committed: 0x01, doomed: 0x08, conflictOut: 0x10, readOnly: 0x20 };
/** The offset of `next` in a `dlist` node. */
const nextOffset = 4;

export interface SerializableState {
  /** `id` is equal for the same transaction in two reads. `pid` is null once the transaction has committed. */
  readonly transactions: readonly { readonly id: string; readonly pid: number | null }[];
  /** Their flags, their read/write conflicts, and the order of their snapshots and commits. It has no real id. */
  readonly description: string;
}

interface Transaction {
  readonly address: number;
  readonly flags: number;
  /** The commit number at which it started to commit. */
  readonly preparedAt: number;
  /** The last commit number before its snapshot. After a commit with a conflict out, the earliest such conflict. */
  readonly horizon: number;
}

/**
 * Lists the running transactions, and the committed ones that can still make one of them fail. A failure takes two
 * read/write conflicts, T1 → T2 → T3, where T3 commits first, and before the snapshot of T1 if T1 only reads (see
 * PostgreSQL's README-SSI). A doomed transaction fails anyway, and the others ignore its conflicts.
 */
export function readSerializableState(memory: Memory): SerializableState {
  const allTransactions = readTransactions(memory);
  const runningTransactions = allTransactions.filter((transaction) => !hasFlag(transaction, 'committed'));
  const notDoomed = runningTransactions.filter((transaction) => !hasFlag(transaction, 'doomed'));
  const oldestSnapshot = Math.min(...notDoomed.map(({ horizon }) => horizon));
  const writers = allTransactions
    .filter(
      (transaction) =>
        hasFlag(transaction, 'committed') &&
        !hasFlag(transaction, 'readOnly') &&
        transaction.preparedAt > oldestSnapshot,
    )
    .sort((one, other) => one.preparedAt - other.preparedAt);
  const countWritersBefore = ({ horizon }: Transaction) =>
    writers.filter((writer) => writer.preparedAt <= horizon).length;
  const readers = allTransactions.filter(
    (transaction) =>
      hasFlag(transaction, 'committed') && hasFlag(transaction, 'readOnly') && countWritersBefore(transaction) > 0,
  );
  const peers = [...writers, ...readers, ...notDoomed].map(({ address }) => address);
  const readPeerIndexes = (head: number, linkOffset: number, peerOffset: number) =>
    readList(memory, head, linkOffset)
      .map((entry) => peers.indexOf(memory.read(entry + peerOffset)))
      .filter((index) => index >= 0);
  const describeRunning = (transaction: Transaction) => {
    const { address } = transaction;
    const outgoing = readPeerIndexes(
      address + xactOffsets.outConflicts,
      conflictOffsets.outLink,
      conflictOffsets.sxactIn,
    );
    const incoming = readPeerIndexes(
      address + xactOffsets.inConflicts,
      conflictOffsets.inLink,
      conflictOffsets.sxactOut,
    );
    // A commit dooms its running readers in this order.
    const runningReaders = incoming.filter((index) => index >= writers.length + readers.length);
    return [transaction.flags, countWritersBefore(transaction), outgoing.sort(), incoming.sort(), runningReaders];
  };
  const description = JSON.stringify([
    writers.map((writer) => (hasFlag(writer, 'conflictOut') ? countWritersBefore(writer) : null)),
    readers.map(countWritersBefore),
    runningTransactions.map((transaction) => (hasFlag(transaction, 'doomed') ? null : describeRunning(transaction))),
  ]);
  const transactions = [...writers, ...readers, ...runningTransactions].map((transaction) => {
    const field = (name: keyof typeof xactOffsets) => memory.read(transaction.address + xactOffsets[name]);
    return {
      id: `${field('procNumber')}/${field('localTransactionId')}/${transaction.address}`,
      pid: hasFlag(transaction, 'committed') ? null : field('pid'),
    };
  });
  return { transactions, description };
}

function hasFlag({ flags }: Transaction, flag: keyof typeof flagBits): boolean {
  return (flags & flagBits[flag]) !== 0;
}

/** In the order of their snapshots. Only the low half of a commit number is read. */
function readTransactions(memory: Memory): Transaction[] {
  const head = memory.get('PredXact');
  const placeholder = memory.read(head + listOffsets.OldCommittedSxact);
  return readList(memory, head + listOffsets.activeList, xactOffsets.xactLink)
    .filter((address) => address !== placeholder)
    .map((address) => ({
      address,
      flags: memory.read(address + xactOffsets.flags),
      preparedAt: memory.read(address + xactOffsets.prepareSeqNo),
      horizon: memory.read(address + xactOffsets.SeqNo),
    }));
}

/** The structs in a `dlist`, whose node is at `linkOffset` in each. */
function readList(memory: Memory, head: number, linkOffset: number): number[] {
  const items: number[] = [];
  for (let node = memory.read(head + nextOffset); node !== head; node = memory.read(node + nextOffset)) {
    items.push(node - linkOffset);
  }
  return items;
}
