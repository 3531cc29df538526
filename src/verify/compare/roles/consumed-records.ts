// With several databases, one service's events are another's input. A row that stores a consumed event belongs to an
// inbox, even if it looks just like the outbox row that the event came from.

import type { LogRecord } from '../../../common/model/record.ts';
import { splitTable } from '../../model/database-names.ts';
import { type Entry, recordEntry } from '../entries.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';

const entryKey = ({ sink, item }: Entry): string => JSON.stringify([sink.name, item]);

/** Tracks which of its own records the service had fetched when it inserted each row. Empty with a single database. */
export class ConsumedRecords {
  private readonly observed: BaselineAnalysis;
  private readonly byRow = new Map<Entry, ReadonlySet<Entry>>();

  constructor(observed: BaselineAnalysis, sent: readonly Entry[]) {
    this.observed = observed;
    const { commits, fetchedBefore, runs } = observed.observations;
    if (!fetchedBefore) return;
    const byKey = new Map(sent.map((entry) => [entryKey(entry), entry]));
    const records = runs[0]?.at(-1)?.records ?? [];
    const recordEntries = records.map((record) => ({ record, entry: byKey.get(entryKey(recordEntry(record))) }));
    const byCommit = new Map(
      commits.map((commit, commitIndex) => {
        const isFetched = ({ topic, partition, offset }: LogRecord) =>
          offset <= (fetchedBefore[commitIndex]?.get(`${topic} ${partition}`) ?? -1);
        const fetched = recordEntries.filter(({ record }) => isFetched(record)).flatMap(({ entry }) => entry ?? []);
        return [commit, new Set(fetched)];
      }),
    );
    for (const { first, last, commit } of [...observed.newRows.values()].flat()) {
      const fetchedRecords = commit && byCommit.get(commit);
      if (fetchedRecords) this.byRow.set(first, fetchedRecords).set(last, fetchedRecords);
    }
  }

  get hasSeveralDatabases(): boolean {
    return this.observed.observations.fetchedBefore !== undefined;
  }

  /** Returns the records fetched before the row was inserted. Accepts the first or last version of a new row. */
  fetchedBefore(row: Entry): ReadonlySet<Entry> {
    return this.byRow.get(row) ?? new Set();
  }

  areInOneDatabase(table: string, other: string): boolean {
    return !this.hasSeveralDatabases || splitTable(table).database === splitTable(other).database;
  }
}
