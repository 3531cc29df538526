// The sections that say what the verdict covers. They use the texts of the terminal report.

import { type Content, html, type Markup } from '../../html/template.js';
import { setAsideLines, triedLines } from '../closing.js';
import { obstacleDetails } from '../obstacle.js';
import { hintText } from '../opening.js';
import { hasFired } from '../verdict.js';
import { cleanWarning, lateWarnings, questionLines } from '../warnings.js';
import type { PageView } from './page-view.js';
import { linesMarkup, signMarkup } from './parts.js';

export function obstacleMarkup(view: PageView): Content[] {
  const { stoppedBy } = view.results.ending;
  const lines = stoppedBy === null || stoppedBy === 'interrupt' ? [] : obstacleDetails(stoppedBy, view);
  return lines.length > 0 ? [html`<div class="report-remark">${linesMarkup(lines)}</div>`] : [];
}

export function questionsMarkup(view: PageView): Content[] {
  return questionLines(view.results.ending.played, view).map(([heading = '', ...details]) =>
    warningMarkup(heading.replace(/^! /, ''), details, view),
  );
}

export function warningsMarkup(view: PageView): Content[] {
  const { ending } = view.results;
  const { clean } = ending;
  const warnings = [
    ...(clean?.warnings ?? []).map((each) => cleanWarning(each, view)),
    // Without a baseline, no entry had a chance to match.
    ...lateWarnings(clean ? ending : { ...ending, unusedEntries: [] }, view),
  ];
  return [
    ...warnings.map(({ sentence, details }) => warningMarkup(sentence, details, view)),
    ...(clean?.hints ?? []).map((hint) => html`<p><b>${view.words.note}</b> ${hintText(hint, view)}</p>`),
  ];
}

export function triedMarkup(view: PageView): Content[] {
  const { ending } = view.results;
  return ending.played.some(hasFired) ? linesMarkup(triedLines(ending, view)) : [];
}

/** The text report indents the entries under each heading. */
export function comparedMarkup(view: PageView): Content[] {
  return setAsideLines(view.results.ending.setAside, view).map((line) =>
    line.startsWith(' ') ? html`<p class="report-entry">${line.trim()}</p>` : html`<h3>${line}</h3>`,
  );
}

function warningMarkup(sentence: string, details: readonly string[], view: PageView): Markup {
  return html`<div class="report-remark"><h3>${signMarkup('warning', view)} ${sentence}</h3>${linesMarkup(details)}</div>`;
}
