import type { Outcome } from './names.ts';

/** The outcome that an external handler probably meant by a line such as `Applied` or `outcome: already_applied`. */
export function intendedAnswer(line: string): Outcome | null {
  const letters = line
    .toLowerCase()
    .replace(/[^a-z]/g, '')
    .replace(/^(outcome|result|status)/, '');
  if (letters === 'applied') return 'applied';
  if (letters === 'alreadyapplied') return 'already-applied';
  if (letters.startsWith('rejected')) return 'rejected';
  return letters.startsWith('unknown') ? 'unknown' : null;
}
