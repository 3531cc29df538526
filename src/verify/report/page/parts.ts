// Markup that several sections share.

import { type Content, html, type Markup } from '../../../common/html/template.ts';
import type { Severity } from '../../verdict/severity.ts';
import { severityStyle } from '../outcome.ts';
import type { PageView } from './page-view.ts';

/** Renders the icon for an outcome, optionally with a bug number. The caller must add a text label. */
export function signMarkup(severity: Severity, view: PageView, number?: number): Markup {
  const { sign } = severityStyle(severity, view);
  return html`<span class="report-sign" data-weight="${severity}" aria-hidden="true">${sign}${number}</span>`;
}

/** Renders a link to a schedule's timeline, or nothing if that timeline is not embedded in the file. */
export function timelineLink(id: string, view: PageView, form: 'button' | 'link'): Content {
  if (!view.results.timelines.pictures.has(id)) return null;
  const { stepThrough, timeline, timelineTitle } = view.page;
  const target = html`href="#run=${encodeURIComponent(id)}" data-story="${id}"`;
  return form === 'button'
    ? html`<a class="report-button" ${target}>${stepThrough} <span aria-hidden="true">→</span></a>`
    : html`<a ${target} aria-label="${timelineTitle(id)}">${timeline}</a>`;
}

const dataIndent = '    ';

/** Converts text report lines to HTML. Lines indented by four or more spaces are data or code. */
export function linesMarkup(lines: readonly string[]): Markup[] {
  const blocks: { readonly isData: boolean; readonly rows: string[] }[] = [];
  for (const line of lines.filter((text) => text.trim() !== '')) {
    const isData = line.startsWith(dataIndent);
    const last = blocks.at(-1);
    if (isData && last?.isData) last.rows.push(line.slice(dataIndent.length));
    else blocks.push({ isData, rows: [isData ? line.slice(dataIndent.length) : line.trim()] });
  }
  return blocks.map(({ isData, rows }) => (isData ? dataMarkup(rows) : html`<p>${rows}</p>`));
}

export function dataMarkup(lines: readonly string[]): Markup {
  return html`<div class="report-data">${lines.map((line) => html`<div>${line}</div>`)}</div>`;
}
