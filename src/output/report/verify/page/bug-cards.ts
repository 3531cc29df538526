// Renders the bugs in the HTML report.

import type { CleanRun, Played } from '../../../../verify/result.js';
import { type Content, html, type Markup } from '../../html/template.js';
import { type BugFact, entryOf } from '../bug-entry.js';
import { type FoundBug, weightAmong } from '../bugs.js';
import { outcomeSentence } from '../outcome.js';
import type { PageView } from './page-view.js';
import { dataMarkup, signMarkup, storyLink } from './parts.js';

/** Failures are listed first, so their numbers match those in the text report. */
export const numberOf = (bug: FoundBug, { results }: PageView): number => results.bugs.indexOf(bug) + 1;

export function bugHeading(bug: FoundBug, clean: CleanRun, view: PageView): string {
  const { name } = entryOf(bug, clean, view);
  const words = view.words.bug;
  const failures = view.results.bugs.filter(({ weight }) => weight === 'failed').length;
  return {
    failed: words.numbered(numberOf(bug, view), failures, name),
    inconclusive: words.suspected(name),
    known: words.known(name),
    warning: `${view.page.map.weights.warning}: ${name}`,
  }[bug.weight];
}

export function bugCards(clean: CleanRun, view: PageView): Content[] {
  const { bugs, stories } = view.results;
  if (bugs.length === 0) return [];
  const hasOffer = bugs.some((bug) => entryOf(bug, clean, view).facts.some(({ key }) => key === 'accept'));
  const notes = [
    ...(hasOffer ? [view.words.bug.howToAccept(view.service.file)] : []),
    ...(stories.leftOut > 0 ? [view.page.storiesLeftOut(stories.leftOut)] : []),
  ];
  return [
    html`<noscript><p class="report-aside">${view.page.needsScript}</p></noscript>`,
    bugs.map((bug) => bugCard(bug, clean, view)),
    notes.map((note) => html`<p class="report-aside">${note}</p>`),
  ];
}

function bugCard(bug: FoundBug, clean: CleanRun, view: PageView): Markup {
  const { sentence, facts } = entryOf(bug, clean, view);
  const number = numberOf(bug, view);
  const rows = facts.map(
    (fact) => html`<dt>${view.words.bug.labels[fact.key]}</dt>
      <dd>${fact.key === 'shownBy' ? schedulesMarkup(bug.shown, view) : factMarkup(fact)}</dd>`,
  );
  return html`<article class="report-bug" id="bug-${number}" data-weight="${bug.weight}" tabindex="-1">
    <header>
      <h3>${signMarkup(bug.weight, view, number)} ${bugHeading(bug, clean, view)}</h3>
      <p>${sentence}</p>
      ${storyLink(bug.clearest.schedule.id, view, 'button')}
    </header>
    <dl>${rows}</dl>
  </article>`;
}

function factMarkup({ form, lines }: BugFact): Content {
  if (form === 'data') return dataMarkup(lines);
  return lines.map((line) => (form === 'code' ? html`<p><code>${line}</code></p>` : html`<p>${line}</p>`));
}

function schedulesMarkup(shown: readonly Played[], view: PageView): Markup {
  const items = shown.map((each) => {
    const { id } = each.schedule;
    const sign = signMarkup(weightAmong(view.results.bugs, each), view);
    return html`<li data-shown="${id}">${sign} <span>${outcomeSentence(each, view)}. ${storyLink(id, view, 'link')}</span></li>`;
  });
  const ids = view.few(
    shown.map(({ schedule }) => schedule.id),
    8,
  );
  return html`<details><summary>${view.page.shownBy(shown.length)}: ${ids.join(', ')}</summary><ul>${items}</ul></details>`;
}
