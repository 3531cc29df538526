// A heartbeat gets no faults, but it had schedules in earlier releases. Their ids stay reserved, so that the other
// schedules keep theirs.

import type { Baseline } from '../baseline/baseline.js';
import type { BaselineRun, Checkpoint } from '../model/checkpoint.js';
import type { FaultPoint, Schedule } from '../model/schedule.js';
import { sideEffectKey, toCommitEffect } from '../model/side-effect.js';

/** Leaves out the properties that a neighboring heartbeat changes. */
const contentKey = (content: FaultPoint | Schedule): string =>
  JSON.stringify(content, (key, value: unknown) => (['id', 'next', 'interleaves'].includes(key) ? undefined : value));

/**
 * Returns the baseline as those releases saw it. If a leader's row made the runs differ, they waited longer after each
 * input, until every input included a renewal.
 */
export function withHeartbeatsAsWork(baseline: Baseline): Baseline {
  const { runs, idleWrites, heartbeats, leaderRenewals } = baseline;
  const renewals = leaderRenewals.map((rows) => ({ rows, effect: toCommitEffect(rows) }));
  const keys = renewals.map(({ effect }) => sideEffectKey(effect));
  const endWithRenewals = (checkpoint: Checkpoint): Checkpoint => {
    const otherEffects = checkpoint.sideEffects.filter(({ effect }) => !keys.includes(sideEffectKey(effect)));
    const last = otherEffects.at(-1) ?? { followsFetch: false, fetchedOffsets: new Map() };
    return { ...checkpoint, sideEffects: [...otherEffects, ...renewals.map((renewal) => ({ ...last, ...renewal }))] };
  };
  const extend = (run: BaselineRun) => ({ ...run, checkpoints: run.checkpoints.map(endWithRenewals) });
  return {
    ...baseline,
    runs: [extend(runs[0]), extend(runs[1])],
    idleWrites: idleWrites.filter((table) => !heartbeats.includes(table)),
  };
}

/** Puts each fault point at its position in `reserved`, and null at the other positions. */
export function applyReservedNumbers(
  sites: readonly FaultPoint[],
  reserved: readonly FaultPoint[],
): (FaultPoint | null)[] {
  const byContent = new Map(sites.map((site) => [contentKey(site), site]));
  return reserved.map((site) => byContent.get(contentKey(site)) ?? null);
}

/** Gives each schedule the id of its equal in `reserved`, or else the next free number of its kind. */
export function applyReservedIds(schedules: readonly Schedule[], reserved: readonly Schedule[]): Schedule[] {
  const unclaimedContentById = new Map(reserved.map((schedule) => [schedule.id, contentKey(schedule)]));
  const usedIds = new Set(unclaimedContentById.keys());
  const findFreeId = ({ id, kind }: Schedule) => {
    let candidate = id;
    for (let number = 1; usedIds.has(candidate); number++) candidate = `${kind}-${number}`;
    return candidate;
  };
  return schedules.map((schedule) => {
    const key = contentKey(schedule);
    const id = [...unclaimedContentById].find(([, content]) => content === key)?.[0] ?? findFreeId(schedule);
    unclaimedContentById.delete(id);
    usedIds.add(id);
    return { ...schedule, id };
  });
}
