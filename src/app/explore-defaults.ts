// Shared by `explore` and the laboratory's search. Keep the imports light: the page and `--help` load this file.

import type { FaultKind } from '../common/model/fault.js';

/** Leaves out delays: to a program that awaits each reply, a delay looks like another schedule. */
export const defaultFaults: readonly FaultKind[] = [
  'crash-before',
  'crash-after',
  'lost-request',
  'lost-reply',
  'error',
];

export const defaultBudget = { schedules: 10_000 } as const;
