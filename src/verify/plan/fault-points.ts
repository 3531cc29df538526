// Finds the fault points: the side effects that occur in both baseline runs.

import type { Baseline } from '../baseline/baseline.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import { databaseCount, splitTable } from '../model/database-names.ts';
import { inputKindKey } from '../model/inputs.ts';
import type { FaultPoint, SideEffect } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';
import type { Service } from '../service-file/service.ts';

/**
 * Limits on redundant fault points. `inputs` caps the inputs with the same side effects, and `sideEffects` caps the
 * identical side effects per input.
 */
const maxSimilar = { inputs: 2, sideEffects: 3 };

export interface ObservedFaultPoint {
  readonly faultPoint: FaultPoint;
  readonly followsFetch: boolean;
}

export interface FaultPoints {
  /** The fault points of each input, in the order of the first baseline run. */
  readonly byInput: readonly (readonly ObservedFaultPoint[])[];
  /** The fault points that get numbered schedules. Their order does not depend on relay or consumer timing. */
  readonly selected: readonly ObservedFaultPoint[];
}

export function findFaultPoints(service: Service, baseline: Baseline): FaultPoints {
  const byInput = service.input.map((_, input) => {
    const [one, other] = baseline.runs.map(({ checkpoints }) =>
      faultPointsIn(checkpoints[input + 1], input, baseline, service),
    );
    const otherRunKeys = new Set(other?.map(({ faultPoint }) => faultPointKey(faultPoint)));
    return (one ?? []).filter(({ faultPoint }) => otherRunKeys.has(faultPointKey(faultPoint)));
  });
  const inputCounts = new Map<string, number>();
  const selected = byInput.flatMap((points, index) => {
    const sorted = sortFaultPoints(points).filter(({ faultPoint }) => faultPoint.occurrence <= maxSimilar.sideEffects);
    const signature = JSON.stringify([
      inputKindKey(service.input[index]),
      sorted.map(({ faultPoint }) => faultPointKey(faultPoint)),
    ]);
    inputCounts.set(signature, (inputCounts.get(signature) ?? 0) + 1);
    return (inputCounts.get(signature) ?? 0) <= maxSimilar.inputs ? sorted : [];
  });
  return { byInput, selected };
}

export function sortFaultPoints(points: readonly ObservedFaultPoint[]): ObservedFaultPoint[] {
  return points.toSorted((one, other) => (faultPointKey(one.faultPoint) < faultPointKey(other.faultPoint) ? -1 : 1));
}

/** Returns the first fault point of each distinct side effect. */
export function distinctFaultPoints(points: readonly ObservedFaultPoint[]): FaultPoint[] {
  const keys = points.map(({ faultPoint }) => sideEffectKey(faultPoint.change));
  return points.flatMap(({ faultPoint }, index) =>
    keys.indexOf(sideEffectKey(faultPoint.change)) === index ? faultPoint : [],
  );
}

/**
 * Whether the side effect is a database commit, a produce or a call, as opposed to an offset or Kafka transaction
 * commit.
 */
export const isBusinessEffect = ({ kind }: SideEffect): boolean =>
  kind === 'commit' || kind === 'produce' || kind === 'call';

export type Background = Pick<Baseline, 'idleWrites' | 'inputCommitKeys'>;

export function isBackground(effect: SideEffect, { idleWrites, inputCommitKeys }: Background): boolean {
  if (inputCommitKeys?.includes(sideEffectKey(effect))) return false;
  return effect.kind === 'commit' && effect.writes.every(({ table }) => idleWrites.includes(table));
}

function faultPointKey({ change, occurrence }: FaultPoint): string {
  return `${sideEffectKey(change)} ${occurrence}`;
}

function faultPointsIn(
  checkpoint: Checkpoint | undefined,
  input: number,
  baseline: Baseline,
  service: Service,
): ObservedFaultPoint[] {
  const sideEffects = checkpoint?.sideEffects.filter(({ effect }) => !isBackground(effect, baseline)) ?? [];
  const occurrenceCounts = new Map<string, number>();
  return sideEffects.map(({ effect, followsFetch, process = onlyWriter(effect, service) }, index) => {
    const occurrence = (occurrenceCounts.get(sideEffectKey(effect)) ?? 0) + 1;
    occurrenceCounts.set(sideEffectKey(effect), occurrence);
    const next = sideEffects[index + 1]?.effect ?? null;
    return { faultPoint: { change: effect, input, occurrence, next, ...(process && { process }) }, followsFetch };
  });
}

/** Returns the process behind a commit, if the service file gives its database to no other. */
function onlyWriter(effect: SideEffect, service: Service): string | undefined {
  const table = effect.kind === 'commit' ? effect.writes[0]?.table : undefined;
  if (table === undefined || service.processes.length === 1 || databaseCount(service) < 2) return undefined;
  const writers = service.processes.filter(({ database }) => database === splitTable(table).database);
  return writers.length === 1 ? writers[0]?.name : undefined;
}
