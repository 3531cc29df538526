// Decides which of the teacher's grades count, after a regrade and among a student's several files.

import { compareStrings } from '../../common/base/compare.ts';
import { assignmentKey, type GradebookAssignment } from './assignments.ts';
import { GRADE_RESULTS, type GradedFile, type GradeReport } from './grade-reports.ts';
import { splitPath } from './moodle-participant.ts';
import { findNamedChallenges } from './path-names.ts';

interface DatedGrade extends GradedFile {
  /** Present if the grade is not for the current version of the challenge. */
  readonly isOutdated?: true;
}

export interface Grade extends DatedGrade {
  /** The assignment's id. */
  readonly assignment: string;
}

export interface StudentGrade extends Grade {
  /** The student's other files for this assignment, which do not count. */
  readonly otherFiles: readonly string[];
}

/**
 * Returns the grades of each assignment. Its reports are pooled, so that it does not matter how the class was divided
 * among them.
 */
export function collectGrades(
  assignments: readonly GradebookAssignment[],
  reports: readonly GradeReport[],
  challengeIds: readonly string[],
): Grade[][] {
  const byAssignment = Map.groupBy(reports, ({ assignment }) => assignmentKey(assignment));
  const groups = assignments.map((assignment) => {
    const ownReports = byAssignment.get(assignmentKey(assignment)) ?? [];
    return selectGrades(ownReports, findCurrentVersion(ownReports)).map((grade) => ({
      assignment: assignment.id,
      ...grade,
    }));
  });
  return keepAttempts(groups, challengeIds).map((group) => group.map(voidIfOutdated));
}

/**
 * The current version is the one that was graded last, so that reverting a challenge restores its earlier grades.
 * Undefined if no report has a version.
 */
function findCurrentVersion(reports: readonly GradeReport[]): string | undefined {
  return reports.toSorted(compareNewestFirst)[0]?.stamp?.version;
}

/** Returns the latest grade of each file, for the current version if there is one. */
function selectGrades(reports: readonly GradeReport[], currentVersion: string | undefined): DatedGrade[] {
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

/**
 * A handwritten solution names no challenge. It is no attempt at one in which it cannot run, if it runs in another, or
 * if its path has another's id.
 */
function keepAttempts(groups: readonly Grade[][], challengeIds: readonly string[]): Grade[][] {
  const hasRun = ({ result, isInterrupted }: Grade) => result !== 'error' && !isInterrupted;
  const runnableFiles = new Set(groups.flat().flatMap((grade) => (hasRun(grade) ? grade.file : [])));
  const isAttempt = ({ file, result, assignment }: Grade, sharedFolders: ReadonlySet<string>) => {
    if (result !== 'error' || !challengeIds.includes(assignment)) return true;
    if (runnableFiles.has(file)) return false;
    // A folder that holds all the graded files says nothing about one of them.
    const ownSegments = splitPath(file).filter((part) => !sharedFolders.has(part));
    const named = findNamedChallenges(ownSegments, challengeIds);
    return named.length === 0 || named.includes(assignment);
  };
  return groups.map((group) => {
    const [first = new Set<string>(), ...rest] = group.map(({ file }) => new Set(splitPath(file).slice(0, -1)));
    const sharedFolders = rest.reduce((shared, folders) => shared.intersection(folders), first);
    return group.filter((grade) => isAttempt(grade, sharedFolders));
  });
}

/** A verdict for an older version says nothing about the current one. */
function voidIfOutdated({ explanation, ...grade }: Grade): Grade {
  if (grade.isOutdated) return { ...grade, result: 'undecided', score: null };
  return { ...grade, ...(explanation && { explanation }) };
}

/** The best of a student's files counts. An outdated grade never replaces another. */
export function bestGrades(grades: readonly Grade[]): StudentGrade[] {
  return [...Map.groupBy(grades, ({ assignment }) => assignment).values()].flatMap((own) => {
    const [best, ...others] = own.sort(compareGrades);
    if (!best) return [];
    const isRepeat = (other: Grade) => compareGrades(best, other) === 0;
    return { ...best, otherFiles: others.filter((other) => !isRepeat(other)).map(({ file }) => file) };
  });
}

function compareGrades(one: Grade, other: Grade): number {
  return (
    Number(one.isOutdated ?? false) - Number(other.isOutdated ?? false) ||
    (other.score ?? 0) - (one.score ?? 0) ||
    GRADE_RESULTS.indexOf(one.result) - GRADE_RESULTS.indexOf(other.result) ||
    compareStrings(one.file, other.file)
  );
}
