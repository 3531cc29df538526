import type { RowChange } from '../../../../common/model/sql.ts';

/** A relay's progress on one logical replication slot. */
export interface SlotState {
  /** The slot name on the server. `name` is the name that the client sees. */
  readonly id: string;
  readonly name: string;
  /**
   * The slot's publications, or else its output plugin. Unlike the slot name, this is stable across runs of a service.
   */
  readonly source: string;
  /** The tables listed in the publications. Empty if the slot receives all tables. */
  readonly tables: readonly string[];
  /** The number of unconfirmed transactions with changes for this slot. */
  readonly unconfirmed: number;
  /** How many of the unconfirmed transactions have not been sent to the relay yet. */
  readonly unsent: number;
  readonly isStreamed: boolean;
}

/** The published change kinds for each table. Null if the slot receives everything. */
export type PublishedChanges = ReadonlyMap<string, readonly RowChange['kind'][]> | null;

/** Parses an LSN such as `16/B374D848`. */
export function parseLsn(text: string): bigint {
  const [high, low] = text.split('/');
  return (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);
}

/** Enough bytes of a message to tell whether it begins or ends a transaction. */
const inspectedBytes = 32;
/** The transaction boundaries of test_decoding, and of wal2json with `format-version` 2. */
const textBegin = /^(?:BEGIN\b|\{"action":"B")/;
const textCommit = /^(?:COMMIT\b|\{"action":"C")/;

/** The layout of pgoutput's Begin and Commit messages, which start with a type letter and have a fixed size. */
const pgoutput = { beginBytes: 21, commitBytes: 26, commitLsnOffset: 2 };

/** Tracks one slot's transactions. Each is identified by the lowest LSN that confirms it. */
export class Slot {
  readonly id: string;
  readonly name: string;
  source: string;
  publishedChanges: PublishedChanges;
  /** The number of active streams. A new stream may start before the proxy sees the previous one end. */
  streamCount = 0;
  #unsentPositions: bigint[] = [];
  readonly #sentPositions = new Set<bigint>();
  /** The server has decoded the WAL up to here. */
  #decodedUpTo = 0n;
  #confirmedUpTo = 0n;
  /** The number of changes in the transaction being sent; null between transactions. */
  #changeCount: number | null = null;

  constructor(id: string, name: string, source: string, publishedChanges: PublishedChanges) {
    this.id = id;
    this.name = name;
    this.source = source;
    this.publishedChanges = publishedChanges;
  }

  get state(): SlotState {
    const { id, name, source } = this;
    const unsent = this.#unsentPositions.length;
    const tables = [...(this.publishedChanges?.keys() ?? [])];
    return {
      id,
      name,
      source,
      tables,
      unconfirmed: unsent + this.#sentPositions.size,
      unsent,
      isStreamed: this.streamCount > 0,
    };
  }

  /**
   * Records a committed transaction. `positionBeforeCommit` is a WAL position between its rows and its commit record.
   */
  recordCommit(rows: readonly RowChange[], positionBeforeCommit: bigint): void {
    const isPublished = rows.some(
      ({ table, kind }) => !this.publishedChanges || this.publishedChanges.get(table)?.includes(kind),
    );
    if (isPublished && positionBeforeCommit >= this.#decodedUpTo) this.#unsentPositions.push(positionBeforeCommit + 1n);
  }

  /**
   * Advances the decoded position. A transaction that the server skipped, for example because of a row filter, is no
   * longer tracked.
   */
  markDecoded(position: bigint): void {
    if (position > this.#decodedUpTo) this.#decodedUpTo = position;
    this.#unsentPositions = this.#unsentPositions.filter((transactionEnd) => transactionEnd > position);
  }

  /**
   * Call this with the first bytes of each output plugin message. Returns whether the message ends a transaction that
   * has changes.
   */
  trackMessage(position: bigint, head: Buffer): boolean {
    const text = head.toString('latin1', 0, inspectedBytes);
    const isBinaryBegin = text.startsWith('B') && head.length === pgoutput.beginBytes;
    if (isBinaryBegin || textBegin.test(text)) {
      this.#changeCount = 0;
      return false;
    }
    const isBinaryCommit = text.startsWith('C\0') && head.length === pgoutput.commitBytes;
    if (this.#changeCount !== null && !isBinaryCommit && !textCommit.test(text)) {
      this.#changeCount++;
      return false;
    }
    // The server sends a transaction again unless its commit record begins before the confirmed position.
    const confirmingPosition = isBinaryCommit ? head.readBigUInt64BE(pgoutput.commitLsnOffset) + 1n : position;
    const needsConfirmation = this.#changeCount !== 0 && confirmingPosition > this.#confirmedUpTo;
    this.#changeCount = null;
    this.markDecoded(position);
    if (needsConfirmation) this.#sentPositions.add(confirmingPosition);
    return needsConfirmation;
  }

  /** Whether this position confirms a transaction, rather than only WAL that is irrelevant to the slot. */
  confirmsTransaction(position: bigint): boolean {
    return [...this.#sentPositions, ...this.#unsentPositions].some((transactionEnd) => transactionEnd <= position);
  }

  markConfirmed(position: bigint): void {
    this.#confirmedUpTo = position;
    this.markDecoded(position);
    for (const transactionEnd of this.#sentPositions)
      if (transactionEnd <= position) this.#sentPositions.delete(transactionEnd);
  }
}
