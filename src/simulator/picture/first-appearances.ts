import { LANGUAGES, type LocalText } from '../../common/model/text.ts';
import { brokerId, databaseId, findReplication } from './nodes.ts';
import type { Moment, Picture, PictureChange, PictureNode } from './picture.ts';

/**
 * Maps each participant or server that a lesson introduces to the moment at which it first appears. Nodes without an
 * entry are visible from the start, as are all nodes in a run without author remarks.
 */
export function findFirstAppearances(picture: Picture): Map<string, number> {
  const { cast, moments } = picture;
  if (!moments.some(({ say }) => say)) return new Map();
  const firstAppearances = cast.flatMap((node): [string, number][] => {
    const index = moments.findIndex((moment) => involvesNode(picture, moment, node));
    if (index < 0) return [];
    // A question is shown before its moment.
    return [[node.id, moments[index]?.question ? index : index + 1]];
  });
  // Always show at least one node.
  const earliest = Math.min(...firstAppearances.map(([, momentNumber]) => momentNumber));
  return new Map(firstAppearances.filter(([, momentNumber]) => momentNumber > earliest));
}

function changedServerIds(change: PictureChange): string[] {
  if (change.kind === 'row') return [databaseId(change.database)];
  return change.kind === 'record' ? [brokerId] : [];
}

function involvesNode(picture: Picture, moment: Moment, node: PictureNode): boolean {
  const { actor, message, changes, text, notes = [], say, question } = moment;
  const involvedIds = [
    actor,
    message?.to,
    findReplication(picture, moment)?.from,
    ...changes.flatMap(changedServerIds),
  ];
  if (involvedIds.includes(node.id)) return true;
  return [text, ...notes, say, question?.text].some((sentence) => sentence && mentions(sentence, mentionNames(node)));
}

/**
 * Returns the names by which a text can mention a node. A database often shares its service's name, so its table names
 * are used instead.
 */
function mentionNames(node: PictureNode): string[] {
  if (node.kind === 'database') return node.tables.map(({ name }) => name);
  return [node.kind === 'broker' ? 'Kafka' : node.name];
}

const wordSeparator = /[^\p{L}\p{N}_-]+/u;

function mentions(text: LocalText, names: readonly string[]): boolean {
  return LANGUAGES.some((lang) => text[lang].split(wordSeparator).some((word) => names.includes(word)));
}
