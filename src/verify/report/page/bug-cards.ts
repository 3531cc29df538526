// Renders the bugs in the HTML report.

import { type Content, html, type Markup } from '../../../common/html/template.ts';
import type { BaselineSummary } from '../../model/result.ts';
import { effectiveSeverity, type FoundBug } from '../../verdict/bugs.ts';
import { type BugFact, buildBugEntry, listSchedules, settingHints } from '../bug-entry.ts';
import { outcomeSentence } from '../outcome.ts';
import type { PageView } from './page-view.ts';
import { dataMarkup, signMarkup, timelineLink } from './parts.ts';

const maxListedIds = 8;

/** Returns the bug's 1-based number. Failures are listed first, so their numbers match the text report. */
export const bugNumber = (bug: FoundBug, { results }: PageView): number => results.bugs.indexOf(bug) + 1;

export function bugHeading(bug: FoundBug, baselineSummary: BaselineSummary, view: PageView): string {
  const { name } = buildBugEntry(bug, baselineSummary, view);
  const words = view.words.bug;
  const failureCount = view.results.bugs.filter(({ severity }) => severity === 'failed').length;
  return {
    failed: words.numbered(bugNumber(bug, view), failureCount, name),
    inconclusive: words.suspected(name),
    known: words.known(name),
    warning: `${view.page.map.severities.warning}: ${name}`,
  }[bug.severity];
}

export function bugCards(baselineSummary: BaselineSummary, view: PageView): Content[] {
  const { bugs, timelines } = view.results;
  if (bugs.length === 0) return [];
  const notes = [
    ...settingHints(bugs, baselineSummary, view),
    ...(timelines.omitted > 0 ? [view.page.timelinesOmitted(timelines.omitted)] : []),
  ];
  return [
    html`<noscript><p class="report-aside">${view.page.needsScript}</p></noscript>`,
    bugs.map((bug) => bugCard(bug, baselineSummary, view)),
    notes.map((note) => html`<p class="report-aside">${note}</p>`),
  ];
}

function bugCard(bug: FoundBug, baselineSummary: BaselineSummary, view: PageView): Markup {
  const { sentence, facts } = buildBugEntry(bug, baselineSummary, view);
  const number = bugNumber(bug, view);
  const rows = facts.map(
    (fact) => html`<dt>${view.words.bug.labels[fact.key]}</dt>
      <dd>${fact.key === 'shownBy' ? schedulesMarkup(bug, view) : factMarkup(fact)}</dd>`,
  );
  return html`<article class="report-bug" id="bug-${number}" data-weight="${bug.severity}" tabindex="-1">
    <header>
      <h3>${signMarkup(bug.severity, view, number)} ${bugHeading(bug, baselineSummary, view)}</h3>
      <p>${sentence}</p>
      ${timelineLink(bug.representative.schedule.id, view, 'button')}
    </header>
    <dl>${rows}</dl>
  </article>`;
}

function factMarkup({ form, lines }: BugFact): Content {
  if (form === 'data') return dataMarkup(lines);
  return lines.map((line) => (form === 'code' ? html`<p><code>${line}</code></p>` : html`<p>${line}</p>`));
}

function schedulesMarkup(bug: FoundBug, view: PageView): Markup {
  const { reproductions } = bug;
  const items = reproductions.map((result) => {
    const { id } = result.schedule;
    const sign = signMarkup(effectiveSeverity(view.results.bugs, result), view);
    return html`<li data-shown="${id}">${sign} <span>${outcomeSentence(result, view)}. ${timelineLink(id, view, 'link')}</span></li>`;
  });
  return html`<details><summary>${view.page.scheduleCount(reproductions.length)}: ${listSchedules(bug, maxListedIds, view)}</summary><ul>${items}</ul></details>`;
}
