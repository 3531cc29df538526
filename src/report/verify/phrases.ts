// Short phrases for a change, an input and a schedule.

import { present } from '../../base/assert.js';
import { commitOf, keyOf } from '../../verify/change.js';
import type { Change, Happening, Schedule, Site } from '../../verify/result.js';
import { ownClientId } from '../../wire/kafka/own-client.js';
import { cut, type View } from './view.js';

const shown = { tables: 4, name: 60, key: 24 };

export function changeText(change: Change, view: View): string {
  const { story } = view.words;
  if (change.kind === 'produce') return story.produce(change.topic);
  if (change.kind === 'offset-commit') return story.offsetCommit(change.topic);
  if (change.kind === 'send-offsets' || change.kind === 'commit-transaction') return story[change.kind];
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

/** Without its key, a record stands for all of its topic. */
export function inputContent(index: number, view: View, withKey = true): string {
  const input = present(view.service.input[index], 'input');
  if (input.kind === 'http') return `${input.method} ${cut(input.path, shown.name)}`;
  return view.words.story.record(input.topic, withKey && input.key !== null ? cut(input.key, shown.key) : null);
}

export function inputText(index: number, view: View): string {
  return view.words.story.input(String(index + 1), 1, inputContent(index, view));
}

/** The lasting change of the service that a happening is, if any. */
export function changeOf(happening: Happening): Change | null {
  if (happening.kind === 'commit') return commitOf(happening.rows);
  if (happening.kind === 'call') return { kind: 'call', stub: happening.call.stub, method: happening.call.method };
  if (happening.kind !== 'broker') return null;
  const { event } = happening;
  if (event.kind === 'offset-committed') return { kind: 'offset-commit', group: event.group, topic: event.topic };
  if (event.kind === 'offset-sent') return { kind: 'send-offsets' };
  if (event.kind === 'transaction-ended' && event.outcome === 'commit') return { kind: 'commit-transaction' };
  return event.kind === 'batch-appended' && !isInput(event) ? { kind: 'produce', topic: event.topic } : null;
}

export const isInput = ({ clientId }: { readonly clientId: string }): boolean => clientId === ownClientId;

export function isSameChange(one: Change | null, other: Change | null): boolean {
  return one !== null && other !== null && keyOf(one) === keyOf(other);
}

/** The happenings from the faulted input up to the fault, and those after it. */
export function aroundFault(schedule: Schedule, happenings: readonly Happening[], lastInput = Infinity) {
  const isInputAt = (index: number, isRepeat: boolean) => (each: Happening) =>
    each.kind === 'input' && each.index === index && each.isRepeat === isRepeat;
  const isFault = (each: Happening) => each.kind === 'fault' || (each.kind === 'service' && each.what === 'killed');
  const repeats = happenings.flatMap((each) => (each.kind === 'input' && each.isRepeat ? each.index : []));
  const input =
    schedule.kind === 'twice' ? (repeats.findLast((index) => index <= lastInput) ?? 0) : schedule.site.input;
  const at = happenings.findIndex(schedule.kind === 'twice' ? isInputAt(input, true) : isFault);
  if (at < 0) return { input, before: [], after: [] };
  return {
    input,
    before: happenings.slice(Math.max(0, happenings.findIndex(isInputAt(input, false))), at),
    after: happenings.slice(at + 1),
  };
}

/** Whether an offset was committed while the COMMIT was held. */
export function commitsOffsetInHold(after: readonly Happening[]): boolean {
  const first = after.find((each) => each.kind === 'service' || changeOf(each)?.kind === 'offset-commit');
  return first?.kind === 'broker';
}

/** Without happenings, it is the same in every run. */
export function scheduleText(schedule: Schedule, view: View, happenings: readonly Happening[] = []): string {
  const { story } = view.words;
  if (schedule.kind === 'twice') return story.twice;
  const { site } = schedule;
  const change = siteText(site, view);
  const { before, after } = aroundFault(schedule, happenings);
  const [code = null] = happenings.flatMap((each) =>
    each.kind === 'fault' && each.fault === 'error' ? each.code : [],
  );
  switch (schedule.kind) {
    case 'kill': {
      // A relay and a consumer change places from run to run.
      const isAhead = before.length > 0 && !before.some((each) => isSameChange(changeOf(each), site.next));
      return story.kill(change, site.next && isAhead ? changeText(site.next, view) : null);
    }
    case 'lost-request':
      return story.lostRequest(change);
    case 'lost-reply':
      return story.lostReply(change);
    case 'error':
    case 'outage':
      return story[schedule.kind](change, code);
    case 'hold':
      return story.hold(change, commitsOffsetInHold(after));
    case 'two-copies':
      return story.twoCopies(change);
  }
}
