// Suggests `known` entries, and matches those that name where a bug starts.

import type { BaselineSummary, ScheduleResult } from '../model/result.js';
import { findBugOrigin } from '../origin/bug-origin.js';
import type { KnownBug, Service } from '../service-file/service.js';
import { isCoveredBy, matchScore, renameAlias, toKnownBug } from '../verdict/known.js';
import { differingPlaces } from '../verdict/symptoms.js';

/**
 * Returns the narrowest entry that accepts the schedules. It names only their origin if a list of all differences would
 * accept more or less than this bug.
 */
export function suggestKnownEntry(
  results: readonly ScheduleResult[],
  { isRegrouped = false }: { readonly isRegrouped?: boolean },
  summary: BaselineSummary,
  service: Service,
): KnownBug | null {
  const entry = toKnownBug(results);
  const withDifferences = results.filter((result) => differingPlaces(result).length > 0);
  const origins = withDifferences.flatMap((result) => findBugOrigin(result, summary, service) ?? []);
  if (!entry || origins.length === 0 || origins.length < withDifferences.length) return entry;
  if (!isRegrouped && !origins.some(({ reachesConsumer }) => reachesConsumer)) return entry;
  return { ...entry, origin: [...new Set(origins.flatMap(({ places }) => places))].sort(), in: [] };
}

/** Returns an entry with `origin` that accepts the schedule. */
export function matchByOrigin(result: ScheduleResult, summary: BaselineSummary, service: Service): KnownBug | null {
  const entries = service.known.filter(({ origin }) => origin);
  const origin = entries.length > 0 ? findBugOrigin(result, summary, service) : null;
  const places = differingPlaces(result);
  if (!origin && places.length > 0) return null;
  const accepts = ({ origin: acceptedPlaces = [], ...rest }: KnownBug) => {
    const entry = rest.in.length > 0 ? rest : { ...rest, in: places };
    const isAccepted = (name: string) => acceptedPlaces.includes(name);
    if (result.schedule.feed.way !== 'stress')
      return (origin?.places ?? []).every(isAccepted) && matchScore(entry, [result]) > 0;
    // A stress run shows only what differs in the end, and a relay may have emptied the outbox.
    const outboxes = summary.senders?.flatMap(({ outbox, to }) => (places.includes(to) ? outbox : [])) ?? [];
    return (places.length === 0 || [...places, ...outboxes].some(isAccepted)) && isCoveredBy(entry, result);
  };
  return entries.find((entry) => accepts(renameAlias(entry, result) ?? entry)) ?? null;
}
