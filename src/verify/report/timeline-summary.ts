import { recordText } from '../../common/model/place-text.ts';
import { recordName } from '../../common/model/record.ts';
import { qualifyStatement, splitStatement } from '../model/database-names.ts';
import { attributeToInput, isInputAt, splitAtFault } from '../model/fault-timeline.ts';
import type { ScheduleResult } from '../model/result.ts';
import { isOverlapWorkload, type OverlapWorkload } from '../model/schedule.ts';
import { toCommitEffect, toSideEffect } from '../model/side-effect.ts';
import { statementVerb } from '../model/statement.ts';
import { isTimeout, type TimelineEvent } from '../model/timeline.ts';
import { faultTargetText, inputText, serverNames, sideEffectText } from './phrases.ts';
import type { ReportView } from './view.ts';

/** A link is one event in a chain such as `COMMIT → killed → restarted`. */
const maxLinks = { untilFault: 5, afterFault: 8, inOverlap: 14 };
/** How many links of a shortened chain are kept after the ellipsis. */
const tailLinks = { untilFault: 3, other: 2 };
const cycleLengths = [1, 2, 3];

/**
 * Summarizes what the service did after the fault as a chain of events. For overlapping inputs, the chain covers the
 * whole overlap.
 */
export function summarizeTimeline(result: ScheduleResult, lastInput: number, view: ReportView): string {
  const { schedule, timeline } = result;
  const { words } = view;
  const { workload } = schedule;
  if (workload.way === 'stress') return `${words.timelineLabel} ${wholeChain(timeline, view)}.`;
  const { input, before, after } = splitAtFault(schedule, timeline, lastInput);
  if (!isOverlapWorkload(workload)) {
    const fetchedRecords = new Set(before.flatMap((event) => (event.kind === 'fetched' ? recordName(event) : [])));
    const links = after.flatMap((event) => describeEvent(event, fetchedRecords, view) ?? []);
    const introduction = workload.way === 'long-backlog' ? words.timelineLabel : words.afterFault;
    const chain = compactChain(links, maxLinks.afterFault, view).join(' → ');
    return `${words.atInput(inputText(input, view))} ${introduction} ${chain}.`;
  }
  return `${words.timelineLabel} ${overlapChain(result, workload, view).join(' → ')}.`;
}

function overlapChain({ schedule, timeline }: ScheduleResult, workload: OverlapWorkload, view: ReportView): string[] {
  const [firstInput = 0] = workload.inputs;
  const overlapStart = Math.max(0, timeline.findIndex(isInputAt(firstInput, { isRepeat: false })));
  const events = timeline.slice(overlapStart);
  const links = events.flatMap((event) => describeOverlapEvent(event, workload, view) ?? []);
  const commitTexts = new Set(
    events.flatMap((event) => (event.kind === 'commit' ? sideEffectText(toCommitEffect(event.rows), view) : [])),
  );
  const [firstCommit] = commitTexts;
  const isFaulted = schedule.faults.some(
    (fault) => 'faultPoint' in fault && sideEffectText(fault.faultPoint.change, view) === firstCommit,
  );
  // If there is only one kind of COMMIT, the heading already describes it in full.
  const isInHeading = firstCommit !== undefined && commitTexts.size === 1 && isFaulted;
  const shortLinks = isInHeading ? links.map((link) => link.replace(firstCommit, 'COMMIT')) : links;
  return compactChain(shortLinks, maxLinks.inOverlap, view);
}

/** Summarizes the events from the faulted input onward as one chain. */
export function briefTimeline(result: ScheduleResult, lastInput: number, view: ReportView): string {
  const { schedule, timeline } = result;
  if (isOverlapWorkload(schedule.workload)) return overlapChain(result, schedule.workload, view).join(' → ');
  if (schedule.workload.way === 'stress') return wholeChain(timeline, view);
  const { before, after } = splitAtFault(schedule, timeline, lastInput);
  const faultIndex = timeline.length - after.length - 1;
  const fault = timeline[faultIndex];
  const fetchedRecords = new Set<string>();
  const describeAll = (events: readonly TimelineEvent[]) =>
    events.flatMap((event) => describeFault(event, view) ?? describeEvent(event, fetchedRecords, view) ?? []);
  const firstFetch = before.find((event) => event.kind === 'fetched');
  const firstFetchLink = firstFetch && describeEvent(firstFetch, new Set(), view);
  // The first fetch of a record is not worth mentioning.
  let untilFault = describeAll(fault ? [...before, fault] : before).filter((link) => link !== firstFetchLink);
  if (untilFault.length > maxLinks.untilFault)
    untilFault = [untilFault[0] ?? '', '…', ...untilFault.slice(-tailLinks.untilFault)];
  const afterFault = compactChain(describeAll(after), maxLinks.afterFault - 1, view);
  return [...untilFault, ...afterFault].join(' → ');
}

function wholeChain(timeline: readonly TimelineEvent[], view: ReportView): string {
  const fetchedRecords = new Set<string>();
  const links = timeline.flatMap(
    (event) => describeFault(event, view) ?? describeEvent(event, fetchedRecords, view) ?? [],
  );
  return compactChain(links, maxLinks.inOverlap, view).join(' → ');
}

function describeFault(timelineEvent: TimelineEvent, view: ReportView): string | null {
  if (timelineEvent.kind !== 'fault' || timelineEvent.fault === 'error' || timelineEvent.fault === 'released')
    return null;
  const { brief } = view.words.narration;
  if (timelineEvent.fault === 'lost-reply') return brief.lostReply;
  const sideEffect = faultTargetText(timelineEvent, view);
  if (timelineEvent.fault === 'held') return brief.held(sideEffect);
  if (timelineEvent.fault === 'lost-request') return brief.lostRequest(sideEffect);
  return view.words.narration.lateReply[timelineEvent.fault];
}

function describeOverlapEvent(
  timelineEvent: TimelineEvent,
  workload: OverlapWorkload,
  view: ReportView,
): string | null {
  const { narration } = view.words;
  const showsInputs = workload.way !== 'backlog';
  if (timelineEvent.kind === 'input' && !timelineEvent.isRepeat && workload.way === 'race')
    return inputText(timelineEvent.index, view);
  if (timelineEvent.kind === 'fetched') return narration.brief.fetchedUpTo(recordText(timelineEvent, view.lang));
  if (timelineEvent.kind === 'fault' && timelineEvent.fault === 'held')
    return narration.brief.held(faultTargetText(timelineEvent, view));
  if (isTimeout(timelineEvent)) return narration.lateReply['timed-out'];
  const link = describeEvent(timelineEvent, new Set(), view);
  const ownerInput = attributeToInput(timelineEvent, workload, view.service);
  if (link === null) return null;
  if (timelineEvent.kind === 'response' && showsInputs)
    return narration.brief.responseTo(link, timelineEvent.index + 1);
  return ownerInput === null ? link : narration.ofInput(link, ownerInput + 1);
}

function compactChain(links: string[], maxLength: number, view: ReportView): string[] {
  // Our final restart is mentioned only if the service does something after it.
  if (links.at(-1) === view.words.narration.brief.restarted && links.length > 1) links.pop();
  const chain = collapseRepeats(links);
  if (chain.length === 0) return [view.words.narration.brief.nothing];
  if (chain.length <= maxLength) return chain;
  const tail = ['…', ...chain.slice(-tailLinks.other)];
  return [...chain.slice(0, maxLength - tail.length), ...tail];
}

function describeEvent(timelineEvent: TimelineEvent, fetchedRecords: Set<string>, view: ReportView): string | null {
  const { brief } = view.words.narration;
  if (timelineEvent.kind === 'broker') {
    const { event } = timelineEvent;
    if (event.kind === 'offset-committed') return brief.offset(event.offset);
    if (event.kind === 'transaction-ended' && event.outcome === 'abort') return brief.aborted;
  }
  const sideEffect = toSideEffect(timelineEvent);
  if (sideEffect) return sideEffectText(sideEffect, view);
  switch (timelineEvent.kind) {
    case 'input':
      return timelineEvent.copy
        ? view.words.stress.copy(brief.input(timelineEvent.index + 1, timelineEvent.isRepeat), timelineEvent.copy)
        : brief.input(timelineEvent.index + 1, timelineEvent.isRepeat);
    case 'response':
      return timelineEvent.isCommand ? brief.exit(timelineEvent.status) : brief.response(timelineEvent.status);
    case 'fetched': {
      const record = recordName(timelineEvent);
      const link = brief.fetched(recordText(timelineEvent, view.lang), fetchedRecords.has(record));
      fetchedRecords.add(record);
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
      return brief.badRecords[timelineEvent.content ?? 'malformed'];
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
  let start = 0;
  while (start < links.length) {
    const cycleLength = cycleLengths.find((length) => countRepeats(links, start, length) > 1) ?? 1;
    const repeatCount = countRepeats(links, start, cycleLength);
    const cycle = links.slice(start, start + cycleLength).join(' → ');
    const groupedCycle = cycleLength > 1 ? `(${cycle})` : cycle;
    chain.push(repeatCount === 1 ? cycle : `${groupedCycle} ×${repeatCount}`);
    start += repeatCount * cycleLength;
  }
  return chain;
}

/** Counts how many times in a row the `cycleLength` links at `start` occur. */
function countRepeats(links: readonly string[], start: number, cycleLength: number): number {
  let end = start + cycleLength;
  while (end < links.length && links[end] === links[end - cycleLength]) end++;
  return Math.floor((end - start) / cycleLength);
}
