// The columns of the gradebook, which only the teacher's reports define.

import { compareStrings } from '../../common/base/compare.ts';
import { type Course, courseEntries } from '../../simulator/catalog/course.ts';
import type { Assignment, GradeReport } from './grade-reports.ts';

export interface GradebookAssignment extends Assignment {
  /** The challenge's id, or `check`, which is numbered if the reports ran different lessons. */
  readonly id: string;
}

export function assignmentKey({ kind, cases }: Assignment): string {
  return JSON.stringify([kind, ...cases]);
}

/**
 * Lists the challenges in course order, and then the runs of `check`. Runs of different lessons are separate
 * assignments, because a pass in one lesson must not replace a failure in the whole homework.
 */
export function listAssignments(course: Course, reports: readonly GradeReport[]): GradebookAssignment[] {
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
