// The fault map has a row for each baseline side effect and a column for each kind of fault.

import { type Content, html, type Markup } from '../../../common/html/template.ts';
import type { BaselineSummary, ScheduleResult } from '../../model/result.ts';
import { type Schedule, scheduleKinds } from '../../model/schedule.ts';
import { effectiveSeverity, type FoundBug } from '../../verdict/bugs.ts';
import { outcomeName, type Severity } from '../../verdict/severity.ts';
import { boundText } from '../evidence.ts';
import { explainOutcome } from '../outcome.ts';
import { faultPointText, inputText, scheduleText } from '../phrases.ts';
import { howToAnswerText } from '../warnings.ts';
import { bugHeading, bugNumber } from './bug-cards.ts';
import { buildMapRows, type MapRow } from './map-rows.ts';
import type { PageView } from './page-view.ts';
import { signMarkup, timelineLink } from './parts.ts';

interface Mark {
  readonly schedule: Schedule;
  /** Undefined if the verification stopped before the schedule finished. */
  readonly result: ScheduleResult | undefined;
  readonly severity: Severity;
  readonly bug: FoundBug | undefined;
}

export function mapMarkup(baselineSummary: BaselineSummary, view: PageView): Content[] {
  const { schedules } = view.results.verification;
  if (schedules.length === 0) return [];
  const { map } = view.page;
  const kinds = scheduleKinds.filter((kind) => schedules.some((schedule) => schedule.kind === kind));
  const groups = [...buildMapRows(baselineSummary, schedules)].map(([input, rows]) => {
    const heading = input === null ? map.allInputs : inputText(input, view);
    return html`<tbody>
      <tr class="report-input"><th scope="rowgroup" colspan="${kinds.length + 1}">${heading}</th></tr>
      ${rows.map((row) => rowMarkup(row, kinds, view))}
    </tbody>`;
  });
  const headings = kinds.map(
    (kind) => html`<th scope="col" title="${view.words.kinds[kind].name}">${view.words.kinds[kind].column}</th>`,
  );
  return [
    html`<p class="report-aside">${map.about}</p>`,
    legendMarkup(baselineSummary, view),
    html`<div class="report-map"><table>
      <thead><tr><th scope="col">${map.change}</th>${headings}</tr></thead>
      ${groups}
    </table></div>`,
  ];
}

function toMark(schedule: Schedule, { results: { verification, bugs } }: PageView): Mark {
  const result = verification.results.find((candidate) => candidate.schedule.id === schedule.id);
  const bug = result && bugs.find(({ reproductions }) => reproductions.includes(result));
  return { schedule, result, bug, severity: result ? effectiveSeverity(bugs, result) : 'inconclusive' };
}

function legendMarkup(baselineSummary: BaselineSummary, view: PageView): Markup {
  const { verification, bugs } = view.results;
  const { legend, severities } = view.page.map;
  const marks = verification.schedules.map((schedule) => toMark(schedule, view));
  const severityItems = (Object.keys(severities) as Severity[])
    .filter((severity) => marks.some((mark) => mark.severity === severity && !mark.bug))
    .map((severity) => html`<li>${signMarkup(severity, view)} ${severities[severity]}</li>`);
  const bugItems = bugs.map((bug) => {
    const number = bugNumber(bug, view);
    const otherSeverities = new Set(
      marks.flatMap((mark) => (mark.bug === bug && mark.severity !== bug.severity ? mark.severity : [])),
    );
    const nameFor = (severity: Severity) =>
      severity === 'inconclusive' ? view.words.names.suspected : severities[severity];
    return html`<li>${signMarkup(bug.severity, view, number)} <a href="#bug-${number}">${bugHeading(bug, baselineSummary, view)}</a></li>
      ${[...otherSeverities].map((severity) => html`<li>${signMarkup(severity, view, number)} ${nameFor(severity)}</li>`)}`;
  });
  return html`<ul class="report-legend" aria-label="${legend}">${severityItems}${bugItems}</ul>`;
}

function rowMarkup(
  { input, faultPoint, number, schedules }: MapRow,
  kinds: Schedule['kind'][],
  view: PageView,
): Markup {
  const { otherFaults, otherFaultsAtInput } = view.page.map;
  const generalHeading = input === null ? otherFaults : otherFaultsAtInput;
  const heading = faultPoint ? html`<code>${faultPointText(faultPoint, view)}</code>` : generalHeading;
  const cells = kinds.map((kind) => {
    const marks = schedules
      .filter((schedule) => schedule.kind === kind)
      .map((schedule) => markMarkup(toMark(schedule, view), view));
    return marks.length === 0 ? html`<td></td>` : html`<td data-kind="${view.words.kinds[kind].name}">${marks}</td>`;
  });
  return html`<tr><th scope="row"><div><b>${number}</b> <span>${heading}</span></div></th>${cells}</tr>`;
}

/**
 * Renders one schedule's mark. If the schedule reproduces a bug, the mark links to that bug. Otherwise it opens a
 * popover.
 */
function markMarkup({ schedule, result, severity, bug }: Mark, view: PageView): Markup {
  const { words, page, subject } = view;
  const { id } = schedule;
  const name = result ? outcomeName(result) : 'out-of-time';
  const outcome = name === 'same' ? page.map.severities.passed : words.names[name];
  const sentence = scheduleText(schedule, view, result?.timeline);
  const label = `${outcome} (${id}): ${sentence}`;
  const commonAttributes = html`class="report-mark" data-schedule="${id}" title="${label}"`;
  if (bug) {
    const number = bugNumber(bug, view);
    return html`<a ${commonAttributes} aria-label="${number}. ${label}" href="#bug-${number}">${signMarkup(severity, view, number)}</a>`;
  }
  const remark = result && outcomeRemark(result, view);
  return html`<button type="button" ${commonAttributes} aria-label="${label}" popovertarget="schedule-${id}">${signMarkup(severity, view)}</button><div
    class="report-note" id="schedule-${id}" popover>
    <button type="button" popovertarget="schedule-${id}" popovertargetaction="hide" aria-label="${page.map.close}">✕</button>
    <h3>${signMarkup(severity, view)} ${outcome}</h3>
    <p>${words.scheduleHeading(id, sentence)}.</p>
    ${remark && html`<p class="report-aside">${remark}</p>`}
    <p><code>${subject.verifyCommand(subject.invocation, id)}</code></p>
    ${timelineLink(id, view, 'button')}
  </div>`;
}

function outcomeRemark({ schedule, outcome, questions }: ScheduleResult, view: PageView): string | null {
  const { question, narration } = view.words;
  if (outcome.kind === 'finding' || outcome.kind === 'out-of-time') return null;
  if (outcome.kind !== 'same') return explainOutcome(outcome, schedule, view);
  if (questions.length === 0) return outcome.bound ? boundText(outcome.bound, view) : narration.page.same;
  return [question.heading, ...questions.map((openQuestion) => howToAnswerText(openQuestion, view))].join(' ');
}
