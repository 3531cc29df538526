// Markup that several sections share.

import { type Content, html, type Markup } from '../../html/template.js';
import { styleOf, type Weight } from '../outcome.js';
import type { PageView } from './page-view.js';

/** The sign of an outcome. The caller must put a word beside it. `number` is the number of a bug. */
export function signMarkup(weight: Weight, view: PageView, number?: number): Markup {
  const { sign } = styleOf(weight, view);
  return html`<span class="report-sign" data-weight="${weight}" aria-hidden="true">${sign}${number}</span>`;
}

/** A link to the story of a schedule; empty if the file does not have that story. */
export function storyLink(id: string, view: PageView, form: 'button' | 'link'): Content {
  if (!view.results.stories.pictures.has(id)) return null;
  const { stepThrough, story, storyOf } = view.page;
  const target = html`href="#run=${encodeURIComponent(id)}" data-story="${id}"`;
  return form === 'button'
    ? html`<a class="report-button" ${target}>${stepThrough} <span aria-hidden="true">→</span></a>`
    : html`<a ${target} aria-label="${storyOf(id)}">${story}</a>`;
}

/** Lines of the text report. Those with an indent of four or more are data or code. */
export function linesMarkup(lines: readonly string[]): Markup[] {
  const blocks: { readonly isData: boolean; readonly rows: string[] }[] = [];
  for (const line of lines.filter((each) => each.trim() !== '')) {
    const isData = line.startsWith('    ');
    const last = blocks.at(-1);
    if (isData && last?.isData) last.rows.push(line.slice(4));
    else blocks.push({ isData, rows: [isData ? line.slice(4) : line.trim()] });
  }
  return blocks.map(({ isData, rows }) => (isData ? dataMarkup(rows) : html`<p>${rows}</p>`));
}

export function dataMarkup(lines: readonly string[]): Markup {
  return html`<div class="report-data">${lines.map((line) => html`<div>${line}</div>`)}</div>`;
}
