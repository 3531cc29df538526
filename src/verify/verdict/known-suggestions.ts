// Suggests the `known` items that accept an entry of the report.

import { scopeOf } from '../causes/explain.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import { type KnownBug, knownOutcomes } from '../service-file/service.ts';
import { accepts, toKnownBug } from './known.ts';
import type { Symptom } from './same-bug.ts';
import { scheduleSeverity, wouldFail } from './severity.ts';
import { differingSinks, impactName } from './symptoms.ts';

export interface KnownSuggestion {
  readonly item: KnownBug;
  /** The schedules of other entries that the item accepts too. */
  readonly alsoAccepts: readonly ScheduleResult[];
  /** An item of the service file that accepts nothing, and differs from this one only in `is`. */
  readonly replaces?: KnownBug;
}

export interface SuggestionContext {
  readonly summary: BaselineSummary;
  /** The schedules of all entries that no item accepts. */
  readonly unaccepted: readonly Symptom[];
  readonly unusedItems: readonly KnownBug[];
}

/** Returns the items for the failures of an entry, or for its warnings if it has none. */
export function suggestKnownItems(entry: readonly Symptom[], context: SuggestionContext): KnownSuggestion[] {
  const { summary, unaccepted, unusedItems } = context;
  const failures = entry.filter(({ result }) => wouldFail(result));
  let remaining = failures.length > 0 ? failures : entry.filter(({ result }) => scheduleSeverity(result) === 'warning');
  const others = unaccepted.filter((other) => !entry.includes(other));
  const suggestions: KnownSuggestion[] = [];
  const suggest = (item: KnownBug | null, replaces?: KnownBug) => {
    if (!item || !remaining.some((symptom) => accepts(item, symptom, summary))) return;
    remaining = remaining.filter((symptom) => !accepts(item, symptom, summary));
    const alsoAccepts = others.flatMap((other) => (accepts(item, other, summary) ? other.result : []));
    suggestions.push({ item, alsoAccepts, ...(replaces && { replaces }) });
  };
  for (const item of unusedItems) suggest(correctOutcomes(item, context), item);
  // A bug of the whole service has unrelated effects, and one item would accept all their combinations.
  const isOfService = entry.some(({ explanation }) => scopeOf(explanation) === 'service');
  for (const part of Map.groupBy(remaining, ({ result }) => isOfService && impactName(result)).values()) {
    if (part.some((symptom) => needsOrigin(symptom, others))) suggest(toOriginItem(part));
    suggest(toKnownBug(part.flatMap((symptom) => (remaining.includes(symptom) ? symptom.result : []))));
  }
  return suggestions;
}

/** Whether the bug reaches a consumer, or shares a table with a bug of another operation that a list could confuse it with. */
function needsOrigin({ result, origin }: Symptom, others: readonly Symptom[]): boolean {
  if (!origin) return false;
  const sinks = differingSinks(result);
  const mayBeConfused = (other: Symptom) => {
    if (!other.origin || other.origin.operation.key === origin.operation.key) return false;
    const sharesSink = differingSinks(other.result).some((sink) => sinks.includes(sink));
    return sharesSink && (other.origin.reachesConsumer || impactName(other.result) === impactName(result));
  };
  return origin.reachesConsumer || others.some(mayBeConfused);
}

/** Returns the item with the outcomes of the failures that it would accept but for its `is`. */
function correctOutcomes(item: KnownBug, { unaccepted, summary }: SuggestionContext): KnownBug | null {
  const failures = unaccepted.filter(
    (symptom) => wouldFail(symptom.result) && accepts({ ...item, is: knownOutcomes }, symptom, summary),
  );
  // Any item would accept a failure without differences, so such a failure says nothing about this one.
  const hasSinks = item.in.length > 0 || item.origin !== undefined;
  const related = failures.filter(({ result }) => !hasSinks || differingSinks(result).length > 0);
  const outcomes = toKnownBug(related.map(({ result }) => result))?.is;
  return outcomes ? { ...item, is: outcomes } : null;
}

/** Returns an item that names only where the differences start. It leaves out those that have no origin. */
function toOriginItem(symptoms: readonly Symptom[]): KnownBug | null {
  const traced = symptoms.filter(({ result, origin }) => origin || differingSinks(result).length === 0);
  const item = toKnownBug(traced.map(({ result }) => result));
  const sinks = new Set(traced.flatMap(({ origin }) => origin?.sinks ?? []));
  return item && sinks.size > 0 ? { ...item, origin: [...sinks].sort(), in: [] } : null;
}
