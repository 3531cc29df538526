// Groups schedules into the entries of a report.

import { assertDefined } from '../../common/base/assert.ts';
import { type Explanation, explain, scopeOf } from '../causes/explain.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import { isOverlapWorkload, scheduleTrigger, type Trigger } from '../model/schedule.ts';
import { findBugOrigin } from '../origin/bug-origin.ts';
import { isLowPriority } from '../plan/selection.ts';
import { findingSignature } from '../run/recovery.ts';
import type { KnownBug, Service } from '../service-file/service.ts';
import { accepts, type TracedResult, toKnownBug } from './known.ts';
import { knownNameByOutcome } from './known-names.ts';
import { type KnownSuggestion, suggestKnownItems } from './known-suggestions.ts';
import { groupSymptoms, isConsequence, type Symptom } from './same-bug.ts';
import {
  type BugSeverity,
  type Severity,
  scheduleSeverity,
  severityOrder,
  worstSeverity,
  wouldFail,
} from './severity.ts';
import { impactName, scheduleFinding } from './symptoms.ts';
import { reportedSeverity } from './verdict.ts';

/** One report entry: a failure, a warning about a difference, a suspected bug or a known bug. */
export interface FoundBug {
  /** The schedules that reproduce the bug, in plan order. */
  readonly reproductions: readonly ScheduleResult[];
  /** The schedule that demonstrates the bug most simply. */
  readonly representative: ScheduleResult;
  /** The cause that the representative's timeline shows. */
  readonly explanation: Explanation | null;
  readonly severity: BugSeverity;
  /** The `known` item in the service file that accepts this bug. */
  readonly known: KnownBug | null;
  /** The representatives of the other entries that this item accepts. */
  readonly sharesItemWith: readonly ScheduleResult[];
  /** The items that together would accept a bug that is not known. */
  readonly suggestions: readonly KnownSuggestion[];
}

/** The schedules of one bug that the same item accepts, or that none does. */
interface Entry {
  readonly symptoms: readonly Symptom[];
  readonly known: KnownBug | null;
}

/** Groups schedule results into bugs. Failures come first, and among them the bugs of the whole service. */
export function groupIntoBugs(
  results: readonly ScheduleResult[],
  summary: BaselineSummary | null,
  service: Service,
): FoundBug[] {
  if (!summary) return [];
  const symptoms = traceResults(results, summary, service).map((traced) => ({
    ...traced,
    explanation: explain(traced.result, summary, service),
  }));
  const lookAlikes = Map.groupBy(groupSymptoms(symptoms), (group) => findAppearanceKey(group) ?? group);
  const groups = dissolveUnconfirmed(
    [...lookAlikes.values()].map((alike) => alike.flat()),
    symptoms,
  );
  const entries = groups.flatMap((group) => splitByItem(group, service.known, summary));
  const unaccepted = symptoms.filter((symptom) =>
    entries.some((entry) => !entry.known && entry.symptoms.includes(symptom)),
  );
  const context = { summary, unaccepted, unusedItems: findUnusedItems(results, summary, service) };
  const bugs = entries.map((entry): FoundBug => {
    const { known } = entry;
    const reproductions = entry.symptoms.map(({ result }) => result);
    const { result: representative, explanation } = pickRepresentative(entry.symptoms);
    const sharingEntries = entries.filter((other) => known && other !== entry && other.known === known);
    return {
      reproductions,
      representative,
      explanation,
      severity: known ? 'known' : worstSeverity(reproductions),
      known,
      sharesItemWith: sharingEntries.map((other) => pickRepresentative(other.symptoms).result),
      suggestions: known ? [] : suggestKnownItems(entry.symptoms, context),
    };
  });
  const rank = ({ severity, explanation }: FoundBug) =>
    2 * severityOrder.indexOf(severity) + Number(scopeOf(explanation) !== 'service');
  const position = ({ reproductions }: FoundBug) => results.findIndex((result) => reproductions.includes(result));
  return bugs.sort((one, other) => rank(one) - rank(other) || position(one) - position(other));
}

/** Returns a key that differs if the results have different causes, or start in different operations. */
export function entryKey(result: ScheduleResult, summary: BaselineSummary, service: Service): string {
  return `${explain(result, summary, service)?.cause} ${findBugOrigin(result, summary, service)?.operation.key}`;
}

/**
 * An entry must describe a confirmed schedule. If a group has none, its schedules join those that confirmed them.
 * Each returned group has the order of `symptoms`.
 */
function dissolveUnconfirmed(groups: readonly (readonly Symptom[])[], symptoms: readonly Symptom[]): Symptom[][] {
  const groupById = new Map(groups.flatMap((group) => group.map(({ result }) => [result.schedule.id, group] as const)));
  const unconfirmed = new Set(groups.filter((group) => pickRepresentative(group).result.confirmedBy));
  const findGroup = (symptom: Symptom) => {
    const ownGroup = groups.find((group) => group.includes(symptom)) ?? [];
    return (unconfirmed.has(ownGroup) && groupById.get(symptom.result.confirmedBy ?? '')) || ownGroup;
  };
  return [...Map.groupBy(symptoms, findGroup).values()];
}

/** Returns the `known` items that accept none of the schedules. */
export function findUnusedItems(
  results: readonly ScheduleResult[],
  summary: BaselineSummary,
  service: Service,
): KnownBug[] {
  if (service.known.length === 0) return [];
  const tracedResults = traceResults(results, summary, service);
  return service.known.filter((item) => !tracedResults.some((traced) => accepts(item, traced, summary)));
}

/** Returns the results that belong in an entry, each with its origin. */
function traceResults(results: readonly ScheduleResult[], summary: BaselineSummary, service: Service): TracedResult[] {
  const hasSymptom = (result: ScheduleResult) =>
    scheduleFinding(result) !== null ||
    knownNameByOutcome[impactName(result)] !== null ||
    result.outcome.kind === 'poison' ||
    result.outcome.kind === 'policy';
  return results
    .filter((result) => hasSymptom(result) && scheduleSeverity(result) !== 'passed')
    .map((result) => ({ result, origin: findBugOrigin(result, summary, service) }));
}

/**
 * Returns a key that is equal for groups with the same `known` line and the same difference, which start in the same
 * operation. Their timelines may suggest different causes, but a reader could not tell them apart.
 */
function findAppearanceKey(group: readonly Symptom[]): string | null {
  const { result: representative, origin } = pickRepresentative(group);
  const finding = scheduleFinding(representative);
  const isFailure = wouldFail(representative);
  const item = toKnownBug(group.flatMap(({ result }) => (wouldFail(result) === isFailure ? result : [])));
  return finding && item && JSON.stringify([isFailure, item, findingSignature(finding), origin?.operation.key]);
}

/** Of several items that accept a schedule, the one that accepts most of the bug gets it. */
function splitByItem(group: readonly Symptom[], items: readonly KnownBug[], summary: BaselineSummary): Entry[] {
  const candidates = items
    .map((item) => ({ item, accepted: group.filter((symptom) => accepts(item, symptom, summary)) }))
    .sort((one, other) => other.accepted.length - one.accepted.length);
  const findItem = (symptom: Symptom) => {
    // A milder form of a bug needs no fix of its own, so it is accepted with the failure that explains it.
    const explains = (failure: Symptom) => isConsequence(symptom, failure);
    const candidate =
      candidates.find(({ accepted }) => accepted.includes(symptom)) ??
      candidates.find(({ accepted }) => accepted.some(explains));
    return candidate?.item ?? null;
  };
  return [...Map.groupBy(group, findItem)].map(([known, symptoms]) => ({ known, symptoms }));
}

/** A fault or a repeated input (cost 0) is easier to follow than overlapping inputs, and a stress run is the hardest. */
const concurrencyCosts: Readonly<Partial<Record<Trigger, number>>> = { overlap: 1, stress: 2 };

/** Picks the schedule to show. Each cost decides only if the earlier ones are equal. */
function pickRepresentative(symptoms: readonly Symptom[]): Symptom {
  const countSameCause = ({ explanation }: Symptom) =>
    symptoms.filter((other) => other.explanation?.cause === explanation?.cause).length;
  const listCosts = (symptom: Symptom) => {
    const { result, explanation } = symptom;
    const { schedule, outcome, timeline } = result;
    return [
      !wouldFail(result),
      outcome.kind === 'out-of-time',
      result.confirmedBy !== undefined,
      explanation?.bug === undefined,
      explanation === null,
      isLowPriority(schedule),
      concurrencyCosts[scheduleTrigger(schedule)] ?? 0,
      -countSameCause(symptom),
      Number(isOverlapWorkload(schedule.workload)) + Math.max(1, schedule.faults.length),
      timeline.filter(({ kind }) => kind !== 'broker' && kind !== 'service').length,
    ].map(Number);
  };
  const ranked = symptoms.map((symptom) => ({ symptom, costs: listCosts(symptom) }));
  ranked.sort((one, other) => one.costs.map((cost, index) => cost - (other.costs[index] ?? 0)).find(Boolean) ?? 0);
  return assertDefined(ranked[0], 'finding').symptom;
}

/** Returns the schedule's severity, or `known` if the service file accepts its bug. */
export function effectiveSeverity(bugs: readonly FoundBug[], result: ScheduleResult): Severity {
  const isKnown = bugs.some(({ known, reproductions }) => known && reproductions.includes(result));
  return reportedSeverity(result, isKnown);
}
