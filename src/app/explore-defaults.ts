// Shared by `explore` and the playground's search. Keep the imports light: the page and `--help` load this file.

import { FAULT_KINDS, type FaultKind, isDelay } from '../common/model/fault.js';

/** Excludes delays: for a program that awaits each reply, a delay is equivalent to another schedule. */
export const defaultFaults: readonly FaultKind[] = FAULT_KINDS.filter((kind) => !isDelay(kind));

export const defaultBudget = { schedules: 10_000 } as const;
