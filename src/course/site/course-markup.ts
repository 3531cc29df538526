// Markup helpers shared by the sections of the table of contents.

import { escapeHtml } from '../../common/html/markup.ts';
import { LANGUAGES, type LocalText, toOneLine } from '../../common/model/text.ts';
import type { CatalogEntry } from '../../simulator/catalog/course.ts';

export function lessonUrl(id: string): string {
  return `${id}.html`;
}

/** Returns the attributes that `src/page/course` uses to look up a lesson's progress. */
export function lessonAttributes({ id }: CatalogEntry): string {
  return `data-id="${id}"`;
}

export function lessonLink({ id, title }: CatalogEntry): string {
  return `<a data-lesson href="${lessonUrl(id)}">${renderBilingual(title)}</a>`;
}

export function renderBilingual(text: LocalText): string {
  if (text.en === text.ru) return escapeHtml(toOneLine(text.en));
  return LANGUAGES.map((lang) => `<span lang="${lang}">${escapeHtml(toOneLine(text[lang]))}</span>`).join('');
}
