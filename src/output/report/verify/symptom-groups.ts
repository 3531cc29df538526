// Groups schedules by their symptoms. A `known` entry with `in` accepts one of these groups, so users' entries depend on
// these rules. `bugs.ts` then splits the groups by where they start.

import { present } from '../../../common/base/assert.js';
import { groupBy } from '../../../verify/compare/groups.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { isDelay, isOverlapFeed, type Schedule, scheduleTrigger } from '../../../verify/model/schedule.js';
import { referencedTables } from '../../../verify/model/statement.js';
import type { KnownBug } from '../../../verify/service-file/service.js';
import { matchAlone, matchKnownBugs, matchScore } from '../../../verify/verdict/known.js';
import { type Severity, scheduleSeverity } from '../../../verify/verdict/severity.js';
import { differingPlaces, impactName, scheduleFinding } from '../../../verify/verdict/symptoms.js';
import { isSameDualWrite } from './dual-writes.js';
import { findEarlyOffsetTopic } from './early-offset.js';
import type { SuggestedFix } from './fix-lessons.js';
import { presentationOf } from './kinds.js';
import { isExplainedBySkipping } from './skipped-records.js';
import { suggestFix, suggestFixForSymptom, suggestPoisonFix } from './suggested-fix.js';
import type { ReportSubject } from './view.js';

/** One report entry: a failure, a warning about a difference, a suspected bug or a known bug. */
export interface FoundBug {
  /** The schedules that reproduce the bug, in plan order. */
  readonly reproductions: readonly ScheduleResult[];
  /** The schedule that demonstrates the bug most simply. */
  readonly representative: ScheduleResult;
  readonly fix: SuggestedFix | null;
  readonly severity: Exclude<Severity, 'passed' | 'inapplicable'>;
  /** The `known` entry in the service file that accepts this bug. */
  readonly known: KnownBug | null;
  /** Set if the bug is only a part of a group with similar symptoms, or joins several. */
  readonly isRegrouped?: true;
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

export const severityOrder: readonly FoundBug['severity'][] = ['failed', 'inconclusive', 'warning', 'known'];

/** `findEntry` returns a `known` entry that accepts a schedule whatever its group is. */
export function groupBySymptom(
  results: readonly ScheduleResult[],
  baselineSummary: BaselineSummary,
  subject: ReportSubject,
  findEntry: (result: ScheduleResult) => KnownBug | null,
): FoundBug[] {
  const symptoms = results.flatMap((result) => toSymptom(result, baselineSummary, subject) ?? []);
  const knownEntries = subject.service.known.filter(({ origin }) => !origin);
  const symptomsByKnownEntry = groupBy(symptoms, ({ result }) => findEntry(result) ?? matchAlone(knownEntries, result));
  const unmatchedSymptoms = symptomsByKnownEntry.get(null) ?? [];
  // Warnings and failures are grouped separately, because a `known` entry accepts only one or the other.
  const symptomsByCategory = groupBy(unmatchedSymptoms, ({ result, impact }) =>
    wouldFail(result) ? 'failed' : impact,
  );
  const groups = [...symptomsByCategory.values()].flatMap(groupSymptoms);
  const resultsOfGroup = (group: readonly Symptom[]) =>
    results.filter((candidate) => group.some(({ result }) => result === candidate));
  const toBug = (group: readonly Symptom[], known: KnownBug | null): FoundBug => {
    const reproductions = resultsOfGroup(group);
    const { result: representative, fix: symptomFix } = pickRepresentative(group);
    const finding = scheduleFinding(representative);
    const fix = finding ? suggestFix(representative, finding, baselineSummary, subject) : symptomFix;
    return { reproductions, representative, fix, severity: known ? 'known' : worstSeverity(reproductions), known };
  };
  const knownEntryByGroup = matchKnownBugs(knownEntries, groups.map(resultsOfGroup));
  const groupedBugs = groups.map((group, index) => toBug(group, knownEntryByGroup[index] ?? null));
  const directlyMatchedBugs = [...symptomsByKnownEntry].flatMap(([entry, group]) => (entry ? toBug(group, entry) : []));
  return mergeRelatedBugs([...groupedBugs, ...directlyMatchedBugs], results, baselineSummary);
}

/**
 * Moves the schedules of a bug into another one that explains them. This runs after `known` entries are matched, so
 * that an entry for either part still accepts exactly that part.
 */
function mergeRelatedBugs(
  bugs: readonly FoundBug[],
  results: readonly ScheduleResult[],
  baselineSummary: BaselineSummary,
): FoundBug[] {
  const mergedBugs: FoundBug[] = [];
  const rank = ({ known, severity }: FoundBug) => (known ? -1 : severityOrder.indexOf(severity));
  const knownBugsFirst = bugs.toSorted((one, other) => rank(one) - rank(other));
  for (const bug of knownBugsFirst) {
    const cause = mergedBugs.find((candidate) => explainsBug(candidate, bug, baselineSummary));
    const reproductions = results.filter(
      (result) => bug.reproductions.includes(result) || cause?.reproductions.includes(result),
    );
    if (cause) mergedBugs[mergedBugs.indexOf(cause)] = { ...cause, reproductions };
    else mergedBugs.push(bug);
  }
  return mergedBugs;
}

function explainsBug(
  cause: FoundBug,
  { known, severity, reproductions, fix }: FoundBug,
  baselineSummary: BaselineSummary,
): boolean {
  if (known) return known === cause.known;
  if (worstSeverity(cause.reproductions) !== 'failed') return false;
  if (severity === 'warning')
    return (
      cause.fix === 'skipped' && reproductions.every((result) => isExplainedBySkipping(result, cause.reproductions))
    );
  if (cause.known && matchScore(cause.known, reproductions) === 0) return false;
  const earlyOffsetTopics = (results: readonly ScheduleResult[]) =>
    results.flatMap((result) => {
      const finding = scheduleFinding(result);
      return (finding && findEarlyOffsetTopic(result, finding, baselineSummary)) ?? [];
    });
  if (
    fix === 'offset-first' &&
    countShared(earlyOffsetTopics(reproductions), earlyOffsetTopics(cause.reproductions)) > 0
  )
    return true;
  if (fix !== 'dual-write' || cause.fix !== 'dual-write') return false;
  return (
    isSameDualWrite(cause.reproductions, reproductions, baselineSummary) ||
    isSameDualWrite(reproductions, cause.reproductions, baselineSummary)
  );
}

export function worstSeverity(reproductions: readonly ScheduleResult[]): FoundBug['severity'] {
  const severities = reproductions.map(scheduleSeverity);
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
  if (scheduleSeverity(result) === 'passed') return null;
  const { kind } = result.outcome;
  if (!finding && kind !== 'poison' && kind !== 'policy') return null;
  return {
    result,
    impact: impactName(result),
    trigger: scheduleTrigger(result.schedule),
    fix: finding ? suggestFixForSymptom(result, finding, baselineSummary, subject) : suggestPoisonFix(result),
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
    const [targetGroup, ...otherMatches] = groups.filter((group) => group.some((other) => isSameBug(symptom, other)));
    if (!targetGroup) {
      groups.push([symptom]);
      continue;
    }
    // A symptom that matches several groups merges them.
    targetGroup.push(...otherMatches.flat(), symptom);
    groups = groups.filter((group) => !otherMatches.includes(group));
  }
  // A finding without a suggested fix joins the most similar group, and never merges two groups.
  for (const symptom of symptoms.filter(({ fix }) => fix === null)) {
    const similarities = groups.map((group) => Math.max(...group.map((other) => similarity(symptom, other))));
    const bestSimilarity = Math.max(0, ...similarities);
    if (bestSimilarity > 0) groups[similarities.indexOf(bestSimilarity)]?.push(symptom);
    else groups.push([symptom]);
  }
  return groups;
}

/**
 * Scores how similar two findings are; 0 if they cannot be the same bug. A finding caused by overlap alone is never
 * grouped with one caused by a fault.
 */
function similarity(one: Symptom, other: Symptom): number {
  if (one.impact !== other.impact || !differInSamePlaces(one, other)) return 0;
  const isOverlapOnly = one.trigger === 'overlap' && one.result.schedule.faults.every(isDelay);
  if (isOverlapOnly && other.trigger !== 'overlap' && other.trigger !== 'repeat') return 0;
  const sharedPlaces = countShared(one.places, other.places);
  const allPlaces = one.places.length + other.places.length - sharedPlaces;
  // The Jaccard index, smoothed so that it is never 0.
  const placeSimilarity = (sharedPlaces + 1) / (allPlaces + 1);
  const sameBugBonus = isSameBug(one, other) ? 1 : 0;
  const sameTriggerBonus = one.trigger === other.trigger ? 0.1 : 0;
  return placeSimilarity + sameBugBonus + sameTriggerBonus;
}

type Candidate = Pick<Symptom, 'result' | 'fix'>;

const complexityByTrigger: Partial<Record<Symptom['trigger'], number>> = { overlap: 1, stress: 2 };

/**
 * Picks the schedule to show. In order of priority, it prefers one that is confirmed, has no overlap, has the most
 * common suggested fix, and involves one input and one fault.
 */
export function pickRepresentative(group: readonly Candidate[]): Candidate {
  const unconfirmedCost = ({ result }: Candidate) => Number(result.outcome.kind === 'out-of-time');
  const triggerCost = ({ result }: Candidate) => complexityByTrigger[scheduleTrigger(result.schedule)] ?? 0;
  const countSameFix = ({ fix }: Candidate) => (fix === null ? 0 : group.filter((other) => other.fix === fix).length);
  const scheduleSize = ({ result: { schedule } }: Candidate) =>
    Number(isOverlapFeed(schedule.feed)) + Math.max(1, schedule.faults.length);
  const timelineLength = ({ result }: Candidate) =>
    result.timeline.filter(({ kind }) => kind !== 'broker' && kind !== 'service').length;
  const compare = (one: Candidate, other: Candidate) =>
    unconfirmedCost(one) - unconfirmedCost(other) ||
    triggerCost(one) - triggerCost(other) ||
    countSameFix(other) - countSameFix(one) ||
    scheduleSize(one) - scheduleSize(other) ||
    timelineLength(one) - timelineLength(other);
  return present(group.toSorted(compare)[0], 'finding');
}
