// Finds the distinct calls of the baseline: one for each stub, method, path and operation.

import type { Baseline } from '../baseline/baseline.ts';
import { findOperation, withOperation } from '../model/call-operation.ts';
import { matchesCall, toPathPattern } from '../model/call-paths.ts';
import { inputValues } from '../model/inputs.ts';
import { type FaultPoint, firstFaultPoint, type Schedule, type SideEffectFault } from '../model/schedule.ts';
import { isSameSideEffect, sideEffectKey } from '../model/side-effect.ts';
import type { Call } from '../model/state.ts';
import { optionalDraft, type PlanningContext, type ScheduleDraft, serialDraft } from './planning.ts';

/** Bounds the plan if the ids in a path are not recognized. */
const maxTargets = 20;

export interface CallTarget {
  /** The first such call, with its path. */
  readonly faultPoint: FaultPoint;
  /** Whether an earlier call has the same stub and method. */
  readonly isFurtherPath: boolean;
  /** Whether an earlier call also has the same path. */
  readonly isFurtherOperation: boolean;
}

export function callsOfInput({ runs }: Baseline, input: number): readonly Call[] {
  const [before, after] = runs[0].checkpoints.slice(input);
  return after?.state.calls.slice(before?.state.calls.length) ?? [];
}

/** The further operations of a path come last, so that the limit drops them first. */
export function findCallTargets({ service, baseline, faultPoints }: PlanningContext): CallTarget[] {
  const keys = service.input.flatMap((input) => (input.kind === 'send' && input.key ? input.key : []));
  const values = new Set([...service.input.flatMap(inputValues), ...keys]);
  const targets = new Map<string, CallTarget>();
  const paths = new Set<string>();
  for (const { faultPoint } of faultPoints.byInput.flat()) {
    if (faultPoint.change.kind !== 'call' || paths.size >= maxTargets) continue;
    const calls = callsOfInput(baseline, faultPoint.input).filter((call) => matchesCall(faultPoint.change, call));
    const call = calls[faultPoint.occurrence - 1];
    if (!call) continue;
    const path = toPathPattern(call, baseline.runs[1].end.calls, values);
    const operation = findOperation(call);
    const pathKey = `${sideEffectKey(faultPoint.change)} ${path}`;
    const key = withOperation(pathKey, operation);
    if (targets.has(key)) continue;
    targets.set(key, {
      faultPoint: {
        ...faultPoint,
        change: { ...faultPoint.change, path, ...(operation !== undefined && { operation }) },
      },
      isFurtherPath: [...targets.values()].some((target) =>
        isSameSideEffect(target.faultPoint.change, faultPoint.change),
      ),
      isFurtherOperation: paths.has(pathKey),
    });
    paths.add(pathKey);
  }
  return [...targets.values()]
    .sort((one, other) => Number(one.isFurtherOperation) - Number(other.isFurtherOperation))
    .slice(0, maxTargets);
}

export function planAtCalls(
  targets: readonly CallTarget[],
  fault: Pick<SideEffectFault, 'kind' | 'answer'>,
): ScheduleDraft<SideEffectFault>[] {
  return targets.map(({ faultPoint }) => serialDraft({ ...fault, faultPoint }));
}

export function planAtFurtherPaths(
  planning: PlanningContext,
  kind: 'hold' | 'outage',
): ScheduleDraft<SideEffectFault>[] {
  const targets = findCallTargets(planning).filter(({ isFurtherPath }) => isFurtherPath);
  return planAtCalls(targets, { kind }).map(optionalDraft);
}

export function targetsOnePath(schedule: Schedule): boolean {
  const change = firstFaultPoint(schedule)?.change;
  return change?.kind === 'call' && change.path !== undefined;
}
