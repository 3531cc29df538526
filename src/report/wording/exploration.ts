import type { EngineRefusal } from '../../postgres/ports.js';

/** What `explore` says, in one language. Numbers come ready to be shown. */
export interface ExplorationWording {
  /** Within which bound: so many faults of these kinds, and so many crashes among them where that is fewer. */
  readonly bound: (faults: number, kinds: string, crashes: number | null) => string;
  readonly noFaults: string;
  readonly complete: (schedules: string, states: string, played: string, queries: string) => string;
  readonly incomplete: (schedules: string, states: string, played: string, queries: string) => string;
  /** There are more states than `states`, which is all that are kept. */
  readonly full: (states: string) => string;
  readonly refused: (count: number, reasons: readonly EngineRefusal['reason'][]) => string;
  /** So many schedules were given up. */
  readonly endless: (count: number) => string;
  readonly leftOut: (steps: string) => string;
  readonly neverStruck: (kinds: string) => string;
  readonly nothingExplored: string;

  readonly statistics: string;
  readonly schedules: string;
  readonly violated: string;
  readonly nothing: string;

  /** Above the matrix of operations and faults. */
  readonly oneFault: string;
  readonly operation: string;
  /** Explains the number in a row such as `begin 2`. */
  readonly repeated: (operation: string) => string;
  readonly cell: { readonly held: string; readonly masked: string; readonly unknown: string };
  readonly cellNotes: { readonly masked: string; readonly unknown: string };

  readonly shortest: (faults: number, steps: number) => string;
  readonly drained: string;
  readonly noFault: string;
  /** Follows a violation that appears only after the final restart. */
  readonly afterwards: string;
  readonly notFound: string;

  readonly outcome: {
    readonly holds: string;
    readonly holdsSoFar: string;
    /** Only invariants that no variant of the program can keep are violated. */
    readonly holdsBut: (invariants: string) => string;
    readonly breaks: string;
    readonly breaksAsMeant: string;
    readonly holdsThoughWrong: string;
    readonly notBrokenYet: string;
    readonly actorsHold: string;
    readonly actorsBreak: string;
    /** These two follow one of the sentences above. */
    readonly violated: (invariants: string) => string;
    readonly incomplete: string;
  };
  /** How to see the schedule again, and how to keep it. */
  readonly replay: string;
  readonly saved: (file: string) => string;
  readonly progress: (played: string, states: string, rate: string, found: boolean) => string;
}
