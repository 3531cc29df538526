// Joins what students report about themselves with the teacher's own grades.

import { compareStrings } from '../../common/base/compare.ts';
import {
  type Course,
  courseChallenges,
  courseEntries,
  courseLessons,
  isChallenge,
} from '../../simulator/catalog/course.ts';
import { nameKey, type StudentResult, type Submission, scoreClass, scoreCourse } from './class-results.ts';
import { type DatedGrade, findCurrentVersion, selectGrades } from './current-grades.ts';
import { type FileOwner, FileOwners, wordsKey } from './file-owners.ts';
import { type Assignment, GRADE_RESULTS, type GradeReport } from './grade-reports.ts';
import { splitPath } from './moodle-participant.ts';
import { Namesakes, replaceSharedNames } from './namesakes.ts';

interface GradebookAssignment extends Assignment {
  /** The challenge's id, or `check`, which is numbered if the reports ran different lessons. */
  readonly id: string;
}

interface Grade extends DatedGrade {
  /** The assignment's id. */
  readonly assignment: string;
  /** Whether the report was among a student's own files. */
  readonly isSelfReported: boolean;
}

export interface OwnedGrade extends Grade {
  readonly owner: FileOwner;
  /** Whether Moodle's folders show several students with the owner's name. */
  readonly hasNamesake?: boolean;
}

export interface StudentGrade extends Grade {
  /** The student's other files for this assignment, which do not count. */
  readonly otherFiles: readonly string[];
}

interface GradebookRow extends StudentResult {
  readonly grades: readonly StudentGrade[];
}

/** A graded file that matches no results file. It has a row only if its path has a name. */
interface UnmatchedFile extends Grade {
  readonly owner: Exclude<FileOwner, { kind: 'student' }>;
}

export interface Gradebook {
  /** In alphabetical order. A student without a results file has no `files`. */
  readonly students: readonly GradebookRow[];
  readonly assignments: readonly GradebookAssignment[];
  readonly unmatched: readonly UnmatchedFile[];
}

/** A gradebook with the files from which it was built. */
export interface MatchedGradebook extends Gradebook {
  /** The results files that may belong to any of several namesakes, and the names of their rows. */
  readonly unmatchedResults: readonly { readonly file: string; readonly names: readonly string[] }[];
  /** The other results files, each with the name of its row. */
  readonly submissions: readonly Submission[];
  /** All grades, in groups that share a folder layout. */
  readonly gradeGroups: readonly (readonly OwnedGrade[])[];
  /** The ids that saved files have in their names. */
  readonly fileNameIds: readonly string[];
  /** The challenges without a report whose ids are in the names of files that cannot run. */
  readonly ungradedChallenges: readonly string[];
}

export function buildGradebook(
  course: Course,
  resultsFiles: readonly Submission[],
  reports: readonly GradeReport[],
): MatchedGradebook {
  const challenges = courseChallenges(course).map(({ id }) => id);
  const assignments = listAssignments(course, reports);
  const assignmentIds = assignments.map(({ id }) => id);
  const challengeIds = [
    ...courseEntries(course).flatMap((entry) => (isChallenge(entry) ? entry.id : [])),
    ...assignments.flatMap(({ kind, id }) => (kind === 'challenge' ? id : [])),
  ];
  const fileNameIds = [course.id, ...challengeIds, ...assignmentIds];
  const namedFiles = replaceSharedNames(
    resultsFiles,
    reports.flatMap(({ grades }) => grades.map(({ file }) => file)),
  );
  const owners = new FileOwners(scoreClass(course, namedFiles, challenges), fileNameIds);
  const allGroups = assignments.flatMap((assignment) => {
    const ownReports = reports.filter((report) => assignmentKey(report.assignment) === assignmentKey(assignment));
    return collectGrades(assignment.id, ownReports, owners);
  });
  const { attempts, intendedChallenges } = keepAttempts(identifyOwners(allGroups, owners), challengeIds);
  const separated = separateNamesakes(
    namedFiles,
    attempts.map((group) => group.map(voidIfOutdated)),
    challengeIds,
  );
  const students = scoreClass(course, separated.submissions, challenges);
  const graded = separated.gradeGroups.flat().map(({ hasNamesake: _, ...grade }) => grade);
  const unmatched = graded.flatMap(({ owner, ...grade }) => (owner.kind === 'student' ? [] : { ...grade, owner }));

  const countedLessons = courseLessons(course).filter((_, index) => students[0]?.lessons[index]?.isCounted);
  const noResults = { files: [], conflicts: 0, ...scoreCourse(course, { done: [] }, challenges, countedLessons) };
  const rows = new Map(students.map((student) => [rowKey({ kind: 'student', name: student.name }), student]));
  const gradesByRow = new Map<string, Grade[]>();
  for (const { owner, ...grade } of graded) {
    if (!('name' in owner)) continue;
    const key = rowKey(owner);
    if (!rows.has(key)) rows.set(key, { name: owner.name, ...noResults });
    gradesByRow.set(key, [...(gradesByRow.get(key) ?? []), grade]);
  }
  return {
    students: [...rows]
      .map(([key, student]) => ({ ...student, grades: bestGrades(gradesByRow.get(key) ?? []) }))
      .sort((one, other) => compareStrings(nameKey(one.name), nameKey(other.name))),
    assignments,
    unmatched,
    ...separated,
    fileNameIds,
    ungradedChallenges: intendedChallenges.filter((id) => !assignmentIds.includes(id)),
  };
}

/**
 * A handwritten solution names no challenge. It is no attempt at one in which it cannot run, if it runs in another, or
 * if its path has another's id.
 */
function keepAttempts(groups: readonly OwnedGrade[][], challengeIds: readonly string[]) {
  const hasRun = ({ result, isInterrupted }: Grade) => result !== 'error' && !isInterrupted;
  const runnableFiles = new Set(groups.flat().flatMap((grade) => (hasRun(grade) ? grade.file : [])));
  const intendedChallenges: string[] = [];
  const isAttempt = ({ file, result, assignment }: Grade, group: readonly Grade[]) => {
    if (result !== 'error' || !challengeIds.includes(assignment)) return true;
    if (runnableFiles.has(file)) return false;
    // A folder that holds all the graded files says nothing about one of them.
    const ownSegments = splitPath(file).filter((part) =>
      group.some((other) => !splitPath(other.file).slice(0, -1).includes(part)),
    );
    const named = findNamedChallenges(ownSegments, challengeIds);
    intendedChallenges.push(...named);
    return named.length === 0 || named.includes(assignment);
  };
  return { attempts: groups.map((group) => group.filter((grade) => isAttempt(grade, group))), intendedChallenges };
}

/** Returns the ids in the innermost segment that has any, except those that are part of a longer one. */
function findNamedChallenges(segments: readonly string[], ids: readonly string[]): string[] {
  const toWords = (text: string) => `-${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}-`;
  const bySegment = segments.map((part) => ids.filter((id) => toWords(part).includes(toWords(id))));
  const named = bySegment.findLast((found) => found.length > 0) ?? [];
  return named.filter((id) => !named.some((other) => other !== id && other.includes(id)));
}

function separateNamesakes(
  resultsFiles: readonly Submission[],
  groups: readonly OwnedGrade[][],
  challengeIds: readonly string[],
): Pick<MatchedGradebook, 'submissions' | 'unmatchedResults' | 'gradeGroups'> {
  const namesakes = new Namesakes(resultsFiles, groups.flat());
  const submissions: Submission[] = [];
  const unmatchedResults = [];
  for (const { file, results } of resultsFiles) {
    const owner = namesakes.identify({ file, assignment: null }, { kind: 'student', name: results.name });
    if ('name' in owner) submissions.push({ file, results: { ...results, name: owner.name } });
    else if ('names' in owner) unmatchedResults.push({ file, names: owner.names });
  }
  const reportingNames = new Set(submissions.map(({ results }) => results.name));
  const reassign = (grade: OwnedGrade): OwnedGrade => {
    const isCheckReport = !challengeIds.includes(grade.assignment) && !grade.isSelfReported;
    const owner = namesakes.identify(grade, grade.owner, isCheckReport);
    if (owner === grade.owner) return grade;
    const hasResults = 'name' in owner && reportingNames.has(owner.name);
    return { ...grade, owner: hasResults ? { kind: 'student', name: owner.name } : owner, hasNamesake: true };
  };
  return { submissions, unmatchedResults, gradeGroups: groups.map((group) => group.map(reassign)) };
}

function rowKey({ kind, name }: Extract<FileOwner, { name: string }>): string {
  return `${kind} ${kind === 'student' ? nameKey(name) : wordsKey(name)}`;
}

function assignmentKey({ kind, cases }: Assignment): string {
  return JSON.stringify([kind, ...cases]);
}

/**
 * Lists the challenges in course order, and then the runs of `check`. Runs of different lessons are separate
 * assignments, because a pass in one lesson must not replace a failure in the whole homework.
 */
function listAssignments(course: Course, reports: readonly GradeReport[]): GradebookAssignment[] {
  const byKey = new Map(reports.map(({ assignment }) => [assignmentKey(assignment), assignment]));
  const assignments = [...byKey]
    .sort(([one], [other]) => compareStrings(one, other))
    .map(([, assignment]) => assignment);
  const courseIds = courseEntries(course).map(({ id }) => id);
  const position = (id: string) => (courseIds.includes(id) ? courseIds.indexOf(id) : courseIds.length);
  const challenges = assignments
    .filter(({ kind }) => kind === 'challenge')
    .map((assignment) => ({ id: assignment.cases.join(), ...assignment }))
    .sort((one, other) => position(one.id) - position(other.id));
  const checks = assignments
    .filter(({ kind }) => kind === 'check')
    .sort((one, other) => other.cases.length - one.cases.length);
  const isNumbered = checks.length > 1 || challenges.some(({ id }) => id === 'check');
  return [
    ...challenges,
    ...checks.map((check, index) => ({ id: isNumbered ? `check ${index + 1}` : 'check', ...check })),
  ];
}

/**
 * Returns the teacher's grades, and then the self-reported ones. The reports are pooled, so that it does not matter how
 * the class was divided among them.
 */
function collectGrades(assignment: string, reports: readonly GradeReport[], owners: FileOwners): Grade[][] {
  const submitted = reports.filter(({ file }) => owners.isSubmitted(file));
  const trusted = reports.filter((report) => !submitted.includes(report));
  const version = findCurrentVersion(trusted);
  return [
    selectGrades(trusted, version).map((grade) => ({ assignment, ...grade, isSelfReported: false })),
    // A student's own report counts for that student, whatever paths it lists.
    submitted.flatMap((report) =>
      selectGrades([report], version).map((grade) => ({
        assignment,
        ...grade,
        file: report.file,
        isSelfReported: true,
      })),
    ),
  ];
}

function identifyOwners(groups: readonly Grade[][], owners: FileOwners): OwnedGrade[][] {
  const fileOwners = owners.identifyAll(groups.map((grades) => grades.map(({ file }) => file)));
  return groups.map((grades, groupIndex) =>
    grades.map((grade, index) => ({ ...grade, owner: fileOwners[groupIndex]?.[index] ?? { kind: 'nameless' } })),
  );
}

/** A verdict for an older version says nothing about the current one. */
function voidIfOutdated(grade: OwnedGrade): OwnedGrade {
  return grade.isOutdated ? { ...grade, result: 'undecided', score: null } : grade;
}

/** The best of a student's files counts. A self-reported or an outdated grade never replaces another. */
export function bestGrades(grades: readonly Grade[]): StudentGrade[] {
  const assignments = new Set(grades.map(({ assignment }) => assignment));
  return [...assignments].flatMap((id) => {
    const [best, ...others] = grades.filter(({ assignment }) => assignment === id).sort(compareGrades);
    if (!best) return [];
    const isRepeat = (other: Grade) => compareGrades(best, other) === 0;
    return { ...best, otherFiles: others.filter((other) => !isRepeat(other)).map(({ file }) => file) };
  });
}

function compareGrades(one: Grade, other: Grade): number {
  return (
    Number(one.isSelfReported) - Number(other.isSelfReported) ||
    Number(one.isOutdated ?? false) - Number(other.isOutdated ?? false) ||
    (other.score ?? 0) - (one.score ?? 0) ||
    GRADE_RESULTS.indexOf(one.result) - GRADE_RESULTS.indexOf(other.result) ||
    compareStrings(one.file, other.file)
  );
}
