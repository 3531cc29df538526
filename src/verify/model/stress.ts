// A stress schedule sends many inputs in bursts, under a random mix of faults that its seed determines.

export interface StressWorkload {
  readonly way: 'stress';
  readonly seed: number;
  /** The parts of the seed's plan to run, one bit each; null for all of them. */
  readonly parts: string | null;
  /** Set in the schedule of a result. */
  readonly summary?: StressSummary;
}

/** What the reported run of a stress schedule consisted of. Its faults are those of the schedule. */
export interface StressSummary {
  readonly inputs: number;
  /** False if copies of the inputs did no new work or got new errors, so that only the given inputs were sent. */
  readonly canUseCopies: boolean;
  readonly instances: 1 | 2;
  readonly hasTransactions: boolean;
  readonly hasSmallFetches: boolean;
  /** The id that replays exactly these inputs and faults. */
  readonly replayId: string;
  /** Set if the same inputs and faults ran several times. */
  readonly reproduced?: { readonly times: number; readonly runs: number };
}

/** Why a stress schedule has no verdict. None of these affects the exit code. */
export type StressProblem =
  | 'stress-no-inputs'
  | 'stress-control-unfinished'
  | 'stress-unknown-request'
  | 'stress-order'
  | 'stress-parked'
  | 'stress-batching'
  | 'stress-timers'
  | 'stress-not-reproduced'
  | 'stress-no-start'
  | 'stress-no-faults'
  | 'stress-out-of-time';

/** Any code in a stress run may throw this to end the run without a verdict. */
export class StressUndecided extends Error {
  readonly problem: StressProblem;

  constructor(problem: StressProblem) {
    super(problem);
    this.problem = problem;
  }
}

export const formatStressId = (seed: number, parts: string | null): string =>
  parts === null ? `stress-${seed}` : `stress-${seed}_${parts}`;

/** The groups are the seed and, if present, the parts in base 32. */
const stressIdPattern = /^stress-([1-9]\d{0,8})(?:_([\da-v]{1,24}))?$/;

/** Parses an id such as `stress-3`, or `stress-3_1kq` for a shrunk run. */
export function parseStressId(id: string): StressWorkload | null {
  const [, seed, parts = null] = stressIdPattern.exec(id) ?? [];
  return seed === undefined ? null : { way: 'stress', seed: Number(seed), parts };
}

/** Whether the schedule ran, or would have run, but has no verdict. */
export const isUndecided = (reason: string): boolean => reason.startsWith('stress-') && reason !== 'stress-no-inputs';
