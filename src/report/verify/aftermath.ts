import { recordText } from '../../model/place-text.js';
import { recordName } from '../../model/record.js';
import type { Happening, Played } from '../../verify/result.js';
import { aroundFault, changeOf, changeText } from './phrases.js';
import type { View } from './view.js';

const mostLinks = 8;

/** What the service has done after the fault, as a short chain. */
export function aftermathOf({ schedule, happenings }: Played, lastInput: number, view: View): string[] {
  const { before, after } = aroundFault(schedule, happenings, lastInput);
  const read = new Set(before.flatMap((each) => (each.kind === 'fetched' ? recordName(each) : [])));
  const links: string[] = [];
  for (const happening of after) {
    const link = linkOf(happening, read, view);
    if (link !== null) links.push(link);
  }
  // The restart before a difference counts is news only if the service then does something.
  if (links.at(-1) === view.words.story.brief.restarted && links.length > 1) links.pop();
  const chain = withoutRepeats(links);
  if (chain.length === 0) return [view.words.story.brief.nothing];
  return chain.length > mostLinks ? [...chain.slice(0, mostLinks - 3), '…', ...chain.slice(-2)] : chain;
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
      return brief.response(happening.status);
    case 'fetched': {
      const record = recordName(happening);
      const link = brief.fetched(recordText(happening, view.lang), read.has(record));
      read.add(record);
      return link;
    }
    case 'fault':
      return happening.fault === 'error' ? brief.fails(changeText(happening.change, view)) : null;
    case 'service':
      return happening.what === 'stopped' || happening.what === 'frozen' ? null : brief[happening.what];
    case 'exited':
      return brief.exits(happening.process);
    default:
      return null;
  }
}

/** A retry repeats up to three links: `(a → b) ×11`. */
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
