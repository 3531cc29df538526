// Markup helpers shared by the sections of the table of contents.

import { LANGUAGES, type LocalText, toOneLine } from '../../../common/model/text.js';
import type { CatalogueEntry } from '../../../simulator/course/course.js';
import { escapeHtml } from './markup.js';

export function lessonAddress(id: string): string {
  return `${id}.html`;
}

/** Returns the attributes that `src/page/course` uses to look up a lesson's progress. */
export function lessonAttributes({ id, questions }: CatalogueEntry): string {
  return `data-id="${id}" data-questions="${questions.map(({ key }) => key).join(' ')}"`;
}

export function lessonLink({ id, title }: CatalogueEntry): string {
  return `<a data-lesson href="${lessonAddress(id)}">${inBoth(title)}</a>`;
}

export function inBoth(text: LocalText): string {
  if (text.en === text.ru) return escapeHtml(toOneLine(text.en));
  return LANGUAGES.map((lang) => `<span lang="${lang}">${escapeHtml(toOneLine(text[lang]))}</span>`).join('');
}
