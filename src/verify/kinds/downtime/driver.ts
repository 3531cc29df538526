// A long downtime cannot be waited for, so the heartbeats that it would have stopped are moved into the past.

import { rowEntry } from '../../compare/entries.ts';
import type { Harness } from '../../harness/harness.ts';
import { columnNames, type TimeColumn } from '../../model/aging.ts';
import { findClockTimes, planMoves } from '../../run/aging/stored-times.ts';
import type { UnconfirmedFinding } from '../../run/recovery.ts';
import { SerialDriver } from '../../run/serial-driver.ts';

/** Call it while the service is down. */
export async function ageHeartbeats(harness: Harness, columns: readonly TimeColumn[]): Promise<void> {
  const { journal, servers, service } = harness;
  const { tables, period } = await harness.state();
  const times = tables
    .flatMap((table) => table.rows.flatMap((row) => findClockTimes(table, row, period.from, new Set())))
    .filter((time) => columns.some(({ table, column }) => table === time.table && column === time.column));
  const movedTimes: TimeColumn[] = [];
  for (const [table, moves] of Map.groupBy(planMoves(times, Date.now()), (move) => move.table)) {
    // The sessions of the killed process may still hold their locks.
    await harness.waitWhile(async () => {
      const result = await servers.database?.moveTimes(table, moves);
      if (result === 'moved') movedTimes.push(...moves);
      return result === 'locked';
    }, service.recoveryTimeout);
  }
  if (movedTimes.length === 0) return;
  journal.version++;
  journal.observations.downtime = 'aged';
  journal.add({ kind: 'aged', columns: columnNames(movedTimes), isDowntime: true });
}

/**
 * Only the heartbeats are hours old, which no real downtime would cause. That may explain any other difference, so
 * only unfinished work is a finding. The plain kill at the same side effect checks the rest.
 */
export class DowntimeDriver extends SerialDriver {
  override async run(): Promise<'same' | UnconfirmedFinding> {
    const report = this.onUnconfirmed;
    this.onUnconfirmed = (candidate) => {
      if (this.#isFinding(candidate)) report(candidate);
    };
    const result = await super.run();
    if (result === 'same' || !this.hasFired || this.#isFinding(result)) return result;
    const { observations } = this.harness.journal;
    if (observations.downtime === 'aged') observations.downtime = 'other-difference';
    return 'same';
  }

  #isFinding({ finding, state }: UnconfirmedFinding): boolean {
    if (this.harness.journal.observations.downtime !== 'aged') return false;
    const { roles } = this.context.baseline.checker;
    const holdsIntermediateValue = (tableName: string, field: string, value: string | null) =>
      state.tables
        .flatMap((table) => (table.name === tableName ? table.rows.map((row) => rowEntry(table, row)) : []))
        .some((entry) =>
          entry.leaves.some((leaf) => leaf.path === field && leaf.text === value && roles.isUnfinished(entry, leaf)),
        );
    const hasUnfinishedRow = finding.differences.some(
      (difference) =>
        difference.kind === 'changed' &&
        difference.fields.some(({ field, found }) => holdsIntermediateValue(difference.sink.name, field, found)),
    );
    const isWorkMissing = ['lost', 'half-done', 'stuck'].includes(finding.diagnosis.name);
    return isWorkMissing && (hasUnfinishedRow || finding.pending !== undefined);
  }
}
