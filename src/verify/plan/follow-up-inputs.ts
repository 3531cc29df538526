// Derives the input that arrives after a fault, where the service file has none.

import type { Baseline } from '../baseline/baseline.ts';
import { isConsumerFault } from '../model/consumer-fault.ts';
import type { FollowUpPlace } from '../model/follow-up.ts';
import { inputKindKey, sharePartition } from '../model/inputs.ts';
import { faultedInput, type Schedule } from '../model/schedule.ts';
import { createCopy } from '../service-file/counter.ts';
import { findRecordMismatch } from '../service-file/link-schemas.ts';
import type { Service } from '../service-file/service.ts';
import { type CopyableInput, inferIds, replaceIds } from './input-ids.ts';

/** Whether `later` is a record in the same partition as `earlier`, or a request of the same kind. */
export function follows(service: Service, earlier: number, later: number): boolean {
  const one = service.input[earlier];
  const other = service.input[later];
  if (!one || !other || inputKindKey(one) !== inputKindKey(other)) return false;
  return one.kind !== 'send' || sharePartition(service, earlier, later);
}

function findFaultedInput({ workload, faults: [fault] }: Schedule): number | null {
  return workload.way === 'serial' && fault && !isConsumerFault(fault) ? faultedInput(fault) : null;
}

/** Returns the place after all inputs, unless one of them follows the faulted input. */
export function findFinalPlace(schedule: Schedule, service: Service): FollowUpPlace | null {
  const source = findFaultedInput(schedule);
  if (source === null || service.input.some((_, later) => later > source && follows(service, source, later)))
    return null;
  return { source, after: service.input.length - 1 };
}

/** Returns the place right after the faulted input, unless the next input follows it. */
export function findImmediatePlace(schedule: Schedule, service: Service): FollowUpPlace | null {
  const source = findFaultedInput(schedule);
  return source === null || follows(service, source, source + 1) ? null : { source, after: source };
}

/** Returns a copy of the input with fresh ids. Only a fault-free run can show whether that is new work. */
export function deriveInput(baseline: Baseline, source: number): CopyableInput | null {
  const original = baseline.resources.service.input[source];
  if (!original || original.kind === 'run') return null;
  if (original.repeat) return createCopy(original.repeat.template, 2);
  const copy = replaceIds(original, new Set(inferIds(baseline, original, source)), 1, baseline.checker.roles);
  return copy.kind === 'send' && findRecordMismatch(copy) !== null ? null : copy;
}
