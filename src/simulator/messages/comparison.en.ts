/** Messages that `compare` adds to those of `run`. */
export const comparison = {
  /** Shown above the first step in which the variants differ. */
  firstDifference: 'The first difference',
  noDifference: 'Both variants behave the same in every step.',
  sameFinalState: 'The final state is the same.',
  finalState: 'at the end',
  notInVariant: 'this variant has no such step',
  notReached: 'the run has no such step',
  /** Shown for a branch without invariants. */
  noInvariants: 'No invariants are checked here.',
  writtenForVariant: (variant: string, left: string, right: string) =>
    `This branch is written for variant ${variant}, and its title and process names describe that variant. Here it runs with ${left} and with ${right}.`,
  notInBranch: 'No step in this branch runs a process that has these variants.',
};
