import type { LogRecord } from '../../common/model/record.ts';
import type { StoredRecord } from './partition-state.ts';

/** The records of each event in append order, including those that retention or compaction removed. */
export class RecordsByEvent {
  readonly #records = new Map<string, LogRecord[]>();

  add({ record, event }: StoredRecord): void {
    if (event === null) return;
    const records = this.#records.get(event);
    if (records) records.push(record);
    else this.#records.set(event, [record]);
  }

  /** Forgets a record that a leader change lost. */
  remove({ record, event }: StoredRecord): void {
    const records = event === null ? undefined : this.#records.get(event);
    const index = records?.indexOf(record) ?? -1;
    if (index >= 0) records?.splice(index, 1);
  }

  of(event: string): readonly LogRecord[] {
    return this.#records.get(event) ?? [];
  }

  events(): IterableIterator<string> {
    return this.#records.keys();
  }
}
