import { recordText } from '../../../common/model/place-text.js';
import { recordName } from '../../../common/model/record.js';
import { qualifyStatement, splitStatement } from '../../../verify/model/database-names.js';
import type { ScheduleResult } from '../../../verify/model/result.js';
import { isOverlapFeed, type OverlapFeed } from '../../../verify/model/schedule.js';
import { toCommitEffect, toSideEffect } from '../../../verify/model/side-effect.js';
import { statementVerb } from '../../../verify/model/statement.js';
import type { TimelineEvent } from '../../../verify/model/timeline.js';
import { attributeToInput, inputText, isInputAt, serverNames, sideEffectText, splitAtFault } from './phrases.js';
import type { ReportView } from './view.js';

const maxLinks = { untilFault: 5, afterFault: 8, inOverlap: 14 };

/**
 * Summarizes what the service did after the fault as a chain of events. For overlapping inputs, the chain covers the
 * whole overlap.
 */
export function summarizeTimeline(result: ScheduleResult, lastInput: number, view: ReportView): string {
  const { schedule, timeline } = result;
  const { words } = view;
  const { feed } = schedule;
  if (feed.way === 'stress') return `${words.inOrder} ${wholeChain(timeline, view)}.`;
  const { input, before, after } = splitAtFault(schedule, timeline, lastInput);
  if (!isOverlapFeed(feed)) {
    const read = new Set(before.flatMap((event) => (event.kind === 'fetched' ? recordName(event) : [])));
    const links = after.flatMap((event) => describeEvent(event, read, view) ?? []);
    return `${words.at(inputText(input, view))} ${feed.way === 'long-backlog' ? words.inOrder : words.afterwards} ${compactChain(links, maxLinks.afterFault, view).join(' → ')}.`;
  }
  return `${words.inOrder} ${overlapChain(result, feed, view).join(' → ')}.`;
}

function overlapChain({ schedule, timeline }: ScheduleResult, feed: OverlapFeed, view: ReportView): string[] {
  const events = timeline.slice(Math.max(0, timeline.findIndex(isInputAt(feed.inputs[0] ?? 0, false))));
  const links = events.flatMap((event) => describeOverlapEvent(event, feed, view) ?? []);
  // If there is only one kind of COMMIT, the heading already describes it in full.
  const commits = new Set(
    events.flatMap((event) => (event.kind === 'commit' ? sideEffectText(toCommitEffect(event.rows), view) : [])),
  );
  const [only] =
    commits.size === 1 &&
    schedule.faults.some((fault) => 'site' in fault && commits.has(sideEffectText(fault.site.change, view)))
      ? commits
      : [];
  if (only) for (const [at, link] of links.entries()) links[at] = link.replace(only, 'COMMIT');
  return compactChain(links, maxLinks.inOverlap, view);
}

/** Summarizes the events from the faulted input onward as one chain. */
export function briefTimeline(result: ScheduleResult, lastInput: number, view: ReportView): string {
  const { schedule, timeline } = result;
  if (isOverlapFeed(schedule.feed)) return overlapChain(result, schedule.feed, view).join(' → ');
  if (schedule.feed.way === 'stress') return wholeChain(timeline, view);
  const { before, after } = splitAtFault(schedule, timeline, lastInput);
  const fault = timeline[timeline.length - after.length - 1];
  const read = new Set<string>();
  const describeAll = (subset: readonly TimelineEvent[]) =>
    subset.flatMap((event) => describeFault(event, view) ?? describeEvent(event, read, view) ?? []);
  const begin = describeAll([...before, ...(fault ? [fault] : [])]);
  // The first fetch of a record is not worth mentioning.
  const first = before.find((event) => event.kind === 'fetched');
  const known = first && view.words.narration.brief.fetched(recordText(first, view.lang), false);
  const lead = begin.filter((link) => link !== known);
  const links = [...(lead.length > maxLinks.untilFault ? [lead[0] ?? '', '…', ...lead.slice(-3)] : lead)];
  return [...links, ...compactChain(describeAll(after), maxLinks.afterFault - 1, view)].join(' → ');
}

function wholeChain(timeline: readonly TimelineEvent[], view: ReportView): string {
  const read = new Set<string>();
  const links = timeline.flatMap((event) => describeFault(event, view) ?? describeEvent(event, read, view) ?? []);
  return compactChain(links, maxLinks.inOverlap, view).join(' → ');
}

function describeFault(timelineEvent: TimelineEvent, view: ReportView): string | null {
  if (timelineEvent.kind !== 'fault' || timelineEvent.fault === 'error' || timelineEvent.fault === 'released')
    return null;
  const { brief } = view.words.narration;
  if (timelineEvent.fault === 'lost-reply') return brief.lostReply;
  return (timelineEvent.fault === 'held' ? brief.held : brief.lostRequest)(sideEffectText(timelineEvent.change, view));
}

function describeOverlapEvent(timelineEvent: TimelineEvent, feed: OverlapFeed, view: ReportView): string | null {
  const { narration } = view.words;
  const showsInputs = feed.way !== 'backlog';
  if (timelineEvent.kind === 'input' && !timelineEvent.isRepeat && feed.way === 'race')
    return inputText(timelineEvent.index, view);
  if (timelineEvent.kind === 'fetched') return narration.brief.fetchedUpTo(recordText(timelineEvent, view.lang));
  if (timelineEvent.kind === 'fault' && timelineEvent.fault === 'held')
    return narration.brief.held(sideEffectText(timelineEvent.change, view));
  const link = describeEvent(timelineEvent, new Set(), view);
  const owner = attributeToInput(timelineEvent, feed, view.service);
  if (link === null) return null;
  if (timelineEvent.kind === 'response' && showsInputs)
    return narration.brief.responseTo(link, timelineEvent.index + 1);
  return owner === null ? link : narration.ofInput(link, owner + 1);
}

function compactChain(links: string[], maxLength: number, view: ReportView): string[] {
  // Our final restart is mentioned only if the service does something after it.
  if (links.at(-1) === view.words.narration.brief.restarted && links.length > 1) links.pop();
  const chain = collapseRepeats(links);
  if (chain.length === 0) return [view.words.narration.brief.nothing];
  return chain.length > maxLength ? [...chain.slice(0, maxLength - 3), '…', ...chain.slice(-2)] : chain;
}

function describeEvent(timelineEvent: TimelineEvent, read: Set<string>, view: ReportView): string | null {
  const { brief } = view.words.narration;
  if (timelineEvent.kind === 'broker' && timelineEvent.event.kind === 'offset-committed')
    return brief.offset(timelineEvent.event.offset);
  if (
    timelineEvent.kind === 'broker' &&
    timelineEvent.event.kind === 'transaction-ended' &&
    timelineEvent.event.outcome === 'abort'
  )
    return brief.aborted;
  const change = toSideEffect(timelineEvent);
  if (change) return sideEffectText(change, view);
  switch (timelineEvent.kind) {
    case 'input':
      return brief.input(timelineEvent.index + 1, timelineEvent.isRepeat);
    case 'response':
      return timelineEvent.isCommand ? brief.exit(timelineEvent.status) : brief.response(timelineEvent.status);
    case 'fetched': {
      const record = recordName(timelineEvent);
      const link = brief.fetched(recordText(timelineEvent, view.lang), read.has(record));
      read.add(record);
      return link;
    }
    case 'fault':
      return timelineEvent.fault === 'error' ? brief.fails(sideEffectText(timelineEvent.change, view)) : null;
    case 'statement-fault':
      return brief.fails(
        timelineEvent.shape === null
          ? view.words.narration.login
          : qualifyStatement(splitStatement(timelineEvent.shape).database, statementVerb(timelineEvent.shape)),
      );
    case 'server':
      return brief[timelineEvent.what](serverNames[timelineEvent.server]);
    case 'aged':
      return brief.aged(timelineEvent.columns.join(', '));
    case 'fetch-fault':
      return brief.fails('fetch');
    case 'retention':
      return brief.expired(timelineEvent.topic);
    case 'garbage':
      return brief.garbage;
    case 'service':
      return timelineEvent.what === 'stopped' || timelineEvent.what === 'frozen' ? null : brief[timelineEvent.what];
    case 'exited':
      return brief.exits(timelineEvent.process);
    default:
      return null;
  }
}

/** Collapses a repeated sequence of up to three events, such as a retry loop, into `(a → b) ×11`. */
function collapseRepeats(links: readonly string[]): string[] {
  const chain: string[] = [];
  for (let at = 0; at < links.length; ) {
    const countRepeats = (length: number) => {
      let end = at + length;
      while (end < links.length && links[end] === links[end - length]) end++;
      return Math.floor((end - at) / length);
    };
    const length = [1, 2, 3].find((size) => countRepeats(size) > 1) ?? 1;
    const times = countRepeats(length);
    const loop = links.slice(at, at + length).join(' → ');
    const grouped = length > 1 ? `(${loop})` : loop;
    chain.push(times === 1 ? loop : `${grouped} ×${times}`);
    at += times * length;
  }
  return chain;
}
