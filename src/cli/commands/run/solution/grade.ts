import type { InvalidSolution } from '../../../../app/challenge/solution-file.js';

/** The result of a solution that could run. */
export interface Grade {
  readonly result: 'won' | 'lost' | 'undecided';
  /** The keys that this result adds to the JSON document. */
  readonly details: { readonly message: string } & Readonly<Record<string, unknown>>;
  /** Adds the text report to the screen. */
  show(): Promise<void> | void;
  /** Builds the scenario for `--save`. Absent if no run violated an invariant. */
  toScenario?(): Promise<{ readonly text: string; readonly branch: string | null } | null>;
}

export type GradeOrErrors = Grade | InvalidSolution;
