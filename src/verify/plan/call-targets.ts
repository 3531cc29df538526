// Finds the distinct calls of the baseline: one for each stub, method and path.

import type { Baseline } from '../baseline/baseline.js';
import { matchesCall, toPathPattern } from '../model/call-paths.js';
import { inputValues } from '../model/inputs.js';
import type { FaultPoint, SideEffectFault } from '../model/schedule.js';
import { isSameSideEffect, sideEffectKey } from '../model/side-effect.js';
import type { Call } from '../model/state.js';
import { type PlanningContext, type ScheduleDraft, serialDraft } from './planning.js';

/** Bounds the plan if the ids in a path are not recognized. */
const maxTargets = 20;

export interface CallTarget {
  /** The first such call, with its path. */
  readonly site: FaultPoint;
  /** Whether an earlier call has the same stub and method. */
  readonly isFurtherPath: boolean;
}

export function callsOfInput({ runs }: Baseline, input: number): readonly Call[] {
  const [before, after] = runs[0].checkpoints.slice(input);
  return after?.state.calls.slice(before?.state.calls.length) ?? [];
}

export function findCallTargets({ service, baseline, faultPoints }: PlanningContext): CallTarget[] {
  const keys = service.input.flatMap((input) => (input.kind === 'send' && input.key ? input.key : []));
  const values = new Set([...service.input.flatMap(inputValues), ...keys]);
  const targets = new Map<string, CallTarget>();
  for (const { site } of faultPoints.byInput.flat()) {
    if (site.change.kind !== 'call' || targets.size >= maxTargets) continue;
    const calls = callsOfInput(baseline, site.input).filter((call) => matchesCall(site.change, call));
    const call = calls[site.occurrence - 1];
    if (!call) continue;
    const path = toPathPattern(call, baseline.runs[1].end.calls, values);
    const key = `${sideEffectKey(site.change)} ${path}`;
    const isFurtherPath = [...targets.values()].some((target) => isSameSideEffect(target.site.change, site.change));
    const siteOfPath = { ...site, change: { ...site.change, path } };
    if (!targets.has(key)) targets.set(key, { site: siteOfPath, isFurtherPath });
  }
  return [...targets.values()];
}

export function planAtCalls(
  targets: readonly CallTarget[],
  fault: Pick<SideEffectFault, 'kind' | 'answer'>,
): ScheduleDraft<SideEffectFault>[] {
  return targets.map(({ site }) => serialDraft({ ...fault, site }));
}

export function planAtFurtherPaths(
  planning: PlanningContext,
  kind: 'hold' | 'outage',
): ScheduleDraft<SideEffectFault>[] {
  const targets = findCallTargets(planning).filter(({ isFurtherPath }) => isFurtherPath);
  return planAtCalls(targets, { kind });
}
