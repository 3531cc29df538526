import type { PlaygroundContext } from '../../course/playground/context.ts';
import { describeWord } from './descriptions.ts';
import { type Cursor, ITEM, MERGE, Outline, pathOf } from './outline.ts';
import { allowedTypes, childSchema, type SchemaNode, schemaNodeAt } from './schema-place.ts';
import { type CompletionContext, commandsAt, keysAt, valuesAt, type Word } from './words.ts';

export interface Suggestion extends Omit<Word, 'meaning'> {
  readonly kind: 'key' | 'value';
  readonly description: string;
  /** The text to insert before the cursor, and after it. */
  readonly insert: readonly [beforeCursor: string, afterCursor: string];
}

export interface Completion {
  /** The word that a suggestion replaces. The editor filters the suggestions by it. */
  readonly from: number;
  readonly to: number;
  readonly suggestions: readonly Suggestion[];
}

type Candidate = Word & Pick<Suggestion, 'kind' | 'insert'>;
type Style = Cursor & { readonly column: number };

const mergeKey: Word = {
  label: MERGE,
  meaning: {
    en: 'Copies the keys of an anchored mapping, as in <<: *name.',
    ru: 'Копирует ключи словаря с якорем, например <<: *name.',
  },
};

/** Returns the completions at `offset`. The text need not be valid YAML, but must have LF line endings. */
export async function complete(
  { text, offset }: { readonly text: string; readonly offset: number },
  { lang }: Pick<PlaygroundContext, 'lang'>,
): Promise<Completion> {
  const { root, cursor } = new Outline(text, offset);
  if (!cursor) return { from: offset, to: offset, suggestions: [] };
  const from = offset - cursor.before.length;
  const column = from - text.slice(0, from).lastIndexOf('\n') - 1;
  const place = schemaNodeAt(pathOf(cursor.node));
  const suggestions = new Map<string, Suggestion>();
  for (const { meaning, ...candidate } of listCandidates({ root, node: cursor.node, place }, { ...cursor, column })) {
    if (suggestions.has(candidate.label)) continue;
    const description = candidate.declaredIn
      ? ''
      : (meaning?.[lang] ?? describeWord(candidate.label, place.keys, lang));
    suggestions.set(candidate.label, { ...candidate, description });
  }
  return { from, to: offset + cursor.after.length, suggestions: [...suggestions.values()] };
}

function listCandidates(context: CompletionContext, style: Style): Candidate[] {
  if (style.slot === 'line') return commandsAt(context, style.before).map(valueCandidate);
  const types = allowedTypes(context.place);
  const existingKeys = new Set(context.node.children.map(({ key }) => key));
  const isList = existingKeys.has(ITEM);
  const isMapping = style.slot === 'key' || (existingKeys.size > 0 && !isList);
  const values = types.has('scalar') && !isList && !isMapping ? valuesAt(context) : [];
  const keys = types.has('object') && !isList ? keysAt(context).filter(({ label }) => !existingKeys.has(label)) : [];
  const canMerge = keys.length > 0 && style.hasAnchor && !existingKeys.has(MERGE);
  return [
    ...values.map(valueCandidate),
    ...keys.map((word) => keyCandidate(word, childSchema(context.place, word.label), style)),
    ...(canMerge ? [keyCandidate(mergeKey, { ...context.place, forms: [] }, style)] : []),
    ...(types.has('array') && !isMapping ? itemCandidates(context, style) : []),
  ];
}

function valueCandidate(word: Word): Candidate {
  return { ...word, kind: 'value', insert: [word.label, ''] };
}

/** Builds the completion for a key, including the start of the mapping or list that must follow it. */
function keyCandidate(word: Word, valueSchema: SchemaNode, style: Style): Candidate {
  if (style.slot === 'value')
    return wrap('{ ', keyCandidate(word, valueSchema, { ...style, slot: 'key', isInFlow: true }), ' }');
  const key = (rest: string, after = ''): Candidate => ({ ...word, kind: 'key', insert: [word.label + rest, after] });
  if (style.hasColon) return key('');
  const types = allowedTypes(valueSchema);
  const mustBeCollection = types.size === 1 && !types.has('scalar');
  if (!mustBeCollection) return key(': ');
  if (style.isInFlow) return types.has('array') ? key(': [', ']') : key(': { ', ' }');
  return key(`:\n${' '.repeat(style.column + 2)}${types.has('array') ? '- ' : ''}`);
}

/** Returns the completions for a list item, adding the dash or brackets if they are missing. */
function itemCandidates({ root, node: parent, place }: CompletionContext, style: Style): Candidate[] {
  const item = { root, node: { key: ITEM, parent, children: [], value: '' }, place: childSchema(place, ITEM) };
  return style.slot === 'value'
    ? listCandidates(item, style).map((candidate) => wrap('[', candidate, ']'))
    : listCandidates(item, { ...style, column: style.column + 2 }).map((candidate) => wrap('- ', candidate, ''));
}

function wrap(opening: string, candidate: Candidate, closing: string): Candidate {
  const [beforeCursor, afterCursor] = candidate.insert;
  return { ...candidate, insert: [opening + beforeCursor, afterCursor + closing] };
}
