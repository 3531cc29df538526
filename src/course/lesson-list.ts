import type { Language, LocalText } from '../model/text.js';
import { paragraph } from '../text/layout.js';
import { type ColourLevel, paintFor } from '../text/paint.js';
import { chaptersOf } from './lesson-order.js';

/** A lesson in the index that the build writes, so that `list` need not parse YAML. */
export interface CatalogueEntry {
  readonly id: string;
  readonly title: LocalText;
  readonly teaches: LocalText;
  /** Every value of `--variant` for this lesson. The variants that it runs by default come first. */
  readonly variants: readonly string[];
}

/** The lessons in course order, as JSON. */
export function renderCatalogueJson(entries: readonly CatalogueEntry[], language: Language): string {
  const list = chaptersOf(entries).flatMap((chapter) =>
    chapter.entries.map(({ id, title, teaches, variants }) => ({
      id,
      title: title[language],
      teaches: teaches[language],
      theme: chapter.theme.id,
      variants,
    })),
  );
  return `${JSON.stringify(list, null, 2)}\n`;
}

/** The output of `list`: the lessons by theme, and what each one teaches. */
export function renderCatalogue(
  entries: readonly CatalogueEntry[],
  language: Language,
  { columns, color }: { readonly columns: number; readonly color: ColourLevel },
): string {
  const { heading } = paintFor(color);
  const lines = chaptersOf(entries).flatMap((chapter, number) => [
    ...(number > 0 ? [''] : []),
    ...paragraph(`${number + 1}. ${chapter.theme.title[language]}`, 0, columns).map(heading),
    ...chapter.entries.flatMap(({ id, title, teaches }) => [
      '',
      ...paragraph(`${id} · ${title[language]}`, 3, columns),
      ...paragraph(teaches[language], 5, columns),
    ]),
  ]);
  return `${lines.join('\n')}\n`;
}
