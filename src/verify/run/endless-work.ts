// Detects a service that keeps rewriting a row after its fault has ended, although it becomes idle in the baseline.

import type { Baseline } from '../baseline/baseline.ts';
import { isIgnoredRole } from '../compare/roles/role.ts';
import type { Harness } from '../harness/harness.ts';
import type { Rewrites } from '../harness/rewrite-log.ts';
import type { StuckDiagnosis } from '../model/result.ts';
import { toCommitEffect } from '../model/side-effect.ts';
import { isBackground } from '../plan/fault-points.ts';

/** A retry may take a row through all its states again, so this many updates beyond the baseline's prove nothing. */
const allowedUpdates = 4;

/** Returns a row that was updated more often than any input does it, and whose updates have not stopped. */
export function findOngoingRewrites({ journal, now }: Harness, baseline: Baseline): Rewrites | undefined {
  const { roles } = baseline.checker;
  const [{ checkpoints, idleCommits }] = baseline.runs;
  const countInBaseline = (name: string) =>
    Math.max(
      ...checkpoints.map(
        ({ sideEffects }) => sideEffects.filter(({ rows }) => rows.some(({ table }) => table === name)).length,
      ),
    );
  const isWork = ({ table, commit }: Rewrites) => {
    const sink = { kind: 'table', name: table } as const;
    const definition = roles.evidence.observed.tables.find(({ name }) => name === table) ?? null;
    return (
      !isIgnoredRole(roles.sinkRole(sink, definition)) &&
      !isBackground(toCommitEffect(commit), baseline) &&
      !idleCommits.some((rows) => rows.some((row) => row.table === table)) &&
      baseline.checker.isTouched(sink)
    );
  };
  return journal.rewrites.rows.find((rewrites) => {
    const { table, count, firstAt, lastAt } = rewrites;
    // Updates come in bursts, so a pause may be longer than the mean interval.
    const isOngoing = now - lastAt <= (allowedUpdates * (lastAt - firstAt)) / count;
    return count > allowedUpdates && isOngoing && count > countInBaseline(table) + allowedUpdates && isWork(rewrites);
  });
}

/** Returns the diagnosis once the updates have gone on for the recovery timeout. */
export function diagnoseRewrites(harness: Harness, baseline: Baseline): StuckDiagnosis | null {
  const rewrites = findOngoingRewrites(harness, baseline);
  if (!rewrites || harness.now - rewrites.firstAt < harness.service.recoveryTimeout) return null;
  return { name: 'stuck', how: 'rewrites', table: rewrites.table, count: rewrites.count };
}
