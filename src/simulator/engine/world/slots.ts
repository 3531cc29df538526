import { assertDefined } from '../../../common/base/assert.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { CommittedTransaction, OutboxRow } from '../../programs/ports.ts';
import type { RowsCommitted } from '../../trace/store-event.ts';
import type { Recorder } from '../recorder.ts';

/** A logical replication slot. It retains the commits after the confirmed position. */
export interface Slot {
  readonly database: string;
  confirmedPosition: number;
}

/** A connection to a slot and how far it has read. A new connection starts after the confirmed position. */
export interface SlotStream {
  /** The connected slot; null while disconnected. */
  slot: Slot | null;
  position: number;
}

/** Only inserts into this table are decoded. */
const outboxTable = 'outbox';

/**
 * Simulates replication slots from the trace. Each `rows-committed` event is one transaction, and its number within its
 * database is its position.
 */
export class Slots {
  readonly recorder: Recorder;
  readonly #slots = new Map<string, Slot>();
  readonly #commits = new Map<string, RowsCommitted[]>();
  #scannedEvents = 0;

  constructor(recorder: Recorder) {
    this.recorder = recorder;
  }

  /** The initial slot predates the seed rows, so it streams them too. */
  create(owner: string, database: string): void {
    this.#slots.set(owner, { database, confirmedPosition: 0 });
  }

  /** Drops the slot and creates it again. The new slot starts at the next commit. */
  recreate(owner: string): void {
    const { database } = this.slotOf(owner);
    this.#slots.set(owner, { database, confirmedPosition: this.#commitsOf(database).length });
  }

  /** The confirmed position and the rows after it, for the explorer to compare; null if `owner` has no slot. */
  backlogOf(owner: string): unknown {
    const slot = this.#slots.get(owner);
    if (!slot) return null;
    const rows = this.commitsAfter(slot.database, slot.confirmedPosition, Number.POSITIVE_INFINITY).map(
      (commit) => commit.rows,
    );
    return [slot.confirmedPosition, rows];
  }

  slotOf(owner: string): Slot {
    return assertDefined(this.#slots.get(owner), `slot of ${owner}`);
  }

  /** Whole transactions after `position`, up to `maxRows` outbox rows. The first one may exceed that limit. */
  commitsAfter(database: string, position: number, maxRows: number): CommittedTransaction[] {
    const transactions: CommittedTransaction[] = [];
    let remainingRows = maxRows;
    for (const [index, commit] of this.#commitsOf(database).entries()) {
      if (index < position) continue;
      const inserted = this.#insertedBy(commit);
      if (transactions.length > 0 && inserted.length > remainingRows) break;
      remainingRows -= inserted.length;
      transactions.push({ position: index + 1, rows: inserted });
    }
    return transactions;
  }

  #insertedBy({ database, changes }: RowsCommitted): OutboxRow[] {
    return changes.flatMap(({ table, kind, after }): OutboxRow[] => {
      if (table !== outboxTable || kind !== 'insert' || after === null) return [];
      return [byColumn(this.recorder.monitor.world.table(database, table).info.columns, after)];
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
