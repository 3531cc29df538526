// A short timeline of a run: the sentences from its picture, except those about work that changes nothing.

import { assertDefined } from '../../../common/base/assert.ts';
import { type Instant, scenarioStart } from '../../../common/base/time.ts';
import { faultTexts } from '../../../common/model/fault-descriptions.ts';
import { parseRowCount } from '../../../common/model/sql.ts';
import { durationText } from '../../../common/text/duration.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import type { Moment } from '../../../simulator/picture/picture.ts';
import type { Formatter } from '../../../simulator/report/formatter.ts';
import { isImmediateSuccess, operationName } from '../../../simulator/report/narration/reply.ts';
import { buildPicture } from '../../../simulator/report/picture/picture.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import type { OperationDone } from '../../../simulator/trace/event.ts';
import { fetchedRecords } from '../../../simulator/trace/fetched-records.ts';
import { challengeWordings } from '../../messages/challenge-wordings.ts';

interface TimelineEntry {
  readonly moment: Moment;
  readonly operation: OperationDone | undefined;
  /** The unit of work; empty for a crash or a restart. */
  readonly unit: string;
  /** The time of the latest operation. */
  readonly clock: Instant;
}

const maxMoments = 40;
const maxRepeats = 5;

/** Renders the short timeline. The run must have been recorded with a picture. */
export function shortTimelineLines(scenario: Scenario, run: Run, from: 'start' | 'fault', format: Formatter): string[] {
  const entries = withoutIdle(buildEntries(scenario, run, format));
  const firstIndex = from === 'fault' ? entries.findIndex(({ operation }) => operation?.fault) : 0;
  const { shown, repeatingActors } = withoutRepeats(entries.slice(Math.max(0, firstIndex)));
  const interruptsWork = ({ moment: { actor, step } }: TimelineEntry, index: number) => {
    if (run.branch.steps[step - 1]?.action !== 'restart') return false;
    const previousEntry = shown.slice(0, index).findLast(({ moment }) => moment.actor === actor);
    return previousEntry?.operation?.client === 'ok';
  };
  const relevantEntries = shown.filter(
    (entry, index) =>
      entry.unit !== '' || interruptsWork(entry, index) || isFollowedByWork(entry, shown.slice(index + 1)),
  );
  const { finalRestart, keepsRetrying, timePasses } = challengeWordings[format.language].narration;
  const visibleEntries = shorten(relevantEntries, scenario);
  const renderNote = (text: string) => format.item(text, 2).map(format.paint.warning);
  const renderGap = (count: number) => (count > 0 ? renderNote(format.wording.furtherOperations(count)) : []);
  // After a crash, a start needs no reason.
  const firstFinalRestart = visibleEntries.find(
    ({ unit, moment: { step, actor } }) =>
      unit === '' &&
      step > run.branch.steps.length &&
      shown.findLast(({ moment, operation }) => operation && moment.actor === actor && moment.step < step)?.operation
        ?.client !== 'crashed',
  );
  const lines: string[] = [];
  let previousIndex = -1;
  for (const entry of visibleEntries) {
    const index = relevantEntries.indexOf(entry);
    lines.push(...renderGap(index - previousIndex - 1));
    const elapsed = entry.clock - (relevantEntries[previousIndex] ?? entry).clock;
    if (elapsed > 0) lines.push(...format.item(timePasses(durationText(elapsed, format.language)), 2));
    if (entry === firstFinalRestart) lines.push(...format.item(finalRestart, 2));
    lines.push(...renderEntry(entry, format));
    previousIndex = index;
  }
  return [
    ...lines,
    ...renderGap(relevantEntries.length - previousIndex - 1),
    ...[...repeatingActors].map(keepsRetrying).flatMap(renderNote),
  ];
}

/** A run with an offset reset goes wrong after the last one, so that part is never cut off. */
function shorten(entries: readonly TimelineEntry[], { actors }: Scenario): readonly TimelineEntry[] {
  if (entries.length <= maxMoments) return entries;
  const resetIndex = entries.findLastIndex(
    ({ operation }) => operation?.name === 'commit-offset' && actors.some(({ name }) => name === operation.actor),
  );
  if (resetIndex < 0) return withoutRoutine(entries).slice(0, maxMoments);
  const afterReset = withoutRoutine(entries.slice(resetIndex)).slice(0, maxMoments / 2);
  return [...withoutRoutine(entries.slice(0, resetIndex)).slice(0, maxMoments - afterReset.length), ...afterReset];
}

/** In a backlog or an outage, an operation repeats many times. Keeps the first of those with the same result. */
function withoutRoutine(entries: readonly TimelineEntry[]): TimelineEntry[] {
  const groups = new Map<string, TimelineEntry[]>();
  for (const entry of entries) {
    const { name, sql, client, fault } = entry.operation ?? {};
    const key = JSON.stringify([entry.moment.actor, name, sql?.text, client, fault]);
    const group = groups.get(key) ?? [];
    group.push(entry);
    groups.set(key, group);
  }
  const kept = new Set(
    [...groups.values()].flatMap((group) => (group.length > maxRepeats ? group.slice(0, 1) : group)),
  );
  return entries.filter((entry) => kept.has(entry));
}

function buildEntries(scenario: Scenario, run: Run, { language }: Formatter): TimelineEntry[] {
  const options = { target: scenario.id, variant: null, lang: language, server: null };
  const { moments } = buildPicture(
    { scenario, runs: [run], options },
    run,
    assertDefined(run.sessions, 'session history'),
  );
  const operations = new Map<string, { readonly operation: OperationDone; readonly clock: Instant }>();
  let traceClock = scenarioStart;
  for (const event of run.trace) {
    if (event.kind === 'clock-advanced') traceClock = event.clock;
    if (event.kind !== 'operation') continue;
    const key = `${event.id} ${event.arrived}`;
    if (!operations.has(key)) operations.set(key, { operation: event, clock: traceClock });
  }
  let clock = scenarioStart;
  const unitByActor = new Map<string | null, string>();
  return moments.flatMap((moment) => {
    const { actor, message, outcome, changes } = moment;
    const traced = message && operations.get(`${message.id} ${message.late}`);
    const operation = traced?.operation;
    clock = traced?.clock ?? clock;
    if (operation) unitByActor.set(actor, `${actor} ${operation.unit}`);
    if (operation?.client === 'not-sent' && operation.name === 'rollback') return [];
    if (operation || outcome) return { moment, operation, clock, unit: unitByActor.get(actor) ?? '' };
    const hasWorked = unitByActor.has(actor);
    return hasWorked && changes.some(({ kind }) => kind === 'participant')
      ? { moment, operation, clock, unit: '' }
      : [];
  });
}

/** Drops the units of work that poll and find nothing to do. */
function withoutIdle(entries: readonly TimelineEntry[]): TimelineEntry[] {
  const doesWork = (operation: OperationDone) => {
    const { name, result, fault } = operation;
    if (fault || !isImmediateSuccess(operation)) return true;
    if (name === 'fetch') return fetchedRecords(operation).length > 0;
    if (result?.kind === 'sql') return Boolean(parseRowCount(result.tag));
    return name !== 'join' && name !== 'leave';
  };
  const busyUnits = new Set(entries.flatMap(({ operation, unit }) => (operation && doesWork(operation) ? unit : [])));
  return entries.filter(({ unit }) => unit === '' || busyUnits.has(unit));
}

/** Drops a failing unit of work that repeats the previous one, as happens with a poison message. */
function withoutRepeats(entries: readonly TimelineEntry[]): { shown: TimelineEntry[]; repeatingActors: Set<string> } {
  const repeatedUnits = new Set<string>();
  const repeatingActors = new Set<string>();
  const lastTextByActor = new Map<string, string>();
  for (const unit of new Set(entries.map((entry) => entry.unit))) {
    const unitEntries = entries.filter((entry) => entry.unit === unit);
    const actor = unitEntries[0]?.moment.actor ?? '';
    const text = unitEntries.map(({ moment }) => moment.text.en).join();
    const hasOwnError = unitEntries.some(({ operation }) => operation?.error && !operation.fault);
    if (hasOwnError && lastTextByActor.get(actor) === text) {
      repeatedUnits.add(unit);
      repeatingActors.add(actor);
    }
    if (unit !== '') lastTextByActor.set(actor, text);
  }
  return { shown: entries.filter(({ unit }) => !repeatedUnits.has(unit)), repeatingActors };
}

/**
 * Whether the process does work after this entry. Every process restarts at the end of a run, which is worth showing
 * only in that case.
 */
function isFollowedByWork({ moment }: TimelineEntry, later: readonly TimelineEntry[]): boolean {
  return Boolean(later.find((entry) => entry.moment.actor === moment.actor)?.unit);
}

function renderEntry({ moment: { text, notes = [] }, operation }: TimelineEntry, format: Formatter): string[] {
  const { language, paint } = format;
  if (!operation || (!operation.fault && isImmediateSuccess(operation))) return format.item(text[language], 2);
  const { fault, actor, client } = operation;
  // The client library masked this fault with an internal retry.
  const maskedFaultText =
    fault && isImmediateSuccess(operation) && faultTexts[fault.kind].sentence(actor, operationName(operation));
  const texts = [
    ...(maskedFaultText ? [`${maskedFaultText[language]}.`] : []),
    ...[text, ...notes].map((note) => note[language]),
  ];
  if (!fault && (client === 'waiting' || client === 'ok')) return format.item(texts.join(' '), 2).map(paint.warning);
  return format.item(`✗ ${texts.join(' ')}`, 0).map(paint.bad);
}
