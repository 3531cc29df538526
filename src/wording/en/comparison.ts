/** Texts of `compare`. */
export const comparison = {
  /** Above the step in which two variants begin to differ. */
  firstDifference: 'the first difference',
  noDifference: 'Both variants do the same in every step.',
  sameFinalState: 'The final state is the same.',
  finalState: 'final state',
  notInVariant: 'not run',
  notReached: 'not reached',
  furtherRows: (count: number) => `... ${count} more`,
  /** For a branch without invariants. */
  noInvariants: 'No invariants are checked here.',
  violatesNothing: (variant: string) => `${variant} violates no invariants.`,
  violates: (variant: string, invariants: string) => `${variant} violates ${invariants}.`,
  /** For a variant that missed a step, a fault or a check of the scenario. */
  inconclusive: (variant: string) =>
    `${variant}: a step was skipped, a fault never fired or a check never ran; "run" shows which.`,
};
