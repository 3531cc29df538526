import { present } from '../../base/assert.js';
import type { Row } from '../../model/sql.js';
import type { CommittedRows, OutboxRow } from '../../programs/ports.js';
import type { RowsCommitted } from '../../trace/store-event.js';
import type { Recorder } from '../recorder.js';

/** A logical replication slot: what its database has committed behind the confirmed position is kept for it. */
export interface Slot {
  readonly database: string;
  confirmed: number;
}

/** One connection to a slot: how far it has streamed. A new one begins behind what is confirmed. */
export interface Stream {
  /** Null where it is not connected. */
  slot: Slot | null;
  position: number;
}

/** The table whose inserts a relay wants; everything else that a transaction changes is not decoded. */
const outbox = 'outbox';

/**
 * The slots of all databases. What they stream is the order of commits, which the trace has: each commit of a database
 * is one of its events, and its number in that database is its position.
 */
export class Slots {
  readonly #slots = new Map<string, Slot>();
  readonly #commits = new Map<string, RowsCommitted[]>();
  #scannedEvents = 0;

  constructor(readonly recorder: Recorder) {}

  /** Makes the slot that `owner` has from the start. It is older than the rows that are there from the start. */
  create(owner: string, database: string): void {
    this.#slots.set(owner, { database, confirmed: 0 });
  }

  /** Makes the slot of `owner` anew: it begins with the next commit. */
  recreate(owner: string): void {
    const { database } = this.slotOf(owner);
    this.#slots.set(owner, { database, confirmed: this.#commitsOf(database).length });
  }

  /** What the slot of `owner` still has for it, as plain data; null for whoever has none. */
  leftFor(owner: string): unknown {
    const slot = this.#slots.get(owner);
    if (!slot) return null;
    const rows = this.commitsAfter(slot.database, slot.confirmed, Number.POSITIVE_INFINITY).map(
      (commit) => commit.rows,
    );
    return [slot.confirmed, rows];
  }

  slotOf(owner: string): Slot {
    return present(this.#slots.get(owner), `slot of ${owner}`);
  }

  /** Whole transactions behind `position`: at least one where there is any, with at most `rows` rows of the outbox. */
  commitsAfter(database: string, position: number, rows: number): CommittedRows[] {
    const found: CommittedRows[] = [];
    let room = rows;
    for (const [index, commit] of this.#commitsOf(database).entries()) {
      if (index < position) continue;
      const inserted = this.#insertedBy(commit);
      if (found.length > 0 && inserted.length > room) break;
      room -= inserted.length;
      found.push({ position: index + 1, rows: inserted });
    }
    return found;
  }

  #insertedBy({ database, changes }: RowsCommitted): OutboxRow[] {
    return changes.flatMap(({ table, kind, after }): OutboxRow[] => {
      if (table !== outbox || kind !== 'insert' || after === null) return [];
      return [byColumn(this.recorder.watch.world.table(database, table).info.columns, after)];
    });
  }

  #commitsOf(database: string): readonly RowsCommitted[] {
    const { events } = this.recorder;
    for (; this.#scannedEvents < events.length; this.#scannedEvents++) {
      const event = events[this.#scannedEvents];
      if (event?.kind !== 'rows-committed') continue;
      const commits = this.#commits.get(event.database);
      if (commits) commits.push(event);
      else this.#commits.set(event.database, [event]);
    }
    return this.#commits.get(database) ?? [];
  }
}

function byColumn(columns: readonly string[], row: Row): OutboxRow {
  return Object.fromEntries(columns.map((column, index) => [column, row[index] ?? null]));
}
