// Says in words what became of a student's work.

import type { Language } from '../../common/model/text.ts';
import { courseWordings } from '../messages/course-wordings.ts';
import type { Grade } from './current-grades.ts';
import type { SummaryRow } from './grade-summary.ts';
import type { GradebookRow, ReportedGrade } from './gradebook.ts';

export function describeResult({ result, isOutdated }: Grade, language: Language): string {
  const { gradeResults, olderVersion } = courseWordings[language].results;
  return isOutdated ? olderVersion : gradeResults[result];
}

/** An assignment with several cases shows how many passed. */
export function describeGrade(grade: Grade, total: number, language: Language): string {
  const { result, score } = grade;
  const hasCount = total > 1 && score !== null && result !== 'error';
  const parts = hasCount ? [`${score}/${total}`] : [];
  if (!hasCount || result === 'undecided') parts.push(describeResult(grade, language));
  return parts.join(', ');
}

export function describeReported(grade: ReportedGrade, language: Language): string {
  return `${grade.assignment}: ${describeGrade(grade, grade.outOf, language)}`;
}

/** The ungraded solution that an assignment without a grade shows. */
export function findUngradedFile({ ungraded }: Pick<GradebookRow, 'ungraded'>, assignment: string): string | undefined {
  return ungraded.find(({ challenge }) => challenge === assignment)?.file;
}

/** Returns `graded` only if nothing is left to grade, to review or to explain. */
export function describeStatus({ grades, ungraded, isInDoubt, hasFiles }: SummaryRow, language: Language): string {
  const { summary, gradeResults } = courseWordings[language].results;
  const { statuses } = summary;
  const withIds = (status: string, ids: readonly string[]) =>
    ids.length > 0 ? `${status}: ${[...new Set(ids)].join(', ')}` : status;
  const problems: string[] = [];
  if (isInDoubt || grades.some(({ result, score }) => result === 'undecided' || score === null))
    problems.push(statuses.review);
  // Without any grade, it goes without saying which challenges have none.
  const ungradedIds = grades.length > 0 ? ungraded.flatMap(({ challenge }) => challenge ?? []) : [];
  if (ungraded.length > 0) problems.push(withIds(statuses['not-graded'], ungradedIds));
  const brokenIds = grades.flatMap(({ result, assignment }) => (result === 'error' ? assignment : []));
  if (brokenIds.length > 0) problems.push(withIds(gradeResults.error, brokenIds));
  if (problems.length > 0) return problems.join('; ');
  if (grades.length > 0) return statuses.graded;
  return hasFiles ? statuses['not-graded'] : statuses.nothing;
}
