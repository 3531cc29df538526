// Groups schedules that appear to have the same root cause into one bug.

import { present } from '../../../common/base/assert.js';
import { groupBy } from '../../../verify/compare/groups.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { isDelay, isOverlapFeed, type Schedule, scheduleTrigger } from '../../../verify/model/schedule.js';
import { referencedTables } from '../../../verify/model/statement.js';
import type { KnownBug } from '../../../verify/service-file/service.js';
import { matchAlone, matchKnownBugs, matchScore } from '../../../verify/verdict/known.js';
import { type Severity, scheduleSeverity } from '../../../verify/verdict/severity.js';
import { differingPlaces, impactName, scheduleFinding } from '../../../verify/verdict/symptoms.js';
import { reportedSeverity } from '../../../verify/verdict/verdict.js';
import { isSameDualWrite } from './dual-writes.js';
import type { SuggestedFix } from './fix-lessons.js';
import { presentationOf } from './kinds.js';
import { isExplainedBySkipping } from './skipped-records.js';
import { suggestFix, suggestPoisonFix } from './suggested-fix.js';
import type { ReportSubject } from './view.js';

/** One report entry: a failure, a warning about a difference, a suspected bug or a known bug. */
export interface FoundBug {
  /** The schedules that reproduce the bug, in plan order. */
  readonly shown: readonly ScheduleResult[];
  /** The schedule that demonstrates the bug most simply. */
  readonly representative: ScheduleResult;
  readonly fix: SuggestedFix | null;
  readonly severity: Exclude<Severity, 'passed' | 'inapplicable'>;
  /** The `known` entry in the service file that accepts this bug. */
  readonly known: KnownBug | null;
}

interface Symptom {
  readonly result: ScheduleResult;
  readonly impact: string;
  readonly fix: SuggestedFix | null;
  readonly trigger: ReturnType<typeof scheduleTrigger>;
  /** The tables, topics and stubs that differ. `faultedPlaces` are those that the fault hit. */
  readonly places: readonly string[];
  readonly faultedPlaces: readonly string[];
}

const severityOrder: readonly FoundBug['severity'][] = ['failed', 'inconclusive', 'warning', 'known'];

/** Groups schedule results into bugs, failures first. */
export function groupIntoBugs(
  results: readonly ScheduleResult[],
  baselineSummary: BaselineSummary | null,
  subject: ReportSubject,
): FoundBug[] {
  if (!baselineSummary) return [];
  const symptoms = results.flatMap((result) => toSymptom(result, baselineSummary, subject) ?? []);
  const { known: lines } = subject.service;
  const acceptedAlone = groupBy(symptoms, ({ result }) => matchAlone(lines, result));
  // Warnings and failures are grouped separately, because a `known` entry accepts only one or the other.
  const groups = [
    ...groupBy(acceptedAlone.get(null) ?? [], ({ result: member, impact }) =>
      wouldFail(member) ? 'failed' : impact,
    ).values(),
  ].flatMap(groupSymptoms);
  const groupResults = (group: readonly Symptom[]) =>
    results.filter((candidate) => group.some(({ result }) => result === candidate));
  const toBug = (group: readonly Symptom[], known: KnownBug | null): FoundBug => {
    const shown = groupResults(group);
    const { result: representative, fix } = pickRepresentative(group);
    return { shown, representative, fix, severity: known ? 'known' : worstSeverity(shown), known };
  };
  const accepted = matchKnownBugs(lines, groups.map(groupResults));
  const bugs = [
    ...groups.map((group, at) => toBug(group, accepted[at] ?? null)),
    ...[...acceptedAlone].flatMap(([line, group]) => (line ? toBug(group, line) : [])),
  ];
  const merged = mergeRelatedBugs(bugs, results, baselineSummary);
  return severityOrder.flatMap((severity) => merged.filter((bug) => bug.severity === severity));
}

/**
 * Moves the schedules of a bug into another one that explains them. This follows the matching of `known` entries, so
 * that an entry for either part still accepts exactly that part.
 */
function mergeRelatedBugs(
  bugs: readonly FoundBug[],
  results: readonly ScheduleResult[],
  baselineSummary: BaselineSummary,
): FoundBug[] {
  const merged: FoundBug[] = [];
  const rank = ({ known, severity }: FoundBug) => (known ? -1 : severityOrder.indexOf(severity));
  for (const bug of bugs.toSorted((one, other) => rank(one) - rank(other))) {
    const cause = merged.find((candidate) => explains(candidate, bug, baselineSummary));
    const shown = results.filter((result) => bug.shown.includes(result) || cause?.shown.includes(result));
    if (cause) merged[merged.indexOf(cause)] = { ...cause, shown };
    else merged.push(bug);
  }
  return merged;
}

function explains(
  cause: FoundBug,
  { known, severity, shown, fix }: FoundBug,
  baselineSummary: BaselineSummary,
): boolean {
  if (known) return known === cause.known;
  if (worstSeverity(cause.shown) !== 'failed') return false;
  if (severity === 'warning')
    return cause.fix === 'skipped' && shown.every((result) => isExplainedBySkipping(result, cause.shown));
  if (fix !== 'dual-write' || cause.fix !== fix || (cause.known && matchScore(cause.known, shown) === 0)) return false;
  return isSameDualWrite(cause.shown, shown, baselineSummary) || isSameDualWrite(shown, cause.shown, baselineSummary);
}

/** Returns the schedule's severity, or `known` if the service file accepts its bug. */
export function effectiveSeverity(bugs: readonly FoundBug[], result: ScheduleResult): Severity {
  const isKnown = bugs.some(({ known, shown }) => known && shown.includes(result));
  return reportedSeverity(result, isKnown);
}

function worstSeverity(shown: readonly ScheduleResult[]): FoundBug['severity'] {
  const severities = shown.map(scheduleSeverity);
  if (severities.includes('failed')) return 'failed';
  return severities.includes('warning') ? 'warning' : 'inconclusive';
}

/** Whether the schedule fails, or would fail if its difference were confirmed. */
export function wouldFail(result: ScheduleResult): boolean {
  const { outcome } = result;
  const finding = outcome.kind === 'out-of-time' ? outcome.unconfirmed : null;
  return scheduleSeverity(finding ? { ...result, outcome: { kind: 'finding', finding } } : result) === 'failed';
}

function toSymptom(result: ScheduleResult, baselineSummary: BaselineSummary, subject: ReportSubject): Symptom | null {
  const finding = scheduleFinding(result);
  if (scheduleSeverity(result) === 'passed' || (!finding && !('isAccepted' in result.outcome))) return null;
  return {
    result,
    impact: impactName(result),
    trigger: scheduleTrigger(result.schedule),
    fix: finding ? suggestFix(result, finding, baselineSummary, subject) : suggestPoisonFix(result),
    places: differingPlaces(result),
    faultedPlaces: findFaultedPlaces(result.schedule, baselineSummary),
  };
}

function findFaultedPlaces({ faults }: Schedule, { sites }: BaselineSummary): string[] {
  const fault = faults.at(-1);
  if (fault && 'site' in fault) {
    const { change } = fault.site;
    if (change.kind === 'commit') return change.writes.map(({ table }) => table);
    if (change.kind === 'call') return [change.stub];
    return ['topic' in change ? change.topic : change.kind];
  }
  const tables = sites.flatMap(({ change }) =>
    change.kind === 'commit' ? change.writes.map(({ table }) => table) : [],
  );
  return fault && 'shape' in fault ? referencedTables(fault.shape ?? '', tables) : [];
}

const countShared = (one: readonly string[], other: readonly string[]) =>
  one.filter((item) => other.includes(item)).length;

const differInSamePlaces = (one: Symptom, other: Symptom): boolean =>
  countShared(one.places, other.places) > 0 || one.places.length === 0 || other.places.length === 0;

/** `not-retried` leaves the cause open, so it is grouped with the other stalls after the same kind of fault. */
const groupingFix = ({ fix, result: { schedule } }: Symptom) =>
  fix === 'not-retried' ? presentationOf(schedule).fixForNeededRestart(schedule) : fix;

/**
 * Whether two findings are the same bug. If both have differences, they must share a differing table, topic or stub.
 * One of these must also hold:
 * - they have the same suggested fix;
 * - they have the same outcome, fault kind and fault target;
 * - both duplicate work, and one does so merely because an input was repeated.
 */
function isSameBug(one: Symptom, other: Symptom): boolean {
  if (!differInSamePlaces(one, other)) return false;
  if (one.fix !== null && groupingFix(one) === groupingFix(other)) return true;
  if (one.impact !== other.impact) return false;
  if (one.impact === 'doubled' && [one.trigger, other.trigger].includes('repeat')) return true;
  return one.trigger === other.trigger && countShared(one.faultedPlaces, other.faultedPlaces) > 0;
}

function groupSymptoms(symptoms: readonly Symptom[]): Symptom[][] {
  let groups: Symptom[][] = [];
  for (const symptom of symptoms.filter(({ fix }) => fix !== null)) {
    const joined = groups.filter((group) => group.some((other) => isSameBug(symptom, other)));
    const [first = []] = joined;
    first.push(...joined.slice(1).flat(), symptom);
    groups =
      joined.length > 0 ? groups.filter((group) => group === first || !joined.includes(group)) : [...groups, first];
  }
  // A finding without a suggested fix joins the most similar group, and never merges two groups.
  for (const symptom of symptoms.filter(({ fix }) => fix === null)) {
    const similarities = groups.map((group) => Math.max(...group.map((other) => similarity(symptom, other))));
    const best = Math.max(0, ...similarities);
    if (best > 0) groups[similarities.indexOf(best)]?.push(symptom);
    else groups.push([symptom]);
  }
  return groups;
}

/**
 * Scores how similar two findings are; 0 if they cannot be the same bug. A finding caused by overlap alone is never
 * grouped with one caused by a fault.
 */
function similarity(one: Symptom, other: Symptom): number {
  const isPlain = ({ trigger, result }: Symptom) => trigger === 'overlap' && result.schedule.faults.every(isDelay);
  if (one.impact !== other.impact || !differInSamePlaces(one, other)) return 0;
  if (isPlain(one) && other.trigger !== 'overlap' && other.trigger !== 'repeat') return 0;
  const both = countShared(one.places, other.places);
  const placeSimilarity = (both + 1) / (one.places.length + other.places.length - both + 1);
  return placeSimilarity + Number(isSameBug(one, other)) + Number(one.trigger === other.trigger) / 10;
}

/**
 * Picks the schedule to show. In order of priority, it prefers one that is confirmed, has no overlap, has the most
 * common suggested fix, and involves one input and one fault.
 */
function pickRepresentative(group: readonly Symptom[]): Symptom {
  const computeCosts = ({ result, fix, trigger }: Symptom) => [
    Number(result.outcome.kind === 'out-of-time'),
    Number(trigger === 'overlap') + 2 * Number(trigger === 'stress'),
    fix === null ? 0 : -group.filter((other) => other.fix === fix).length,
    Number(isOverlapFeed(result.schedule.feed)) + Math.max(1, result.schedule.faults.length),
    result.timeline.filter(({ kind }) => kind !== 'broker' && kind !== 'service').length,
  ];
  const compare = (one: Symptom, other: Symptom) =>
    computeCosts(one)
      .map((cost, at) => cost - (computeCosts(other)[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0;
  return present(group.toSorted(compare)[0], 'finding');
}
