// Decides which grades of one assignment still count after a regrade.

import { compareStrings } from '../../common/base/compare.ts';
import type { GradedFile, GradeReport } from './grade-reports.ts';
import { splitPath } from './moodle-participant.ts';

export interface DatedGrade extends GradedFile {
  /** Present if the grade is not for the current version of the challenge. */
  readonly isOutdated?: true;
}

/**
 * The current version is the one that was graded last, so that reverting a challenge restores its earlier grades.
 * Undefined if no report has a version.
 */
export function findCurrentVersion(reports: readonly GradeReport[]): string | undefined {
  return reports.toSorted(compareNewestFirst)[0]?.stamp?.version;
}

/** Returns the latest grade of each file, for the current version if there is one. */
export function selectGrades(reports: readonly GradeReport[], currentVersion: string | undefined): DatedGrade[] {
  // Reports without a version have no time either, so all of their grades remain.
  if (currentVersion === undefined) return reports.flatMap(({ grades }) => grades);
  const entries = reports.toSorted(compareNewestFirst).flatMap(({ stamp, grades, otherSolutions }) => {
    const isCurrent = stamp?.version === currentVersion;
    return [
      ...grades.map((grade) => ({ file: grade.file, grade, isCurrent })),
      ...otherSolutions.map(({ file }) => ({ file, grade: null, isCurrent })),
    ];
  });
  return [...Map.groupBy(entries, ({ file }) => splitPath(file).join('/')).values()].flatMap((ownEntries) => {
    const finished = ownEntries.filter(({ grade }) => !grade?.isInterrupted);
    const entry = finished.find(({ isCurrent }) => isCurrent) ?? finished[0] ?? ownEntries[0];
    if (!entry?.grade) return [];
    return entry.isCurrent ? entry.grade : { ...entry.grade, isOutdated: true };
  });
}

function compareNewestFirst(one: GradeReport, other: GradeReport): number {
  return (other.stamp?.time ?? 0) - (one.stamp?.time ?? 0) || compareStrings(other.file, one.file);
}
