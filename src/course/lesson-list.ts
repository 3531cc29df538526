import type { Language } from '../model/text.js';
import { paragraph } from '../text/layout.js';
import { type ColourLevel, paintFor } from '../text/paint.js';
import type { Course } from './course.js';

/** The lessons in course order, as JSON. */
export function renderCatalogueJson({ chapters }: Course, language: Language): string {
  const list = chapters.flatMap((chapter) =>
    chapter.lessons.map(({ id, title, teaches, variants }) => ({
      id,
      title: title[language],
      teaches: teaches[language],
      theme: chapter.id,
      variants,
    })),
  );
  return `${JSON.stringify(list, null, 2)}\n`;
}

/** The output of `list`: the lessons by theme, and what each one teaches. */
export function renderCatalogue(
  { chapters }: Course,
  language: Language,
  { columns, color }: { readonly columns: number; readonly color: ColourLevel },
): string {
  const { heading } = paintFor(color);
  const lines = chapters.flatMap((chapter, number) => [
    ...(number > 0 ? [''] : []),
    ...paragraph(`${number + 1}. ${chapter.title[language]}`, 0, columns).map(heading),
    ...chapter.lessons.flatMap(({ id, title, teaches }) => [
      '',
      ...paragraph(`${id} · ${title[language]}`, 3, columns),
      ...paragraph(teaches[language], 5, columns),
    ]),
  ]);
  return `${lines.join('\n')}\n`;
}
