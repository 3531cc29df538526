import { recordText } from '../../../common/model/place-text.js';
import { recordName } from '../../../common/model/record.js';
import { changeOf, commitOf } from '../../../verify/change.js';
import { splitStatement, statementIn } from '../../../verify/database-names.js';
import type { Happening, Played } from '../../../verify/result.js';
import { type Overlap, overlaps } from '../../../verify/schedule.js';
import { verbOf } from '../../../verify/statement.js';
import { aroundFault, changeText, inputText, isInputAt, ownerOf, serverNames } from './phrases.js';
import type { View } from './view.js';

const mostLinks = { untilFault: 5, afterFault: 8, ofOverlap: 14 };

/**
 * Summarizes what the service did after the fault as a chain of events. For overlapping inputs, the chain covers the
 * whole overlap.
 */
export function storyOf(played: Played, lastInput: number, view: View): string {
  const { schedule, happenings } = played;
  const { words } = view;
  const { feed } = schedule;
  const { input, before, after } = aroundFault(schedule, happenings, lastInput);
  if (!overlaps(feed)) {
    const read = new Set(before.flatMap((each) => (each.kind === 'fetched' ? recordName(each) : [])));
    const links = after.flatMap((each) => linkOf(each, read, view) ?? []);
    return `${words.at(inputText(input, view))} ${words.afterwards} ${chainOf(links, mostLinks.afterFault, view).join(' → ')}.`;
  }
  return `${words.inOrder} ${overlapChainOf(played, feed, view).join(' → ')}.`;
}

function overlapChainOf({ schedule, happenings }: Played, feed: Overlap, view: View): string[] {
  const told = happenings.slice(Math.max(0, happenings.findIndex(isInputAt(feed.inputs[0] ?? 0, false))));
  const links = told.flatMap((each) => overlapLinkOf(each, feed, view) ?? []);
  // If there is only one kind of COMMIT, the heading already describes it in full.
  const commits = new Set(
    told.flatMap((each) => (each.kind === 'commit' ? changeText(commitOf(each.rows), view) : [])),
  );
  const [only] =
    commits.size === 1 &&
    schedule.faults.some((fault) => 'site' in fault && commits.has(changeText(fault.site.change, view)))
      ? commits
      : [];
  if (only) for (const [at, link] of links.entries()) links[at] = link.replace(only, 'COMMIT');
  return chainOf(links, mostLinks.ofOverlap, view);
}

/** Summarizes the events from the faulted input onward as one chain. */
export function shortStoryOf(played: Played, lastInput: number, view: View): string {
  const { schedule, happenings } = played;
  if (overlaps(schedule.feed)) return overlapChainOf(played, schedule.feed, view).join(' → ');
  const { before, after } = aroundFault(schedule, happenings, lastInput);
  const fault = happenings[happenings.length - after.length - 1];
  const read = new Set<string>();
  const linksOf = (some: readonly Happening[]) =>
    some.flatMap((each) => faultLinkOf(each, view) ?? linkOf(each, read, view) ?? []);
  const begin = linksOf([...before, ...(fault ? [fault] : [])]);
  // The first fetch of a record is not worth mentioning.
  const first = before.find((each) => each.kind === 'fetched');
  const known = first && view.words.story.brief.fetched(recordText(first, view.lang), false);
  const lead = begin.filter((link) => link !== known);
  const links = [...(lead.length > mostLinks.untilFault ? [lead[0] ?? '', '…', ...lead.slice(-3)] : lead)];
  return [...links, ...chainOf(linksOf(after), mostLinks.afterFault - 1, view)].join(' → ');
}

function faultLinkOf(happening: Happening, view: View): string | null {
  if (happening.kind !== 'fault' || happening.fault === 'error' || happening.fault === 'released') return null;
  const { brief } = view.words.story;
  if (happening.fault === 'lost-reply') return brief.lostReply;
  return (happening.fault === 'held' ? brief.held : brief.lostRequest)(changeText(happening.change, view));
}

function overlapLinkOf(happening: Happening, feed: Overlap, view: View): string | null {
  const { story } = view.words;
  const isRace = feed.way === 'race';
  if (happening.kind === 'input' && !happening.isRepeat && isRace) return inputText(happening.index, view);
  if (happening.kind === 'fetched') return story.brief.fetchedUpTo(recordText(happening, view.lang));
  if (happening.kind === 'fault' && happening.fault === 'held')
    return story.brief.held(changeText(happening.change, view));
  const [link, owner] = [linkOf(happening, new Set(), view), ownerOf(happening, feed, view.service)];
  if (link === null) return null;
  if (happening.kind === 'response' && isRace) return story.brief.responseTo(link, happening.index + 1);
  return owner === null ? link : story.ofInput(link, owner + 1);
}

function chainOf(links: string[], most: number, view: View): string[] {
  // Our final restart is mentioned only if the service does something after it.
  if (links.at(-1) === view.words.story.brief.restarted && links.length > 1) links.pop();
  const chain = withoutRepeats(links);
  if (chain.length === 0) return [view.words.story.brief.nothing];
  return chain.length > most ? [...chain.slice(0, most - 3), '…', ...chain.slice(-2)] : chain;
}

function linkOf(happening: Happening, read: Set<string>, view: View): string | null {
  const { brief } = view.words.story;
  if (happening.kind === 'broker' && happening.event.kind === 'offset-committed')
    return brief.offset(happening.event.offset);
  if (
    happening.kind === 'broker' &&
    happening.event.kind === 'transaction-ended' &&
    happening.event.outcome === 'abort'
  )
    return brief.aborted;
  const change = changeOf(happening);
  if (change) return changeText(change, view);
  switch (happening.kind) {
    case 'input':
      return brief.input(happening.index + 1, happening.isRepeat);
    case 'response':
      return happening.isCommand ? brief.exit(happening.status) : brief.response(happening.status);
    case 'fetched': {
      const record = recordName(happening);
      const link = brief.fetched(recordText(happening, view.lang), read.has(record));
      read.add(record);
      return link;
    }
    case 'fault':
      return happening.fault === 'error' ? brief.fails(changeText(happening.change, view)) : null;
    case 'statement-fault':
      return brief.fails(
        happening.shape === null
          ? view.words.story.login
          : statementIn(splitStatement(happening.shape).database, verbOf(happening.shape)),
      );
    case 'server':
      return brief[happening.what](serverNames[happening.server]);
    case 'garbage':
      return brief.garbage;
    case 'service':
      return happening.what === 'stopped' || happening.what === 'frozen' ? null : brief[happening.what];
    case 'exited':
      return brief.exits(happening.process);
    default:
      return null;
  }
}

/** Collapses a repeated sequence of up to three events, such as a retry loop, into `(a → b) ×11`. */
function withoutRepeats(links: readonly string[]): string[] {
  const chain: string[] = [];
  for (let at = 0; at < links.length; ) {
    const timesOf = (length: number) => {
      let end = at + length;
      while (end < links.length && links[end] === links[end - length]) end++;
      return Math.floor((end - at) / length);
    };
    const length = [1, 2, 3].find((each) => timesOf(each) > 1) ?? 1;
    const [times, loop] = [timesOf(length), links.slice(at, at + length).join(' → ')];
    chain.push(times === 1 ? loop : `${length > 1 ? `(${loop})` : loop} ×${times}`);
    at += times * length;
  }
  return chain;
}
