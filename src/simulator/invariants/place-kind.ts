// A topic, a table and a group can have the same name, so a message must say which one it means.

import type { LocalText } from '../../common/model/text.ts';
import type { Evidence } from './invariant.ts';

const russianNouns: Readonly<Record<string, string>> = { topic: 'топике', table: 'таблице', group: 'группе' };

/** Adds the argument `placeKind` for human-readable reports only. */
export function withPlaceKind<Piece extends Pick<Evidence, 'args' | 'shownArgs'>>(
  placeKind: 'topic' | 'table' | 'group',
  evidence: Piece,
): Piece {
  return { ...evidence, shownArgs: { ...(evidence.shownArgs ?? evidence.args), placeKind } };
}

/** Adds the argument `isRemoved`, for evidence about records that compaction or retention has removed from their topic. */
export function withRemovedRecords<Code extends string>(evidence: Evidence<Code>): Evidence<Code> {
  return withPlaceKind('topic', { ...evidence, shownArgs: { ...evidence.args, isRemoved: 'yes' } });
}

/** Completes "in ...", for example with `topic orders`. */
export function placeText(kind: string | undefined, name = ''): LocalText {
  return kind ? { en: `${kind} ${name}`, ru: `${russianNouns[kind]} ${name}` } : { en: name, ru: name };
}
