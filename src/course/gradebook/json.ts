import { toEscapedJson } from '../../common/text/escaped-json.ts';
import type { Course } from '../../simulator/catalog/course.ts';
import type { Grade } from './current-grades.ts';
import type { Gradebook, Owned } from './gradebook.ts';
import type { WrongAnswer } from './wrong-answers.ts';

/** The keys of a student that come from the student's own files. */
const selfReported = ['read', 'answered', 'right', 'outdated', 'lessons', 'wins', 'optionalWins', 'check'];

export function renderResultsJson(course: Course, gradebook: Gradebook, wrongAnswers: readonly WrongAnswer[]): string {
  const { assignments, unmatchedResults } = gradebook;
  const students = gradebook.students.map((student) => ({
    ...student,
    grades: student.grades.map((grade) => ({ ...grade, isSelfReported: false })),
    reportedGrades: student.reportedGrades.map((grade) => ({ ...grade, isSelfReported: true })),
  }));
  const unmatched = gradebook.grades.flatMap(toUnmatched);
  const document = { format: 'inbox-sim/class', version: 1, course: course.id, students, wrongAnswers };
  const optional = unmatchedResults.length > 0 && { unmatchedResults };
  return `${toEscapedJson({ ...document, assignments, unmatched, ...optional, selfReported }, 2)}\n`;
}

/** Returns the grade unless its student has a results file. */
function toUnmatched({ work, owner }: Owned<Grade>): object[] {
  const grade = { ...work, isSelfReported: false };
  if (owner.kind === 'nameless') return [{ ...grade, owner }];
  if (owner.kind === 'ambiguous') return [{ ...grade, owner: { kind: owner.kind, names: owner.names } }];
  return owner.student.results.length > 0 ? [] : [{ ...grade, owner: { kind: 'path', name: owner.student.name } }];
}
