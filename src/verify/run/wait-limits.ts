import { timing } from '../model/timing.js';
import type { Service } from '../service-file/service.js';
import type { Goal } from './goal.js';

/** How long a run waits for the service to react to its faults, in milliseconds. */
export interface WaitLimits {
  /** Whether this is a rerun with longer limits, after a run without evidence. */
  readonly isExtended: boolean;
  /** The baseline's processing time for an input, with a margin. */
  readonly processing: number;
  /** How long to wait for something that may legitimately never happen. */
  readonly stall: number;
  /** How long to wait for an event that the schedule needs as evidence. */
  readonly evidence: number;
}

/** Returns the limits for the slowest of the goals. */
export function computeWaitLimits(
  goals: readonly Goal[],
  { recoveryTimeout }: Service,
  isExtended = false,
): WaitLimits {
  const processing = Math.max(0, ...goals.map(({ processingTime }) => processingTime));
  const stall = Math.max(0, ...goals.map(({ stallTimeout }) => stallTimeout));
  const evidence = stall + timing.tail;
  if (!isExtended) return { isExtended, processing, stall, evidence };
  return { isExtended, processing: 2 * stall, stall: 2 * evidence, evidence: 2 * evidence + recoveryTimeout };
}
