import type { Language } from '../../common/model/text.ts';
import { type Cell, mayBeFormula, renderCsv, type Separator } from '../../common/text/csv.ts';
import { courseWordings } from '../messages/course-wordings.ts';
import type { GradeSummary } from './grade-summary.ts';
import { describeStatus } from './status.ts';

/** Moodle reads this as "no grade", for both a new and an existing grade item. */
const noGrade: Cell = { verbatim: '-' };

export function renderSummaryCsv(
  { assignments, idHeadings, rows }: GradeSummary,
  language: Language,
  separator: Separator,
): string {
  const { columns, outOf, summary } = courseWordings[language].results;
  const heading = [
    columns.name,
    ...idHeadings,
    ...assignments.map(({ id, cases }) => outOf(id, cases.length)),
    outOf(summary.total, assignments.flatMap(({ cases }) => cases).length),
    summary.status,
  ];
  const cells = rows.map((row) => {
    const { name, ids, grades } = row;
    const scores = grades.flatMap(({ score }) => score ?? []);
    return [
      name,
      ...ids.map((id) => (mayBeFormula(id) ? id : { verbatim: id })),
      ...assignments.map(({ id }) => grades.find(({ assignment }) => assignment === id)?.score ?? noGrade),
      scores.length > 0 ? scores.reduce((sum, score) => sum + score) : noGrade,
      describeStatus(row, language),
    ];
  });
  return renderCsv([heading, ...cells], separator);
}
