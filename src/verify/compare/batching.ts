import { sum } from '../../common/base/sum.ts';
import type { Difference, Item, Question } from './difference.ts';
import { sinkKey } from './entries.ts';
import { ignoreEntriesFor } from './roles/comparison-rules.ts';
import { scanTokens } from './scan.ts';

export interface BatchingContext {
  /** The values in the bodies of the backlog's inputs. */
  readonly values: readonly string[];
  readonly inputs: number;
  /** The tables written by fewer commits than in the baseline. */
  readonly rarelyWritten: ReadonlySet<string>;
}

/**
 * Returns the questions for a backlog whose differences could all result from batching, such as one summary row per
 * fetch, one call per batch or a batch counter. Returns null if batching cannot explain every difference.
 */
export function batchingQuestions(differences: readonly Difference[], batching: BatchingContext): Question[] | null {
  const groups = [...Map.groupBy(differences, ({ sink }) => sinkKey(sink)).values()];
  const isExplained = (group: readonly Difference[]) =>
    isMerged(group, batching) || group.every((difference) => isBatchIdOrCount(difference, batching));
  if (!groups.every(isExplained)) return null;
  return groups.flatMap((group) => {
    const entries = isMerged(group, batching) ? group.map(({ sink }) => sink.name) : group.flatMap(ignoreEntriesFor);
    return [...new Set(entries)].map((entry) => ({ entry, isByName: false, isOfGrouping: true, differences: group }));
  });
}

const itemValues = (item: Item): string[] => item.flatMap(([, value]) => value ?? []);
const splitWords = (texts: readonly string[]): string[] =>
  texts.flatMap((text) => [text, ...text.split(/[\s"',:=&[\]{}]+/)]);
const sumTexts = (texts: readonly string[]): number => sum(texts.map(Number));

/**
 * Whether several items were merged into fewer items that still contain every input value, or the sum of those values.
 */
function isMerged(group: readonly Difference[], { values, inputs }: BatchingContext): boolean {
  const count = group[0]?.count;
  if (!count || count.found === 0 || count.found >= count.expected) return false;
  // If events or calls are missing and nothing replaces them, they may be lost. They may have differed from the rest
  // only in an id or in binary data.
  if (group.every(({ kind, sink }) => kind === 'missing' && sink.kind !== 'table')) return false;
  const fieldsOnSide = (side: 'expected' | 'found', kind: Difference['kind']): Item =>
    group.flatMap((difference) => {
      if (difference.kind === 'changed') return difference.fields.map((field) => [field.field, field[side]] as const);
      return difference.kind === kind ? difference.item : [];
    });
  const removed = fieldsOnSide('expected', 'missing');
  const added = fieldsOnSide('found', 'extra');
  const keptWords = new Set(
    splitWords([
      ...itemValues(added),
      ...group.flatMap((difference) => (difference.kind === 'changed' ? itemValues(difference.item) : [])),
    ]),
  );
  // A number no larger than the backlog size may be an id or a batch size.
  const isFromInput = (word: string) => {
    const isSmallNumber = Number(word) <= inputs;
    return !isSmallNumber && values.some((value) => value === word || Number(value) === Number(word));
  };
  return [...Map.groupBy(removed, ([field]) => field)].every(([field, cells]) => {
    const lostWords = splitWords(itemValues(cells)).filter((word) => isFromInput(word) && !keptWords.has(word));
    if (lostWords.length === 0) return true;
    const addedCells = added.filter(([name]) => name === field);
    return sumTexts(itemValues(cells)) === sumTexts(itemValues(addedCells));
  });
}

/** Whether the difference is a batch id or a batch count, in a table written by fewer commits than in the baseline. */
function isBatchIdOrCount(difference: Difference, { inputs, rarelyWritten }: BatchingContext): boolean {
  const isId = (text: string | null) => scanTokens(text ?? '').some(({ kind }) => kind === 'id');
  const isNear = (one: string | null, other: string | null) =>
    Math.abs(Number(one ?? Number.NaN) - Number(other ?? Number.NaN)) < inputs;
  if (difference.kind !== 'changed') return false;
  const isRarelyWritten = rarelyWritten.has(difference.sink.name);
  return difference.fields.every(({ found, expected }) => {
    if (!isRarelyWritten) return false;
    const areIds = isId(found) && isId(expected);
    return areIds || isNear(found, expected);
  });
}
