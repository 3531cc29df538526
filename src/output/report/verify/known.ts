// Formats `known` entries, and handles those that name where a bug starts.

import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { type KnownBug, outcomeAliases, type Service } from '../../../verify/service-file/service.js';
import { isCoveredBy, matchScore, renameAlias, toKnownBug } from '../../../verify/verdict/known.js';
import { differingPlaces } from '../../../verify/verdict/symptoms.js';
import { findBugOrigin } from './bug-origin.js';
import { yamlText } from './config-suggestion.js';

/** Formats a `known` entry as it is written in a service file. */
export function knownText(entry: KnownBug): string {
  const scalarOrList = (items: readonly string[]) => (items.length === 1 ? items.join('') : `[${items.join(', ')}]`);
  const outcomes = entry.is.map((code) => outcomeAliases.get(code) ?? code);
  const fields = [`is: ${scalarOrList(outcomes)}`];
  if (entry.origin) fields.push(`origin: ${scalarOrList(entry.origin.map(yamlText))}`);
  if (entry.in.length > 0) fields.push(`in: ${scalarOrList(entry.in.map(yamlText))}`);
  if (entry.pending) fields.push(`pending: ${scalarOrList(entry.pending.map(yamlText))}`);
  fields.push(`after: ${scalarOrList(entry.after)}`);
  return `{ ${fields.join(', ')} }`;
}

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
