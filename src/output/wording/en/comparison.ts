/** The texts that `compare` adds to those of `run`. */
export const comparison = {
  /** Above the step in which two variants begin to differ. */
  firstDifference: 'The first difference',
  noDifference: 'Both variants do the same in every step.',
  sameFinalState: 'The final state is the same.',
  finalState: 'at the end',
  notInVariant: 'this variant has no such step',
  notReached: 'the run has no such step',
  /** For a branch without invariants. */
  noInvariants: 'No invariants are checked here.',
  writtenFor: (variant: string, left: string, right: string) =>
    `This branch is written for variant ${variant}, and its title and process names describe that one. Here it is played with ${left} and with ${right}.`,
  notInBranch: 'No process with these variants takes a step in this branch.',
};
