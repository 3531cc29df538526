import { LANGUAGES, type LocalText } from '../../common/model/text.js';
import { brokerId, databaseId, replicationOf } from './cast.js';
import type { CastMember, Moment, Picture, PictureChange } from './picture.js';

/**
 * For each cast member that a story brings in, the number of moments played when it first needs that member. The
 * others are there from the start, as is the whole cast of a run without remarks.
 */
export function entrancesOf(picture: Picture): Map<string, number> {
  const { cast, moments } = picture;
  if (!moments.some(({ say }) => say)) return new Map();
  const entrances = cast.flatMap((member): [string, number][] => {
    const index = moments.findIndex((moment) => isNeeded(picture, moment, member));
    if (index < 0) return [];
    // A question stands before its moment.
    return [[member.id, moments[index]?.question ? index : index + 1]];
  });
  // The picture is never empty.
  const first = Math.min(...entrances.map(([, at]) => at));
  return new Map(entrances.filter(([, at]) => at > first));
}

function storeOf(change: PictureChange): string[] {
  if (change.kind === 'row') return [databaseId(change.database)];
  return change.kind === 'record' ? [brokerId] : [];
}

function isNeeded(picture: Picture, moment: Moment, member: CastMember): boolean {
  const { actor, message, changes, text, notes = [], say, question } = moment;
  const involved = [actor, message?.to, replicationOf(picture, moment)?.from, ...changes.flatMap(storeOf)];
  if (involved.includes(member.id)) return true;
  return [text, ...notes, say, question?.text].some((each) => each && mentions(each, namesOf(member)));
}

/** A database often has the name of its service, so its tables stand for it. */
function namesOf(member: CastMember): string[] {
  if (member.kind === 'database') return member.tables.map(({ name }) => name);
  return [member.kind === 'broker' ? 'Kafka' : member.name];
}

function mentions(text: LocalText, names: readonly string[]): boolean {
  return LANGUAGES.some((lang) => text[lang].split(/[^\p{L}\p{N}_-]+/u).some((word) => names.includes(word)));
}
