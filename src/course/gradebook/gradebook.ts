// Joins what students report about themselves with the teacher's own grades.

import { compareStrings } from '../../common/base/compare.ts';
import { type Course, courseChallenges, courseEntries, isChallenge } from '../../simulator/catalog/course.ts';
import { assignmentKey, type GradebookAssignment, listAssignments } from './assignments.ts';
import type { ClassFiles, SubmittedSolution } from './class-files.ts';
import { nameKey, type StudentResult, scoreStudent } from './class-results.ts';
import { bestGrades, collectGrades, type Grade, type StudentGrade } from './current-grades.ts';
import { type FileOwner, FileOwners, type Student } from './file-owners.ts';
import { findOwnSegments } from './folder-layout.ts';
import type { GradeReport } from './grade-reports.ts';
import { PathNames } from './path-names.ts';
import { StudentFolders } from './student-folders.ts';
import { findTrustedReports } from './trusted-reports.ts';
import { findUngraded } from './ungraded.ts';

export interface ReportedGrade extends Grade {
  /** The number of cases that the student's report has. */
  readonly outOf: number;
}

export interface GradebookRow extends StudentResult {
  /** The teacher's grades. */
  readonly grades: readonly StudentGrade[];
  /** What the reports in the student's folder claim. They never count. */
  readonly reportedGrades: readonly ReportedGrade[];
  /** The solutions that none of the teacher's reports has, unless the student won that challenge. */
  readonly ungraded: readonly SubmittedSolution[];
}

export interface Owned<Work> {
  readonly work: Work;
  readonly owner: FileOwner;
}

export interface Gradebook {
  /** In alphabetical order. A student without a results file has no `files`. */
  readonly students: readonly GradebookRow[];
  readonly assignments: readonly GradebookAssignment[];
  /** What identifies the student of each row, in the same order. */
  readonly identities: readonly Student[];
  /** All of the teacher's grades, including those that do not count. */
  readonly grades: readonly Owned<Grade>[];
  readonly ungraded: readonly Owned<SubmittedSolution>[];
  readonly trustedReports: readonly GradeReport[];
  /** The paths of the reports that students handed in. */
  readonly submittedReports: readonly string[];
  /** The paths of the students' remaining files, such as their source code. */
  readonly otherWork: readonly string[];
  readonly unmatchedResults: FileOwners['unmatchedResults'];
}

/** `rosterNames` help to find the students' names in paths. */
export function buildGradebook(course: Course, files: ClassFiles, rosterNames: readonly string[] = []): Gradebook {
  const courseIds = courseEntries(course).flatMap((entry) => (isChallenge(entry) ? entry.id : []));
  const trusted = findTrustedReports(files, new PathNames([course.id, ...courseIds], rosterNames));
  const assignments = listAssignments(course, trusted);
  const challengeIds = [
    ...new Set([...courseIds, ...assignments.flatMap(({ kind, id }) => (kind === 'challenge' ? id : []))]),
  ];
  const names = new PathNames([course.id, ...challengeIds], rosterNames);
  const folders = new StudentFolders(files, trusted, names);
  const groups = collectGrades(assignments, trusted, challengeIds);
  const owners = new FileOwners(files, groups.flat(), folders, names);
  const grades = assignments.flatMap(({ kind }, index) => {
    const group = groups[index] ?? [];
    // A solution that is in no student's folder is known by its file name.
    const ownSegments = kind === 'check' ? findOwnSegments([group.map(({ file }) => file)], names) : null;
    return group.map((work) => {
      const ownSegment = ownSegments ? ownSegments.get(work.file) : names.split(work.file).at(-1);
      return { work, owner: owners.identify(work, ownSegment, kind === 'check') };
    });
  });
  const ungraded = findUngraded(files, trusted, groups.flat(), challengeIds).map((work) => ({
    work,
    owner: owners.identify({ file: work.file, assignment: null }, names.split(work.file).at(-1)),
  }));
  const trustedSet = new Set(trusted);
  const submitted = files.reports.filter((report) => !trustedSet.has(report));
  const reported = submitted.flatMap((report) => {
    const owner = owners.find({ file: report.file, assignment: null });
    return owner ? listReportedGrades(report, assignments).map((work) => ({ work, owner })) : [];
  });
  const identities = owners.students.sort((one, other) => compareStrings(nameKey(one.name), nameKey(other.name)));
  return {
    students: buildRows(course, identities, { grades, ungraded, reported }),
    assignments,
    identities,
    grades,
    ungraded,
    trustedReports: trusted,
    submittedReports: [...new Set(submitted.map(({ file }) => file))],
    otherWork: files.otherPaths.filter((path) => folders.find(path)),
    unmatchedResults: owners.unmatchedResults,
  };
}

/** A student's own report is about that student, whatever paths it lists. */
function listReportedGrades(report: GradeReport, assignments: readonly GradebookAssignment[]): ReportedGrade[] {
  const { kind, cases } = report.assignment;
  const known = assignments.find((assignment) => assignmentKey(assignment) === assignmentKey(report.assignment));
  const assignment = known?.id ?? (kind === 'check' ? kind : cases.join());
  const claims = report.grades.map(({ result, score }) => ({ assignment, file: report.file, result, score }));
  return bestGrades(claims).map(({ otherFiles: _, ...grade }) => ({ ...grade, outOf: cases.length }));
}

function buildRows(
  course: Course,
  identities: readonly Student[],
  works: Pick<Gradebook, 'grades' | 'ungraded'> & { readonly reported: readonly Owned<ReportedGrade>[] },
): GradebookRow[] {
  const challenges = courseChallenges(course).map(({ id }) => id);
  const listGrades = indexByStudent(works.grades);
  const listReported = indexByStudent(works.reported);
  const listUngraded = indexByStudent(works.ungraded);
  return identities.map((student) => ({
    ...scoreStudent(course, student.name, student.results, challenges),
    ...summarizeWork(listGrades(student), listUngraded(student)),
    reportedGrades: listReported(student),
  }));
}

/** Picks the grades that count, and the ungraded solutions that could improve them. */
export function summarizeWork(
  allGrades: readonly Grade[],
  solutions: readonly SubmittedSolution[],
): Pick<GradebookRow, 'grades' | 'ungraded'> {
  const grades = bestGrades(allGrades);
  const isWon = (id: string | null) => grades.some(({ assignment, result }) => assignment === id && result === 'won');
  return { grades, ungraded: solutions.filter(({ challenge }) => !isWon(challenge)) };
}

function indexByStudent<Work>(works: readonly Owned<Work>[]): (student: Student) => Work[] {
  const byStudent = Map.groupBy(works, ({ owner }) => (owner.kind === 'student' ? owner.student : null));
  return (student) => byStudent.get(student)?.map(({ work }) => work) ?? [];
}
