// Short descriptions of side effects, inputs and schedules.

import { present } from '../../../common/base/assert.js';
import { changeOf, keyOf } from '../../../verify/change.js';
import { ownValuesOf } from '../../../verify/inputs.js';
import type { Happening, Refused } from '../../../verify/result.js';
import {
  type Fault,
  inputOf,
  type LastingChange,
  type Overlap,
  overlaps,
  type Schedule,
  type Site,
} from '../../../verify/schedule.js';
import type { Service } from '../../../verify/service-file/service.js';
import { proxyRefusalText } from '../serve/commit-lines.js';
import { refusalText, serveWordings } from '../serve/port-narrator.js';
import { cut, type View } from './view.js';

const shown = { tables: 4, name: 60, key: 24, statement: 70 };

export function changeText(change: LastingChange, view: View): string {
  const { story } = view.words;
  if (change.kind === 'produce') return story.produce(change.topic);
  if (change.kind === 'offset-commit') return story.offsetCommit(change.topic);
  if (change.kind === 'send-offsets' || change.kind === 'commit-transaction') return story[change.kind];
  if (change.kind === 'confirm') return story.confirm(cut(change.source, shown.name));
  if (change.kind === 'call') return story.call(cut(change.method, shown.key), change.stub);
  const writes = (['insert', 'update', 'delete', 'truncate'] as const).flatMap((kind) => {
    const tables = change.writes.flatMap((write) => (write.kind === kind ? write.table : []));
    return tables.length > 0 ? `${kind.toUpperCase()} ${view.few(tables, shown.tables).join(', ')}` : [];
  });
  return writes.length > 0 ? `COMMIT (${writes.join('; ')})` : 'COMMIT';
}

export function siteText({ change, occurrence }: Pick<Site, 'change' | 'occurrence'>, view: View): string {
  return changeText(change, view) + (occurrence > 1 ? ` #${occurrence}` : '');
}

/** Describes an input. Without `withKey`, the description applies to any record of the topic. */
export function inputContent(index: number, view: View, withKey = true): string {
  const input = present(view.service.input[index], 'input');
  if (input.kind === 'run') return cut(input.run.replace(/\s+/g, ' ').trim(), shown.name);
  if (input.kind === 'http') return `${input.method} ${cut(input.path, shown.name)}`;
  return view.words.story.record(input.topic, withKey && input.key !== null ? cut(input.key, shown.key) : null);
}

export function inputText(index: number, view: View): string {
  return view.words.story.input(String(index + 1), 1, inputContent(index, view));
}

export function isSameChange(one: LastingChange | null, other: LastingChange | null): boolean {
  return one !== null && other !== null && keyOf(one) === keyOf(other);
}

export function statementText(shape: string | null, view: View): string {
  return shape === null ? view.words.story.login : cut(shape, shown.statement);
}

function isFault(each: Happening): boolean {
  if (each.kind === 'service') return each.what === 'killed';
  return each.kind === 'fault' || each.kind === 'statement-fault' || each.kind === 'server' || each.kind === 'garbage';
}

export const isInputAt = (index: number, isRepeat: boolean) => (each: Happening) =>
  each.kind === 'input' && each.index === index && each.isRepeat === isRepeat;

/**
 * Splits the timeline into the events from the faulted input up to the first fault, and those after it. In a schedule
 * without faults, the repeated input or the backlog release counts as the fault.
 */
export function aroundFault(
  { feed, faults: [fault] }: Schedule,
  happenings: readonly Happening[],
  lastInput = Infinity,
) {
  const repeats = happenings.flatMap((each) => (each.kind === 'input' && each.isRepeat ? each.index : []));
  const ofFeed = overlaps(feed) ? feed.inputs[0] : repeats.findLast((index) => index <= lastInput);
  const input = fault ? inputOf(fault) : (ofFeed ?? 0);
  const isFree = (each: Happening) => each.kind === 'backlog' && each.what === 'is-free';
  const at = happenings.findIndex(fault ? isFault : overlaps(feed) ? isFree : isInputAt(input, true));
  if (at < 0) return { input, before: [], after: [] };
  return {
    input,
    before: happenings.slice(Math.max(0, happenings.findIndex(isInputAt(input, false))), at),
    after: happenings.slice(at + 1),
  };
}

/** Returns the input whose unique values the commit wrote, or null unless there is exactly one. */
export function ownerOf(happening: Happening, { inputs }: Overlap, service: Service): number | null {
  if (happening.kind !== 'commit') return null;
  const written = new Set(happening.rows.flatMap(({ after }) => after ?? []));
  const isText = (value: string) => Number.isNaN(Number(value));
  const owners = inputs.filter((input) =>
    ownValuesOf(service, input).some((value) => isText(value) && written.has(value)),
  );
  return owners.length === 1 ? (owners[0] ?? null) : null;
}

/** Whether an offset was committed while the side effect was held. */
export function commitsOffsetInHold(after: readonly Happening[]): boolean {
  const first = after.find((each) => each.kind === 'service' || changeOf(each)?.kind === 'offset-commit');
  return first?.kind === 'broker';
}

/** Describes a schedule. If no timeline is passed, the text is the same in every run. */
export function scheduleText(schedule: Schedule, view: View, happenings: readonly Happening[] = []): string {
  const { story } = view.words;
  const { feed } = schedule;
  const faults = schedule.faults.map((fault, at) => faultText(fault, schedule, view, at === 0 ? happenings : []));
  const [first, second] = faults;
  const told = second === undefined ? first : story.andThen(first ?? '', second);
  if (!overlaps(feed) || feed.inputs.length === 1) return told ?? story.twice;
  if (feed.way === 'race') return raceText(feed, schedule.faults[0], view);
  const backlog = story.backlog(
    view
      .few(
        feed.inputs.map((index) => String(index + 1)),
        5,
      )
      .join(', '),
  );
  return told === undefined ? backlog : story.inBacklog(backlog, told);
}

function raceText({ inputs: [first = 0, second = 0], copies }: Overlap, fault: Fault | undefined, view: View): string {
  const held = fault && 'site' in fault ? siteText(fault.site, view) : 'COMMIT';
  return view.words.story.race(first + 1, second + 1, held, copies === 2);
}

function faultText(fault: Fault, schedule: Schedule, view: View, happenings: readonly Happening[]): string {
  const { story } = view.words;
  switch (fault.kind) {
    case 'statement':
      return story.statement(statementText(fault.shape, view), story.troubles[fault.trouble]);
    case 'server-restart':
      if (fault.isSilent) return story.silentStream(fault.input + 1);
      return story.serverRestart(serverNames[fault.server], fault.input + 1);
    case 'garbage':
      return story.garbage(fault.input + 1);
    case 'refusal':
      return story.refusal(fault.input + 1, statementText(fault.shape, view));
  }
  const { site } = fault;
  const isOfItem = overlaps(schedule.feed) && fault === schedule.faults[0];
  const change = isOfItem ? story.ofInput(siteText(site, view), site.input + 1) : siteText(site, view);
  const { before, after } = aroundFault(schedule, happenings);
  const [code = null] = happenings.flatMap((each) =>
    each.kind === 'fault' && each.fault === 'error' ? each.code : [],
  );
  switch (fault.kind) {
    case 'kill': {
      // Relay and consumer timing varies between runs, so the next side effect may have happened already.
      const isAhead = before.length > 0 && !before.some((each) => isSameChange(changeOf(each), site.next));
      return story.kill(change, site.next && isAhead && !isOfItem ? changeText(site.next, view) : null);
    }
    case 'kill-process':
      return story.killProcess(fault.process ?? '', change);
    case 'error':
    case 'outage':
      return story[fault.kind](change, code);
    case 'hold':
      return story.hold(change, commitsOffsetInHold(after));
    default:
      return story.at[fault.kind](change);
  }
}

export function refusedText(refused: Refused, { lang, words: own }: View): string {
  if (refused.server === 'stub') return own.noRoute(refused.refusal.stub, cut(refused.refusal.request, shown.name));
  const words = serveWordings[lang];
  return refused.server === 'kafka' ? refusalText(refused.refusal, words) : proxyRefusalText(refused.refusal, words);
}

export const serverNames = { postgres: 'PostgreSQL', kafka: 'Kafka' } as const;
