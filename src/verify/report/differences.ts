import type { Difference, Item } from '../compare/difference.ts';
import { flattenValue } from '../compare/entries.ts';
import { identifiesInput } from '../model/inputs.ts';
import { ellipsize, type ReportView } from './view.ts';

const displayLimits = { sinks: 5, items: 3, fields: 3, value: 60, item: 130 };
/** How many characters of a common prefix are shown before the first difference. */
const contextLength = 10;

/** A name or a value, in JSON or in any other text. */
const wordPattern = /[^\s"{}[\],:=&]+/g;
const jsonStart = /^\s*[[{"]/;
const protobufFieldPath = /^\.\d/;
const uuidWithFirstGroup = /\b([\da-f]{8})(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g;
const leadingLoneSurrogate = /^\p{Surrogate}/u;
const ambiguousWithoutQuotes = /^$|^NULL$|^\s|\s$/;

export interface SinkDifferences {
  readonly heading: string;
  readonly items: readonly { readonly sign: '+' | '-' | '~' | '…'; readonly text: string }[];
}

/** Groups differences by table, topic or stub, keeping the first few groups and items. The text is not escaped. */
export function differencesBySink(differences: readonly Difference[], view: ReportView): SinkDifferences[] {
  const { words } = view;
  const groups = [...Map.groupBy(differences, ({ sink }) => words.sink(sink))];
  const sinks = groups.slice(0, displayLimits.sinks).map(([name, group]): SinkDifferences => {
    const [first] = group;
    const countDiffers = first !== undefined && first.count.found !== first.count.expected;
    const hiddenCount = group.length - displayLimits.items;
    return {
      heading: countDiffers
        ? `${name}: ${words.count(first.sink.kind, first.count.found, first.count.expected)}`
        : name,
      items: [
        ...group.slice(0, displayLimits.items).map((difference) => formatDifference(difference, group, view)),
        ...(hiddenCount > 0 ? [{ sign: '…', text: words.more(hiddenCount) } as const] : []),
      ],
    };
  });
  const hiddenCount = groups.length - sinks.length;
  return hiddenCount > 0 ? [...sinks, { heading: `… ${words.more(hiddenCount)}`, items: [] }] : sinks;
}

export function differenceLines(differences: readonly Difference[], view: ReportView): string[] {
  const { added, removed, changed, quiet } = view.paint;
  const colors = { '+': added, '-': removed, '~': changed, '…': quiet };
  return differencesBySink(differences, view).flatMap(({ heading, items }) => [
    ...view.item(heading, 4),
    ...items.flatMap(({ sign, text }) => view.data(`${sign} ${text}`, 6).map(colors[sign])),
  ]);
}

/** Formats one difference with its table, topic or stub. The text is not escaped. */
export function differenceText(difference: Difference, view: ReportView): string {
  const { sink, count, kind } = difference;
  const { words } = view;
  const showsCounts = kind !== 'changed' && count.found !== count.expected;
  const countsPrefix = showsCounts ? `${words.count(sink.kind, count.found, count.expected)}; ` : '';
  return `${words.sink(sink)}: ${countsPrefix}${formatDifference(difference, [], view).text}`;
}

function formatDifference(
  difference: Difference,
  siblings: readonly Difference[],
  view: ReportView,
): SinkDifferences['items'][number] {
  const { words } = view;
  const item = itemText(difference.item, tellingWords(difference, siblings, view));
  if (difference.kind === 'extra') return { sign: '+', text: `${words.extra}: ${item}` };
  if (difference.kind === 'missing') return { sign: '-', text: `${words.missing}: ${item}` };
  if (difference.kind === 'early') return { sign: '~', text: words.arrivedEarly(item, itemText(difference.before)) };
  const changes = difference.fields.map(({ field, found, expected }) => {
    const startIndex = excerptStart(found ?? '', expected ?? '');
    return words.changed(
      ellipsize(field, displayLimits.value),
      valueText(found, startIndex),
      valueText(expected, startIndex),
    );
  });
  return {
    sign: '~',
    text: [item, view.truncateList(changes, displayLimits.fields).join('; ')].filter(Boolean).join(': '),
  };
}

/**
 * `isTelling` selects the words that tell this item from others. If the item must be cut, the first such word of each
 * field stays.
 */
export function itemText(item: Item, isTelling: (word: string, field: string) => boolean = () => false): string {
  // Each field takes at least one character, so the length limit also bounds the number of fields to format.
  const fields = item.filter(([, value]) => value !== null).slice(0, displayLimits.item);
  const parts = fields.map(([field, value]) => {
    const text = formatProtobuf(value ?? '');
    const word = text.matchAll(wordPattern).find(([candidate]) => isTelling(candidate, field));
    const isCut = word !== undefined && word.index + word[0].length >= displayLimits.value;
    const startIndex = isCut ? Math.max(0, word.index - 2 * contextLength) : 0;
    return { text: `${field}=${valueText(text, startIndex)}`, isTelling: word !== undefined };
  });
  const join = (selected: typeof parts) => selected.map(({ text }) => text).join(', ');
  const isTellingCut =
    join(parts.slice(0, parts.findLastIndex((part) => part.isTelling) + 1)).length > displayLimits.item;
  const ordered = isTellingCut
    ? parts.toSorted((one, other) => Number(other.isTelling) - Number(one.isTelling))
    : parts;
  return ellipsize(join(ordered), displayLimits.item);
}

/** Selects the words that a similar item lacks. If there is none, selects the values that only one input has. */
function tellingWords({ item }: Difference, siblings: readonly Difference[], { service }: ReportView) {
  const otherItem = siblings.find((sibling) => sibling.item !== item)?.item;
  if (!otherItem) return (word: string) => identifiesInput(service, word);
  const otherWords = new Map(otherItem.map(([field, value]) => [field, new Set(value?.match(wordPattern))]));
  return (word: string, field: string) => !otherWords.get(field)?.has(word);
}

/**
 * Formats a Protobuf value as `{1: 5f0c2d1e…, 2: paid, 3.1: 70}`, shortening UUIDs to save space. Other values are
 * unchanged.
 */
function formatProtobuf(value: string): string {
  const leaves = jsonStart.test(value) ? [] : flattenValue('', value);
  if (!protobufFieldPath.test(leaves[0]?.path ?? '')) return value;
  const fields = leaves.slice(0, displayLimits.item).map(({ path, text }) => `${path.slice(1)}: ${text}`);
  return `{${fields.join(', ').replace(uuidWithFirstGroup, '$1…')}}`;
}

/** Where to start showing two long values with a common prefix: shortly before they differ. */
function excerptStart(one: string, other: string): number {
  let prefixLength = 0;
  while (prefixLength < one.length && one[prefixLength] === other[prefixLength]) prefixLength++;
  return prefixLength < displayLimits.value - contextLength ? 0 : prefixLength - contextLength;
}

function valueText(value: string | null, startIndex = 0): string {
  if (value === null) return 'NULL';
  const text = ellipsize(
    startIndex > 0 ? `…${value.slice(startIndex).replace(leadingLoneSurrogate, '')}` : value,
    displayLimits.value,
  );
  return ambiguousWithoutQuotes.test(text) ? `"${text}"` : text;
}
