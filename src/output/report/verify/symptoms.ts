// The facts by which findings are told apart.

import type { Finding, Played } from '../../../verify/result.js';
import { nameOf, type OutcomeName } from './outcome.js';

/** The finding of the schedule, confirmed or not. */
export function findingIn({ outcome }: Played): Finding | null {
  return 'finding' in outcome ? outcome.finding : outcome.kind === 'out-of-time' ? (outcome.unconfirmed ?? null) : null;
}

/** The name of the outcome, and for a suspicion the one that it would have. */
export function harmOf(played: Played): OutcomeName {
  const { outcome } = played;
  return outcome.kind === 'out-of-time' && outcome.unconfirmed ? outcome.unconfirmed.diagnosis.name : nameOf(played);
}

/** The names of the tables, topics and stubs that differ. */
export function placesOf(played: Played): string[] {
  return [...new Set(findingIn(played)?.differences.map(({ place }) => place.name))];
}
