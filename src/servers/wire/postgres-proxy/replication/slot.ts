import type { RowChange } from '../../../../common/model/sql.js';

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
  /**
   * The number of unconfirmed transactions with changes for this slot. The next field counts those not yet sent to the
   * relay.
   */
  readonly unconfirmed: number;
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

/** The transaction boundaries of test_decoding, and of wal2json with `format-version` 2. */
const textBegin = /^(?:BEGIN\b|\{"action":"B")/;
const textCommit = /^(?:COMMIT\b|\{"action":"C")/;

/** Tracks one slot's transactions. Each is identified by the lowest LSN that confirms it. */
export class Slot {
  /** The number of active streams. A new stream may start before the proxy sees the previous one end. */
  streams = 0;
  #unsent: bigint[] = [];
  readonly #sent = new Set<bigint>();
  /** The server has decoded the WAL up to here. */
  #decodedUpTo = 0n;
  #confirmed = 0n;
  /** The number of changes in the transaction being sent; null between transactions. */
  #changes: number | null = null;

  constructor(
    readonly id: string,
    readonly name: string,
    public source: string,
    public published: PublishedChanges,
  ) {}

  get state(): SlotState {
    const { id, name, source } = this;
    const unsent = this.#unsent.length;
    const tables = [...(this.published?.keys() ?? [])];
    return { id, name, source, tables, unconfirmed: unsent + this.#sent.size, unsent, isStreamed: this.streams > 0 };
  }

  /** Records a committed transaction. `before` is a WAL position between its rows and its commit record. */
  committed(rows: readonly RowChange[], before: bigint): void {
    const isPublished = rows.some(({ table, kind }) => !this.published || this.published.get(table)?.includes(kind));
    if (isPublished && before >= this.#decodedUpTo) this.#unsent.push(before + 1n);
  }

  /**
   * Advances the decoded position. A transaction that the server skipped, for example because of a row filter, is no
   * longer tracked.
   */
  markDecoded(position: bigint): void {
    if (position > this.#decodedUpTo) this.#decodedUpTo = position;
    this.#unsent = this.#unsent.filter((end) => end > position);
  }

  /**
   * Call this with the first bytes of each output plugin message. Returns whether the message ends a transaction that
   * has changes.
   */
  trackMessage(position: bigint, head: Buffer): boolean {
    const text = head.toString('latin1', 0, 32);
    // These pgoutput messages have a type letter and a fixed size.
    if (textBegin.test(text) || (text[0] === 'B' && head.length === 21)) {
      this.#changes = 0;
      return false;
    }
    const isBinaryCommit = text.startsWith('C\0') && head.length === 26;
    if (this.#changes !== null && !isBinaryCommit && !textCommit.test(text)) {
      this.#changes++;
      return false;
    }
    // The server sends a transaction again unless its commit record begins before the confirmed position.
    const needed = isBinaryCommit ? head.readBigUInt64BE(2) + 1n : position;
    const counts = this.#changes !== 0 && needed > this.#confirmed;
    this.#changes = null;
    this.markDecoded(position);
    if (counts) this.#sent.add(needed);
    return counts;
  }

  /** Whether this position confirms a transaction, rather than only WAL that is irrelevant to the slot. */
  advances(position: bigint): boolean {
    return [...this.#sent, ...this.#unsent].some((end) => end <= position);
  }

  markConfirmed(position: bigint): void {
    this.#confirmed = position;
    this.markDecoded(position);
    for (const end of this.#sent) if (end <= position) this.#sent.delete(end);
  }
}
