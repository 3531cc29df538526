/** What `compare` says, in one language. */
export interface ComparisonWording {
  /** Above the step in which two variants begin to differ. */
  readonly firstDifference: string;
  readonly noDifference: string;
  /** `sameLeft` says that the final states match; `left` is the heading above their differences. */
  readonly sameLeft: string;
  readonly left: string;
  readonly notTaken: string;
  readonly furtherRows: (count: number) => string;
  /** For a branch without invariants. */
  readonly notJudged: string;
  readonly violatesNothing: (variant: string) => string;
  readonly violates: (variant: string, invariants: string) => string;
  /** For a variant that missed a step, a fault or a check of the scenario. */
  readonly inconclusive: (variant: string) => string;
}
