import type { Row, SqlResult } from '../../common/model/sql.ts';
import type { RelocatedIds } from './relocated-ids.ts';

/** The types whose values come from server-wide counters, by type OID. Each is followed by its array type. */
const kindOfType = new Map<number, 'transaction' | 'object' | 'position'>([
  // xid, xid8, pg_snapshot and txid_snapshot: one transaction has the same number in all of them.
  ...[28, 1011, 5069, 271, 5038, 5039, 2970, 2949].map((type) => [type, 'transaction'] as const),
  // oid and oidvector. The reg* types, such as regclass, print names and need no renumbering.
  ...[26, 1028, 30, 1013].map((type) => [type, 'object'] as const),
  // pg_lsn
  ...[3220, 3221].map((type) => [type, 'position'] as const),
]);

/** The bounds that an array may begin with, such as `[0:1]=`. */
const arrayBounds = /^\[[^=]*\]=/;

/** PostgreSQL 19 pads the low half of a WAL position, as in `0/00000002`. The versions before it do not. */
const positionPadding = /(?<=\/)0+(?=[\dA-F])/g;

/** A result with its column types, before ids are renumbered. */
export interface TypedResult extends SqlResult {
  /** The OID of each column's type; for a domain, that of its base type. */
  readonly types: readonly number[];
}

/**
 * Replaces transaction ids and OIDs with stable numbers, from 1 in order of appearance, because the real values depend
 * on the server's history. Zero means "no id" and is kept. A transaction id that the scenario writes as a literal is
 * kept too. Any other transaction id gets the first free number above the numbers of all smaller ids seen so far.
 * A WAL position keeps its value, and gets one spelling for all versions of PostgreSQL.
 */
export class ServerIds {
  /** If set, transaction ids are relocated instead, in columns of any type. */
  relocated: RelocatedIds | null = null;
  readonly #numbers = { transaction: new Map<string, string>(), object: new Map<string, string>() };
  /** The scenario's transaction ids: `first` inclusive, `readNextId()` exclusive. */
  #idRange = { first: 0, readNextId: () => Number.POSITIVE_INFINITY };

  /** The numbers that occur in SQL which uses transaction ids. */
  readonly #literals = new Set<string>();

  /** Starts a scenario. `readNextId` must return the server's next transaction id whenever it is called. */
  begin(readNextId: () => number): void {
    this.#idRange = { first: readNextId(), readNextId };
  }

  /** Records the numeric literals in SQL that uses transaction ids, to distinguish them from server-assigned ids. */
  recordLiterals(...texts: readonly (string | null)[]): void {
    for (const text of texts) for (const [number] of (text ?? '').matchAll(/\d+/g)) this.#literals.add(number);
  }

  /** Restarts the numbering at 1. */
  reset(): void {
    this.#numbers.transaction.clear();
    this.#numbers.object.clear();
    this.#literals.clear();
    this.relocated = null;
  }

  /** The numbers assigned so far, as plain data. */
  save(): { readonly [kind: string]: readonly (readonly [id: string, number: string])[] } {
    return { transaction: [...this.#numbers.transaction], object: [...this.#numbers.object] };
  }

  /** Continues the numbering from the point of {@link save}. */
  restore({ transaction = [], object = [] }: ReturnType<ServerIds['save']>): void {
    this.#numbers.transaction.clear();
    this.#numbers.object.clear();
    for (const [id, number] of transaction) this.#numbers.transaction.set(id, number);
    for (const [id, number] of object) this.#numbers.object.set(id, number);
  }

  /** If the result has id columns, `rawRows` keeps the original rows, for values that are sent back to PostgreSQL. */
  renumberResult({ tag, columns, rows, types }: TypedResult): SqlResult {
    const rawRows = this.relocated ? rows.map((row) => this.#relocateRow(row)) : rows;
    return holdsIds(types)
      ? { tag, columns, rows: rawRows.map((row) => this.#renumberColumns(row, types)), rawRows }
      : { tag, columns, rows: rawRows };
  }

  renumberRow(row: Row, types: readonly number[]): Row {
    return this.#renumberColumns(this.#relocateRow(row), types);
  }

  #relocateRow(row: Row): Row {
    const { relocated } = this;
    return relocated ? row.map((value) => value && relocated.toStable(value)) : row;
  }

  #renumberColumns(row: Row, types: readonly number[]): Row {
    if (!holdsIds(types)) return row;
    return row.map((value, index) => {
      const kind = kindOfType.get(types[index] ?? 0);
      if (value === null || kind === undefined) return value;
      return kind === 'position' ? value.replaceAll(positionPadding, '') : this.#renumberText(value, kind);
    });
  }

  #renumberText(text: string, kind: 'transaction' | 'object'): string {
    if (kind === 'transaction' && this.relocated) return text;
    const numbers = this.#numbers[kind];
    const [bounds = ''] = arrayBounds.exec(text) ?? [];
    const renumbered = text.slice(bounds.length).replaceAll(/\d+/g, (id) => {
      if (id === '0') return id;
      const knownNumber = numbers.get(id);
      if (knownNumber !== undefined) return knownNumber;
      const stableNumber = kind === 'object' ? String(numbers.size + 1) : this.#assignNumber(Number(id));
      numbers.set(id, stableNumber);
      return stableNumber;
    });
    return bounds + renumbered;
  }

  #assignNumber(id: number): string {
    const { first, readNextId } = this.#idRange;
    // The next id itself counts as a server id, because a snapshot contains it.
    const isOutsideScenario = id < first || id > readNextId();
    if (isOutsideScenario && this.#literals.has(String(id))) return String(id);
    const numberById = this.#numbers.transaction;
    const numbersOfSmallerIds = [...numberById].flatMap(([other, number]) =>
      Number(other) < id ? [Number(number)] : [],
    );
    const takenNumbers = new Set(numberById.values());
    let number = numbersOfSmallerIds.reduce((max, value) => Math.max(max, value), 0) + 1;
    while (takenNumbers.has(String(number))) number++;
    return String(number);
  }
}

/** PostgreSQL's `FirstNormalObjectId`. */
const firstUserOid = 16_384;

/** Replaces the OID of each user-defined type with 0, because it depends on the server's history. */
export function keepBuiltInTypes(types: readonly number[] = []): number[] {
  return types.map((type) => (type < firstUserOid ? type : 0));
}

function holdsIds(types: readonly number[]): boolean {
  return types.some((type) => kindOfType.has(type));
}
