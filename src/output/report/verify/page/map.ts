// The fault map has a row for each baseline side effect and a column for each kind of fault.

import type { CleanRun, Played } from '../../../../verify/result.js';
import { type Schedule, scheduleKinds } from '../../../../verify/schedule.js';
import { type Content, html, type Markup } from '../../html/template.js';
import { type FoundBug, weightAmong } from '../bugs.js';
import { fateText, nameOf, type Weight } from '../outcome.js';
import { inputText, scheduleText, siteText } from '../phrases.js';
import { settlingText } from '../warnings.js';
import { bugHeading, numberOf } from './bug-cards.js';
import { type MapRow, mapRowsOf } from './map-rows.js';
import type { PageView } from './page-view.js';
import { signMarkup, storyLink } from './parts.js';

interface Mark {
  readonly schedule: Schedule;
  /** Undefined if the verification stopped before the schedule finished. */
  readonly played: Played | undefined;
  readonly weight: Weight;
  readonly bug: FoundBug | undefined;
}

export function mapMarkup(clean: CleanRun, view: PageView): Content[] {
  const { schedules } = view.results.ending;
  if (schedules.length === 0) return [];
  const { map } = view.page;
  const kinds = scheduleKinds.filter((kind) => schedules.some((each) => each.kind === kind));
  const groups = [...mapRowsOf(clean, schedules)].map(([input, rows]) => {
    const heading = input === null ? map.allInputs : inputText(input, view);
    return html`<tbody>
      <tr class="report-input"><th scope="rowgroup" colspan="${kinds.length + 1}">${heading}</th></tr>
      ${rows.map((row) => rowMarkup(row, kinds, view))}
    </tbody>`;
  });
  const headings = kinds.map(
    (kind) => html`<th scope="col" title="${view.words.kinds[kind]}">${map.columns[kind]}</th>`,
  );
  return [
    html`<p class="report-aside">${map.about}</p>`,
    legendMarkup(clean, view),
    html`<div class="report-map"><table>
      <thead><tr><th scope="col">${map.change}</th>${headings}</tr></thead>
      ${groups}
    </table></div>`,
  ];
}

function markOf(schedule: Schedule, { results: { ending, bugs } }: PageView): Mark {
  const played = ending.played.find((each) => each.schedule.id === schedule.id);
  const bug = played && bugs.find(({ shown }) => shown.includes(played));
  return { schedule, played, bug, weight: played ? weightAmong(bugs, played) : 'inconclusive' };
}

function legendMarkup(clean: CleanRun, view: PageView): Markup {
  const { ending, bugs } = view.results;
  const { legend, weights } = view.page.map;
  const marks = ending.schedules.map((each) => markOf(each, view));
  const plain = (Object.keys(weights) as Weight[])
    .filter((weight) => marks.some((mark) => mark.weight === weight && !mark.bug))
    .map((weight) => html`<li>${signMarkup(weight, view)} ${weights[weight]}</li>`);
  const ofBugs = bugs.map((bug) => {
    const number = numberOf(bug, view);
    const others = new Set(
      marks.flatMap((mark) => (mark.bug === bug && mark.weight !== bug.weight ? mark.weight : [])),
    );
    const nameFor = (weight: Weight) => (weight === 'inconclusive' ? view.words.names.suspected : weights[weight]);
    return html`<li>${signMarkup(bug.weight, view, number)} <a href="#bug-${number}">${bugHeading(bug, clean, view)}</a></li>
      ${[...others].map((weight) => html`<li>${signMarkup(weight, view, number)} ${nameFor(weight)}</li>`)}`;
  });
  return html`<ul class="report-legend" aria-label="${legend}">${plain}${ofBugs}</ul>`;
}

function rowMarkup({ input, site, number, schedules }: MapRow, kinds: Schedule['kind'][], view: PageView): Markup {
  const { ofFeed, ofInput } = view.page.map;
  const heading = site ? html`<code>${siteText(site, view)}</code>` : input === null ? ofFeed : ofInput;
  const cells = kinds.map((kind) => {
    const marks = schedules.filter((each) => each.kind === kind).map((each) => markMarkup(markOf(each, view), view));
    return marks.length === 0 ? html`<td></td>` : html`<td data-kind="${view.words.kinds[kind]}">${marks}</td>`;
  });
  return html`<tr><th scope="row"><div><b>${number}</b> <span>${heading}</span></div></th>${cells}</tr>`;
}

/**
 * Renders one schedule's mark. If the schedule reproduces a bug, the mark links to that bug. Otherwise it opens a
 * popover.
 */
function markMarkup({ schedule, played, weight, bug }: Mark, view: PageView): Markup {
  const { words, page, subject } = view;
  const { id } = schedule;
  const name = played ? nameOf(played) : 'out-of-time';
  const outcome = name === 'same' ? page.map.weights.passed : words.names[name];
  const sentence = scheduleText(schedule, view, played?.happenings);
  const label = `${outcome} (${id}): ${sentence}`;
  const common = html`class="report-mark" data-schedule="${id}" title="${label}"`;
  if (bug) {
    const number = numberOf(bug, view);
    return html`<a ${common} aria-label="${number}. ${label}" href="#bug-${number}">${signMarkup(weight, view, number)}</a>`;
  }
  const remark = played && remarkOf(played, view);
  return html`<button type="button" ${common} aria-label="${label}" popovertarget="schedule-${id}">${signMarkup(weight, view)}</button><div
    class="report-note" id="schedule-${id}" popover>
    <button type="button" popovertarget="schedule-${id}" popovertargetaction="hide" aria-label="${page.map.close}">✕</button>
    <h3>${signMarkup(weight, view)} ${outcome}</h3>
    <p>${words.replays(id, sentence)}.</p>
    ${remark && html`<p class="report-aside">${remark}</p>`}
    <p><code>${subject.verifyCommand(subject.given, id)}</code></p>
    ${storyLink(id, view, 'button')}
  </div>`;
}

function remarkOf({ outcome, questions }: Played, view: PageView): string | null {
  const { question, story, warnings } = view.words;
  if (outcome.kind === 'poison') return fateText(outcome.fate, view);
  if (outcome.kind === 'finding' || outcome.kind === 'out-of-time') return null;
  if (outcome.kind !== 'same') return warnings[outcome.kind];
  if (questions.length === 0) return story.page.same;
  return [question.heading, ...questions.map((each) => settlingText(each, view))].join(' ');
}
