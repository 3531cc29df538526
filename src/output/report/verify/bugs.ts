// Groups schedules into bugs: by their symptoms, and then by the process and the operation where they start.

import { present } from '../../../common/base/assert.js';
import { groupBy } from '../../../verify/compare/groups.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import type { Severity } from '../../../verify/verdict/severity.js';
import { differingPlaces } from '../../../verify/verdict/symptoms.js';
import { reportedSeverity } from '../../../verify/verdict/verdict.js';
import { type BugOrigin, findBugOrigin } from './bug-origin.js';
import { findCause } from './cause.js';
import { matchByOrigin } from './known.js';
import {
  type FoundBug,
  groupBySymptom,
  pickRepresentative,
  severityOrder,
  worstSeverity,
  wouldFail,
} from './symptom-groups.js';
import type { ReportSubject } from './view.js';

export type { FoundBug };

type FindOrigin = (result: ScheduleResult) => BugOrigin | null;

/** Groups schedule results into bugs, failures first. */
export function groupIntoBugs(
  results: readonly ScheduleResult[],
  baselineSummary: BaselineSummary | null,
  subject: ReportSubject,
): FoundBug[] {
  if (!baselineSummary) return [];
  const { service } = subject;
  const findOrigin = (result: ScheduleResult) => findBugOrigin(result, baselineSummary, service);
  const findEntry = (result: ScheduleResult) => matchByOrigin(result, baselineSummary, service);
  const bugs = groupBySymptom(results, baselineSummary, subject, findEntry).flatMap((group) => {
    const parts = mayRegroup(group, findOrigin)
      ? splitByOperation(group.reproductions, findOrigin)
      : [group.reproductions];
    return parts.map((reproductions): FoundBug => {
      const failures = reproductions.filter(wouldFail);
      const candidates = (failures.length > 0 ? failures : reproductions).map((result) => ({
        result,
        fix: findCause(result, baselineSummary, subject, results),
      }));
      const { result: representative, fix } = pickRepresentative(candidates);
      const bug = { ...group, reproductions, representative, fix };
      return parts.length > 1 ? { ...bug, severity: worstSeverity(reproductions), isRegrouped: true } : bug;
    });
  });
  const joinedBugs = joinByCause(bugs, results, findOrigin);
  return severityOrder.flatMap((severity) => joinedBugs.filter((bug) => bug.severity === severity));
}

/** Only a `known` entry with `origin` can accept a regrouped bug, so each of its differences needs an origin. */
function mayRegroup({ known, reproductions }: FoundBug, findOrigin: FindOrigin): boolean {
  return !known && reproductions.every((result) => differingPlaces(result).length === 0 || findOrigin(result) !== null);
}

/** Joins the failures that have one cause in one operation, and start in the same place. */
function joinByCause(
  bugs: readonly FoundBug[],
  results: readonly ScheduleResult[],
  findOrigin: FindOrigin,
): FoundBug[] {
  const groups = groupBy(bugs, (bug) => {
    const origin =
      bug.severity === 'failed' && bug.fix !== null && mayRegroup(bug, findOrigin) && findOrigin(bug.representative);
    if (!origin) return bug;
    // Whether a message or a later commit is lost depends only on where the operation stops.
    const stopsHalfway = bug.fix === 'dual-write' || bug.fix === 'marker-first' || bug.fix === 'outbox-first';
    return JSON.stringify([origin.operation.key, stopsHalfway ? [] : [bug.fix, origin.places]]);
  });
  return [...groups.values()].flatMap((group) => {
    if (group.length === 1) return group;
    const reproductions = results.filter((result) => group.some((bug) => bug.reproductions.includes(result)));
    return { ...present(group[0], 'bug'), reproductions, isRegrouped: true };
  });
}

/**
 * Only a run with one input at a time shows reliably which operation wrote a table. So another run joins a part that
 * starts in the same table, and a warning never forms a part beside a failure.
 */
function splitByOperation(results: readonly ScheduleResult[], findOrigin: FindOrigin): ScheduleResult[][] {
  const hasFailure = results.some(wouldFail);
  const mayFormPart = (result: ScheduleResult) =>
    result.schedule.feed.way !== 'stress' && wouldFail(result) === hasFailure;
  const isReliable = (result: ScheduleResult) => mayFormPart(result) && result.schedule.feed.way === 'serial';
  const parts: BugOrigin[] = [];
  const partIndexes = new Map<ScheduleResult, number>();
  for (const result of results.toSorted((one, other) => Number(isReliable(other)) - Number(isReliable(one)))) {
    const origin = findOrigin(result);
    if (!origin) continue;
    let index = parts.findIndex(({ operation }) => operation.key === origin.operation.key);
    if (index < 0 && !isReliable(result))
      index = parts.findIndex(({ differences }) => differences.some(({ place }) => origin.places.includes(place.name)));
    if (index < 0 && mayFormPart(result)) index = parts.push(origin) - 1;
    partIndexes.set(result, Math.max(0, index));
  }
  if (parts.length < 2) return [[...results]];
  return parts.map((_, index) => results.filter((result) => (partIndexes.get(result) ?? 0) === index));
}

/** Returns the schedule's severity, or `known` if the service file accepts its bug. */
export function effectiveSeverity(bugs: readonly FoundBug[], result: ScheduleResult): Severity {
  const isKnown = bugs.some(({ known, reproductions }) => known && reproductions.includes(result));
  return reportedSeverity(result, isKnown);
}
