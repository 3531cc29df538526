// The properties that distinguish one finding from another.

import type { Finding, Played } from '../../../verify/result.js';
import { nameOf, type OutcomeName } from './outcome.js';

/** The finding of the schedule, confirmed or not. */
export function findingIn({ outcome }: Played): Finding | null {
  return 'finding' in outcome ? outcome.finding : outcome.kind === 'out-of-time' ? (outcome.unconfirmed ?? null) : null;
}

/** Returns the outcome name. For a suspected finding, returns the name that it would have if confirmed. */
export function harmOf(played: Played): OutcomeName {
  const { outcome } = played;
  return outcome.kind === 'out-of-time' && outcome.unconfirmed ? outcome.unconfirmed.diagnosis.name : nameOf(played);
}

/** The names of the tables, topics and stubs that differ. */
export function placesOf(played: Played): string[] {
  return [...new Set(findingIn(played)?.differences.map(({ place }) => place.name))];
}
