// The plain text that tells one student each verdict and its explanation.

import { type Language, toOneLine } from '../../common/model/text.ts';
import { wrapParagraph } from '../../common/text/layout.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { type Course, courseEntries } from '../../simulator/catalog/course.ts';
import type { GradebookAssignment } from './assignments.ts';
import type { StudentGrade } from './current-grades.ts';
import type { SummaryRow } from './grade-summary.ts';
import { splitPath } from './moodle-participant.ts';
import { describeGrade } from './status.ts';

const columns = 80;

const texts = {
  file: { en: 'File', ru: 'Файл' },
  homework: { en: 'Homework', ru: 'Домашнее задание' },
  notGraded: { en: 'not graded yet', ru: 'ещё не проверено' },
  noSolution: { en: 'no graded work', ru: 'нет проверенной работы' },
  otherFiles: { en: 'Your best file counts. Not counted', ru: 'Засчитан лучший файл. Не засчитаны' },
  review: { en: 'There is no score yet: ask your teacher.', ru: 'Балла пока нет: обратитесь к преподавателю.' },
  total: (score: number, total: number) => ({ en: `Total: ${score} of ${total}`, ru: `Итого: ${score} из ${total}` }),
};

/** It names only the student's own files, and no folder above them. */
export function renderFeedback(
  course: Course,
  assignments: readonly GradebookAssignment[],
  { name, grades, ungraded, isInDoubt }: SummaryRow,
  language: Language,
): string {
  const titles = new Map(courseEntries(course).map(({ id, title }) => [id, toOneLine(title[language])]));
  const sections = assignments.map(({ id, kind, cases }) => {
    const title = kind === 'check' ? texts.homework[language] : titles.get(id);
    const heading = title === undefined ? id : `${title} (${id})`;
    const grade = grades.find(({ assignment }) => assignment === id);
    if (grade)
      return [`${heading}: ${describeGrade(grade, cases.length, language)}`, ...explain(grade, kind, language)];
    const isPending = ungraded.some(({ challenge }) => challenge === id);
    return isPending ? [] : [`${heading}: ${texts.noSolution[language]}`];
  });
  const pending = ungraded.map(({ file }) => [`${fileName(file)}: ${texts.notGraded[language]}`]);
  const score = grades.reduce((sum, grade) => sum + (grade.score ?? 0), 0);
  const isFinal =
    !isInDoubt && ungraded.length === 0 && grades.length > 0 && grades.every((grade) => grade.score !== null);
  const total = texts.total(score, assignments.flatMap(({ cases }) => cases).length)[language];
  return [[toOneLine(course.title[language])], [name], ...sections, ...pending, isFinal ? [total] : []]
    .filter((paragraphs) => paragraphs.length > 0)
    .map(renderSection)
    .join('\n');
}

function explain(grade: StudentGrade, kind: GradebookAssignment['kind'], language: Language): string[] {
  const { file, explanation = [], otherFiles, score } = grade;
  const listsFiles = kind === 'challenge';
  return [
    ...(listsFiles ? [`${texts.file[language]}: ${fileName(file)}`] : []),
    ...explanation.flatMap((text) => text.split('\n')),
    ...(score === null ? [texts.review[language]] : []),
    ...(listsFiles && otherFiles.length > 0
      ? [`${texts.otherFiles[language]}: ${otherFiles.map(fileName).join(', ')}`]
      : []),
  ];
}

/** The first paragraph is the heading, and the others are indented. */
function renderSection(paragraphs: readonly string[]): string {
  const lines = paragraphs.flatMap((text, index) =>
    wrapParagraph(escapeControlChars(text), index === 0 ? 0 : 2, columns),
  );
  return `${lines.join('\n')}\n`;
}

function fileName(file: string): string {
  return splitPath(file).at(-1) ?? file;
}
