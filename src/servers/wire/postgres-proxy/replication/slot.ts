import type { RowChange } from '../../../../common/model/sql.js';

/** What a relay has yet to do with one logical slot. */
export interface SlotState {
  /** Its name on the server, and as the client knows it. */
  readonly id: string;
  readonly name: string;
  /** Its publications, or else its output plugin. Unlike the name, a service keeps this from run to run. */
  readonly source: string;
  /** The tables that its publications name. Empty if it has all tables. */
  readonly tables: readonly string[];
  /** The transactions with changes for it that are not confirmed, and how many of them the relay has not got. */
  readonly unconfirmed: number;
  readonly unsent: number;
  readonly isStreamed: boolean;
}

/** Each table with the kinds of change that are published. Null if the slot gets everything. */
export type Published = ReadonlyMap<string, readonly RowChange['kind'][]> | null;

/** `16/B374D848` as a number. */
export function positionOf(text: string): bigint {
  const [high, low] = text.split('/');
  return (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);
}

/** Follows the transactions of one slot. Each is known by the lowest position that confirms it. */
export class Slot {
  /** The next stream may begin before the proxy has seen the end of the last. */
  streams = 0;
  #unsent: bigint[] = [];
  readonly #sent = new Set<bigint>();
  /** The server has decoded the WAL up to here. */
  #passed = 0n;
  #confirmed = 0n;
  /** The changes of the transaction that is being sent; null between two. */
  #changes: number | null = null;

  constructor(
    readonly id: string,
    readonly name: string,
    public source: string,
    public published: Published,
  ) {}

  get state(): SlotState {
    const { id, name, source } = this;
    const [unsent, tables] = [this.#unsent.length, [...(this.published?.keys() ?? [])]];
    return { id, name, source, tables, unconfirmed: unsent + this.#sent.size, unsent, isStreamed: this.streams > 0 };
  }

  /** `before` is a position between the rows of the transaction and its commit record. */
  committed(rows: readonly RowChange[], before: bigint): void {
    const isOwn = rows.some(({ table, kind }) => !this.published || this.published.get(table)?.includes(kind));
    if (isOwn && before >= this.#passed) this.#unsent.push(before + 1n);
  }

  /** A transaction that the server has passed without sending it, as for a row filter, is not of this slot. */
  passed(position: bigint): void {
    if (position > this.#passed) this.#passed = position;
    this.#unsent = this.#unsent.filter((each) => each > position);
  }

  /** Takes the start of each message of the output plugin. Returns whether it ends a transaction that has changes. */
  sends(position: bigint, head: Buffer): boolean {
    const text = head.toString('latin1', 0, 32);
    // The messages of pgoutput have a letter and a fixed size. Those of test_decoding are words.
    if (/^BEGIN\b/.test(text) || (text[0] === 'B' && head.length === 21)) {
      this.#changes = 0;
      return false;
    }
    const isBinaryCommit = text.startsWith('C\0') && head.length === 26;
    if (this.#changes !== null && !isBinaryCommit && !/^COMMIT\b/.test(text)) {
      this.#changes++;
      return false;
    }
    // The server sends a transaction again unless its commit record begins before the confirmed position.
    const needed = isBinaryCommit ? head.readBigUInt64BE(2) + 1n : position;
    const counts = this.#changes !== 0 && needed > this.#confirmed;
    this.#changes = null;
    this.passed(position);
    if (counts) this.#sent.add(needed);
    return counts;
  }

  /** Whether this position confirms a transaction, and not only WAL that is of no concern to the slot. */
  advances(position: bigint): boolean {
    return [...this.#sent, ...this.#unsent].some((each) => each <= position);
  }

  confirmed(position: bigint): void {
    this.#confirmed = position;
    this.passed(position);
    for (const each of this.#sent) if (each <= position) this.#sent.delete(each);
  }
}
