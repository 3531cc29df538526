// Detects a relay that sends its events forever although it stores its progress. The comparison allows duplicate events,
// so it would pass. Without such a cursor or mark, the copies may be a periodic snapshot, and get only a warning.

import type { LogRecord } from '../../common/model/record.ts';
import type { Row, RowChange } from '../../common/model/sql.ts';
import { toLogRecord } from '../../servers/kafka/protocol/record-text.ts';
import { flattenValue, type Leaf, rowEntry } from '../compare/entries.ts';
import { isTrivialValue } from '../compare/known-values.ts';
import type { Harness } from '../harness/harness.ts';
import { type Checkpoint, extractCommits } from '../model/checkpoint.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { isInput } from '../model/side-effect.ts';
import type { State, Table } from '../model/state.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { timing, watchTimes } from '../model/timing.ts';
import { parseTimes, rowKey } from '../run/aging/stored-times.ts';
import { mayRepeatEvents } from './baseline-checks.ts';

/** Two instances or threads of a correct relay may both send an event and mark it. */
const minRounds = 3;

/** One round: the service sent an event again, and then stored progress that it had already stored. */
interface RepublishingRound {
  readonly topic: string;
  readonly table: string;
  /** The time since the first input. */
  readonly at: number;
}

interface RowHistory {
  /** Each value that a column has had, as a `cellKey`. */
  readonly values: Set<string>;
  /** The values that were new, and were written after a new event was sent. */
  readonly progress: Set<string>;
  /** Whether one of them replaced NULL. */
  isMarked: boolean;
  /** The position in the timeline of the row's last update. */
  updatedAt: number;
}

const cellKey = (row: Row, column: number): string => `${column} ${row[column]}`;
const holdsTime = (text: string | null): boolean => parseTimes(text ?? '').length > 0;

/** Follows a timeline, and collects the rounds since its last input. */
class RoundFinder {
  private readonly tables: readonly Table[];
  rounds: RepublishingRound[] = [];
  readonly #sentContents = new Set<string>();
  readonly #sentValues = new Set<string | null>();
  readonly #histories = new Map<string, RowHistory>();
  #position = 0;
  #lastNewEventAt = -1;
  /** The latest copy, unless it already belongs to a round. */
  #copy: { readonly topic: string; readonly position: number } | null = null;

  constructor(tables: readonly Table[]) {
    this.tables = tables;
  }

  add(event: TimelineEvent): void {
    this.#position++;
    if (event.kind === 'input') this.rounds = [];
    else if (event.kind === 'commit') for (const change of event.rows) this.#onChange(change, event.at);
    else if (event.kind === 'broker' && event.event.kind === 'batch-appended' && !isInput(event.event)) {
      const { topic, partition, batch } = event.event;
      for (const record of batch.records) this.#onRecord(toLogRecord(topic, partition, batch, record));
    }
  }

  #onRecord({ topic, key, value }: LogRecord): void {
    const content = JSON.stringify([topic, key, value]);
    if (this.#sentContents.has(content)) {
      this.#copy = { topic, position: this.#position };
      return;
    }
    this.#sentContents.add(content);
    this.#lastNewEventAt = this.#position;
    this.#sentValues.add(key);
    for (const { text } of flattenValue('value', value)) this.#sentValues.add(text);
  }

  #onChange({ table: name, before, after }: RowChange, at: number): void {
    const table = this.tables.find((candidate) => candidate.name === name);
    if (!table || !before || !after) return;
    // The only row of a cursor table may have no key.
    const key = JSON.stringify([name, table.rows.length === 1 ? null : rowKey(table, after)]);
    const history = this.#histories.get(key) ?? {
      values: new Set(),
      progress: new Set(),
      isMarked: false,
      updatedAt: -1,
    };
    this.#histories.set(key, history);
    if (this.#copy && this.#copy.position > history.updatedAt && this.#storesOldProgress(history, table, after)) {
      this.rounds.push({ topic: this.#copy.topic, table: name, at });
      this.#copy = null;
    }
    for (const column of after.keys()) {
      history.values.add(cellKey(before, column));
      if (!history.values.has(cellKey(after, column)) && this.#lastNewEventAt > history.updatedAt) {
        history.progress.add(cellKey(after, column));
        history.isMarked ||= before[column] === null;
      }
      history.values.add(cellKey(after, column));
    }
    history.updatedAt = this.#position;
  }

  /**
   * A cursor gets a value that it has had before. A mark such as `sent_at` gets a new time, so it counts only in the row
   * of an event. Any other new value, such as a count of attempts, shows that the service repeats the event on purpose.
   */
  #storesOldProgress({ values, progress, isMarked }: RowHistory, table: Table, row: Row): boolean {
    if (!row.every((value, column) => values.has(cellKey(row, column)) || holdsTime(value))) return false;
    if (row.some((_, column) => progress.has(cellKey(row, column)))) return true;
    const isSent = ({ text }: Leaf) => !isTrivialValue(text) && !holdsTime(text) && this.#sentValues.has(text);
    return isMarked && rowEntry(table, row).leaves.some(isSent);
  }
}

export function findRepublishingRounds(
  timeline: readonly TimelineEvent[],
  tables: readonly Table[],
): RepublishingRound[] {
  const finder = new RoundFinder(tables);
  for (const event of timeline) finder.add(event);
  return finder.rounds;
}

/**
 * Watches the idle service for as long as the rounds go on.
 * @throws CannotVerify if they last for the recovery timeout.
 */
export async function requireRepublishingToEnd(harness: Harness, start: Checkpoint, quietTime: number): Promise<void> {
  const { journal, service } = harness;
  const isRealChange = ({ before, after }: RowChange) => JSON.stringify(before) !== JSON.stringify(after);
  const heartbeatTables = extractCommits(start.sideEffects)
    .flat()
    .filter(isRealChange)
    .map(({ table }) => table);
  const isProgressTable = ({ name }: Table) => !heartbeatTables.includes(name) && !service.ignore.includes(name);
  const findRounds = ({ tables }: State) =>
    findRepublishingRounds(journal.timeline, tables.filter(isProgressTable)).filter(
      ({ topic }) => !mayRepeatEvents(service, topic, start.state),
    );
  const longestGap = Math.max(quietTime, watchTimes(service).baseline);
  let lastRound = { count: 0, seenAt: harness.now };
  for (; harness.now - lastRound.seenAt <= longestGap; await harness.pause(timing.reread)) {
    const rounds = findRounds(await harness.state());
    const [first] = rounds;
    if (!first) return;
    if (rounds.length > lastRound.count) lastRound = { count: rounds.length, seenAt: harness.now };
    const milliseconds = (rounds.at(-1)?.at ?? first.at) - first.at;
    // A full timeline shows no further rounds.
    const hasLasted = milliseconds >= service.recoveryTimeout || journal.isFull;
    if (rounds.length >= minRounds && hasLasted)
      throw new CannotVerify({
        kind: 'events-repeat',
        topic: first.topic,
        table: first.table,
        rounds: rounds.length,
        milliseconds,
      });
  }
}
