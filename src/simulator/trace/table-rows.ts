import { assertDefined } from '../../common/base/assert.ts';
import type { Row, RowChange, TableInfo } from '../../common/model/sql.ts';
import { canonicalValue, columnType, commonType, isSameValue, type ValueType } from './values/value-type.ts';

export interface StoredRow {
  readonly values: Row;
  /** The step that last wrote the row, counted from 1; 0 for the scenario's initial rows. */
  readonly step: number;
  /** Stays `insert` if the same step inserted and then updated the row. */
  readonly change: 'insert' | 'update';
}

/** The committed rows of one table in insertion order, rebuilt from the row changes in the trace. */
export class TableRows {
  readonly info: TableInfo;
  readonly eventType: ValueType;
  readonly #rows = new Map<number, StoredRow>();
  /** Row ids by row values. Each entry is a list, because a table without a key can contain identical rows. */
  readonly #idsByRow = new Map<string, number[]>();
  /** Row ids by canonical event id. `event` is the id as the first row spelled it. */
  readonly #idsByEvent = new Map<string, { readonly event: string; readonly ids: Set<number> }>();
  readonly #eventIndex: number;
  readonly #pendingIndices: readonly number[];
  #lastId = 0;

  constructor(info: TableInfo) {
    this.info = info;
    this.eventType = columnType(info, info.binding?.eventColumn ?? '');
    this.#eventIndex = info.binding ? info.columns.indexOf(info.binding.eventColumn) : -1;
    this.#pendingIndices = (info.binding?.pendingColumns ?? []).map((column) => info.columns.indexOf(column));
  }

  get size(): number {
    return this.#rows.size;
  }

  rows(): IterableIterator<StoredRow> {
    return this.#rows.values();
  }

  /** The rows that have `event` in the table's event column. */
  ofEvent(event: string): StoredRow[] {
    const ids = this.#idsByEvent.get(canonicalValue(this.eventType, event))?.ids ?? [];
    return [...ids].map((id) => assertDefined(this.#rows.get(id), 'row'));
  }

  /** Whether a row has this event id, which comes from another table's column of type `sourceType`. */
  hasEvent(event: string, sourceType: ValueType): boolean {
    const type = commonType(this.eventType, sourceType);
    const indexed = this.#idsByEvent.get(canonicalValue(this.eventType, event));
    if (isSameValue(type, indexed?.event, event)) return true;
    return type !== this.eventType && this.events().some((stored) => isSameValue(type, stored, event));
  }

  /** Every event that has a row. */
  events(): string[] {
    return [...this.#idsByEvent.values()].map(({ event }) => event);
  }

  /** Whether the row is still waiting for a relay to publish it. */
  isPending({ values }: Pick<StoredRow, 'values'>): boolean {
    const hasPendingValue = (columnIndex: number, pendingIndex: number) => {
      const type = columnType(this.info, this.info.columns[columnIndex] ?? '');
      const pendingValues = this.info.binding?.pendingValues?.[pendingIndex] ?? [null];
      return pendingValues.some((value) => isSameValue(type, value, values[columnIndex]));
    };
    return this.#pendingIndices.length > 0 && this.#pendingIndices.every(hasPendingValue);
  }

  apply(change: RowChange, step: number): void {
    switch (change.kind) {
      case 'insert':
        this.#add(++this.#lastId, { values: assertDefined(change.after, 'new row'), step, change: 'insert' });
        break;
      case 'delete':
        this.#rows.delete(this.#unindex(assertDefined(change.before, 'old row')));
        break;
      case 'update': {
        const id = this.#unindex(assertDefined(change.before, 'old row'));
        const before = this.#rows.get(id);
        const isNew = before?.change === 'insert' && before.step === step;
        // Reusing the id keeps the row in its place, so that it is easy to follow in reports.
        this.#add(id, { values: assertDefined(change.after, 'new row'), step, change: isNew ? 'insert' : 'update' });
        break;
      }
      case 'truncate':
        this.#rows.clear();
        this.#idsByRow.clear();
        this.#idsByEvent.clear();
        break;
    }
  }

  #add(id: number, row: StoredRow): void {
    this.#rows.set(id, row);
    const key = JSON.stringify(row.values);
    const equalRowIds = this.#idsByRow.get(key);
    if (equalRowIds) equalRowIds.push(id);
    else this.#idsByRow.set(key, [id]);
    const event = row.values[this.#eventIndex];
    if (event == null) return;
    const eventKey = canonicalValue(this.eventType, event);
    const ids = this.#idsByEvent.get(eventKey)?.ids;
    if (ids) ids.add(id);
    else this.#idsByEvent.set(eventKey, { event, ids: new Set([id]) });
  }

  /** Removes one row equal to `values` from the indexes and returns its id. */
  #unindex(values: Row): number {
    const key = JSON.stringify(values);
    const ids = assertDefined(this.#idsByRow.get(key), `row ${key} of ${this.info.name}`);
    const id = assertDefined(ids.shift(), 'row id');
    if (ids.length === 0) this.#idsByRow.delete(key);
    const event = values[this.#eventIndex];
    if (event != null) {
      const eventKey = canonicalValue(this.eventType, event);
      const rowIdsOfEvent = this.#idsByEvent.get(eventKey)?.ids;
      rowIdsOfEvent?.delete(id);
      if (rowIdsOfEvent?.size === 0) this.#idsByEvent.delete(eventKey);
    }
    return id;
  }
}
