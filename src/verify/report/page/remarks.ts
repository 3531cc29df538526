// The sections that say what the verdict covers. They use the texts of the terminal report.

import { type Content, html, type Markup } from '../../../common/html/template.ts';
import { hasFired } from '../../verdict/severity.ts';
import { ignoredItemLines } from '../closing.ts';
import { coverageLines, exitLines } from '../coverage.ts';
import { findInputEffects, groupInputs } from '../input-summary.ts';
import { hintText } from '../opening.ts';
import { isolationNotes } from '../outside-calls.ts';
import { setupErrorDetails } from '../setup-error.ts';
import { findOpenWarnings } from '../verdict.ts';
import { formatBaselineWarning, lateWarnings, questionLines } from '../warnings.ts';
import type { PageView } from './page-view.ts';
import { linesMarkup, signMarkup } from './parts.ts';

export function setupErrorMarkup(view: PageView): Content[] {
  const { stoppedBy, outsideCalls } = view.results.verification;
  const lines = stoppedBy === null || stoppedBy === 'interrupt' ? [] : setupErrorDetails(stoppedBy, view, outsideCalls);
  return lines.length > 0 ? [html`<div class="report-remark">${linesMarkup(lines)}</div>`] : [];
}

export function inputsMarkup(view: PageView): Content[] {
  const { verification } = view.results;
  const metCount = verification.baselineSummary ? view.service.expect?.length : 0;
  return [
    ...groupInputs(findInputEffects(verification), view).map(({ text }) => html`<p>${text}</p>`),
    ...(metCount ? [html`<p>${signMarkup('passed', view)} ${view.words.expectations.allMet(metCount)}</p>`] : []),
  ];
}

export function questionsMarkup(view: PageView): Content[] {
  return questionLines(view.results.verification.results, view).map(([heading = '', ...details]) =>
    warningMarkup(heading.replace(/^! /, ''), details, view),
  );
}

export function warningsMarkup(view: PageView): Content[] {
  const { verification } = view.results;
  const { baselineSummary } = verification;
  const warnings = [
    ...findOpenWarnings(verification).map((warning) => formatBaselineWarning(warning, view)),
    // Without a baseline, no `ignore` or `compare` entry had a chance to match.
    ...lateWarnings(baselineSummary ? verification : { ...verification, unusedEntries: [] }, view),
  ];
  return [
    ...warnings.map(({ sentence, details }) => warningMarkup(sentence, details, view)),
    ...(baselineSummary?.hints ?? []).map((hint) => html`<p><b>${view.words.note}</b> ${hintText(hint, view)}</p>`),
    ...isolationNotes(view).map((note) => html`<p><b>${view.words.note}</b> ${note}</p>`),
  ];
}

export function coverageMarkup(view: PageView): Content[] {
  const { verification } = view.results;
  if (!verification.results.some(hasFired)) return [];
  return linesMarkup([
    ...coverageLines(verification, view, { showsLimits: true }),
    ...exitLines(verification.results, view),
  ]);
}

/**
 * Renders the ignored and normalized items. Indented text report lines become entries, and the others become headings.
 */
export function ignoredItemsMarkup(view: PageView): Content[] {
  return ignoredItemLines(view.results.verification.ignoredItems, view).map((line) =>
    line.startsWith(' ') ? html`<p class="report-entry">${line.trim()}</p>` : html`<h3>${line}</h3>`,
  );
}

function warningMarkup(sentence: string, details: readonly string[], view: PageView): Markup {
  return html`<div class="report-remark"><h3>${signMarkup('warning', view)} ${sentence}</h3>${linesMarkup(details)}</div>`;
}
