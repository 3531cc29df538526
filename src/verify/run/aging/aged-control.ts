import type { AgedColumns } from '../../model/aging.ts';
import type { LastInput } from '../../model/follow-up.ts';
import { ExpectedState } from '../expected-state.ts';
import { sendUpTo } from '../follow-up.ts';
import type { InstancePool } from '../instance-pool.ts';
import type { RunPermit } from '../run-queue.ts';
import { collectBaselineValues, findClockTimes, planMoves, withoutAging } from './stored-times.ts';
import { sweeperTimeouts } from './wait.ts';

/** Ages the same columns after a fault-free run. Returns whether that changes its result. */
export function runAgedControl(
  pool: InstancePool,
  permit: RunPermit,
  { input, followUp = null }: LastInput,
  { columns, checks }: AgedColumns,
) {
  const { baseline } = pool;
  return pool.runOnce(permit, async (harness): Promise<boolean> => {
    const { journal, servers, service } = harness;
    await sendUpTo(harness, baseline, input, followUp);
    permit.markWaiting();
    const before = await harness.state();
    const baselineValues = collectBaselineValues(baseline.runs[0]);
    const times = before.tables
      .flatMap((table) => table.rows.flatMap((row) => findClockTimes(table, row, before.period.from, baselineValues)))
      .filter((time) => columns.some(({ table, column }) => table === time.table && column === time.column));
    if (times.length === 0) return false;
    const moves = planMoves(times, Date.now());
    for (const [table, tableMoves] of Map.groupBy(moves, (move) => move.table)) {
      const isLocked = async () => (await servers.database?.moveTimes(table, tableMoves)) === 'locked';
      await harness.waitWhile(isLocked, service.recoveryTimeout);
    }
    const agedAt = harness.now;
    const hasRun = (shape: string) => (journal.statementTimes.get(shape)?.lastRunAt ?? agedAt) > agedAt;
    const mayStillReact = () => checks.length === 0 || !checks.every(hasRun);
    await harness.waitWhile(mayStillReact, sweeperTimeouts * service.recoveryTimeout);
    await harness.waitFor(new ExpectedState(harness, baseline, input).stallTimeout);
    return baseline.checker.compare(before, withoutAging(await harness.state(), moves)).length > 0;
  });
}
