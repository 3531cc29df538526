import { timing } from '../model/timing.ts';
import type { Service } from '../service-file/service.ts';
import type { ExpectedState } from './expected-state.ts';

/** How long a run waits for the service to react to its faults, in milliseconds. */
export interface WaitLimits {
  /** Whether this is a rerun with longer limits, after a run without evidence. */
  readonly isExtended: boolean;
  /** The baseline's processing time for an input, with a margin. */
  readonly processingTime: number;
  /** How long to wait for something that may legitimately never happen. */
  readonly stallTimeout: number;
  /** How long to wait for an event that the schedule needs as evidence. */
  readonly evidenceTimeout: number;
}

/** Returns the limits for the slowest of the expected states. */
export function computeWaitLimits(
  expectedStates: readonly ExpectedState[],
  { recoveryTimeout }: Service,
  isExtended = false,
): WaitLimits {
  const processingTime = Math.max(0, ...expectedStates.map((expectedState) => expectedState.processingTime));
  const stallTimeout = Math.max(0, ...expectedStates.map((expectedState) => expectedState.stallTimeout));
  const evidenceTimeout = stallTimeout + timing.tail;
  if (!isExtended) return { isExtended, processingTime, stallTimeout, evidenceTimeout };
  return {
    isExtended,
    processingTime: 2 * stallTimeout,
    stallTimeout: 2 * evidenceTimeout,
    evidenceTimeout: 2 * evidenceTimeout + recoveryTimeout,
  };
}
