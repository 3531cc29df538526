import type { ComparisonWording } from '../comparison.js';

export const comparison: ComparisonWording = {
  firstDifference: 'the first difference',
  noDifference: 'Both variants do the same in every step.',
  sameLeft: 'The final state is the same.',
  left: 'final state',
  notTaken: 'not reached',
  furtherRows: (count) => `... ${count} more`,
  notJudged: 'No invariants are checked here.',
  violatesNothing: (variant) => `${variant} violates no invariants.`,
  violates: (variant, invariants) => `${variant} violates ${invariants}.`,
  inconclusive: (variant) =>
    `${variant}: a step was skipped, a fault never fired or a check never ran; "run" shows which.`,
};
