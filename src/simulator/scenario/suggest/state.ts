// Completes an expected state that leaves out a level, such as the partition in `log: {orders: []}`.

import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { inBraces, toFlowText, toPairText } from '../../../common/yaml/flow-text.ts';
import { findIntended } from '../../../common/yaml/intended-word.ts';
import { pairsOf, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import { unsignedInteger } from '../../../common/yaml/rules.ts';
import { topicsOf } from '../../trace/world-event.ts';
import { childOf, textOf } from '../expand/nodes.ts';
import { expectedRecord } from '../grammar/expectation.ts';
import { findByName, type SymbolTable } from '../link/symbol-table.ts';

type Level = 'group' | 'topic' | 'partition' | 'member';

const levelsByKey: ReadonlyMap<string, readonly Level[]> = new Map([
  ['offsets', ['group', 'topic', 'partition']],
  ['lag', ['group', 'topic', 'partition']],
  ['assignment', ['group', 'member']],
  ['log', ['topic', 'partition']],
  ['high-watermark', ['topic', 'partition']],
  ['last-stable-offset', ['topic', 'partition']],
  ['replicas', ['topic', 'partition']],
]);

export function suggestStateForms(state: Node | undefined, symbols: SymbolTable): void {
  const { reader } = symbols;
  for (const pair of state ? pairsOf(state) : []) {
    const value = valueNode(pair);
    const span = spanOf(value);
    if (!reader.hasErrorIn(span)) continue;
    if (textOf(pair.key) === 'tables') suggestTables(value, symbols);
    if (textOf(pair.key) === 'log' || textOf(pair.key) === 'records') suggestEventIds(value, symbols);
    const levels = levelsByKey.get(textOf(pair.key));
    if (!levels) continue;
    const choices: number[] = [];
    const text = complete(value, levels, '', choices, symbols);
    if (choices.length > 0 && !choices.includes(0))
      reader.addHelp(span, { edit: { span, text, isExample: choices.some((count) => count > 1) } });
  }
}

/** Inserts the first possible name at each missing level, and adds the number of possible names to `choices`. */
function complete(
  node: Node,
  levels: readonly Level[],
  parent: string,
  choices: number[],
  symbols: SymbolTable,
): string {
  const [level, ...deeper] = levels;
  if (!level) return toFlowText(node);
  const pairs = pairsOf(node);
  const names = listNames(level, parent, symbols);
  const belongsDeeper = (key: string) => {
    if (level === 'partition' || unsignedInteger.test(key))
      return (level === 'partition') !== unsignedInteger.test(key);
    return (
      !names.includes(key) && deeper[0] !== undefined && listNames(deeper[0], names[0] ?? '', symbols).includes(key)
    );
  };
  const entry = (name: string, value: Node) => `${name}: ${complete(value, deeper, name, choices, symbols)}`;
  if (isMap(node) && !pairs.some(({ key }) => belongsDeeper(textOf(key))))
    return inBraces(pairs.map((pair) => entry(toFlowText(pair.key), valueNode(pair))));
  choices.push(names.length);
  return inBraces([entry(names[0] ?? '', node)]);
}

/** `parent` is the name at the level above. Two partitions are enough to show that there is a choice. */
function listNames(level: Level, parent: string, symbols: SymbolTable): readonly string[] {
  if (level === 'group') return symbols.groups.map(({ name }) => name);
  if (level === 'member') return symbols.membersOf(parent);
  if (level === 'partition') return symbols.partitionCount(parent) > 1 ? ['0', '1'] : ['0'];
  const group = findByName(symbols.groups, parent) ?? findByName(symbols.groups, symbols.groupOfConsumer(parent) ?? '');
  return group ? topicsOf(group) : symbols.topics.map(({ name }) => name);
}

const rowsAdvice = {
  en: 'list the rows, each as a list of values or as a mapping from columns to values',
  ru: 'перечислите строки: каждая — список значений или словарь «колонка: значение»',
};

/** Completes `payments: [...]`, and flattens `shop: {payments: [...]}`. */
function suggestTables(tables: Node, symbols: SymbolTable): void {
  const { reader } = symbols;
  for (const pair of pairsOf(tables)) {
    const name = textOf(pair.key);
    const value = valueNode(pair);
    if (isMap(value) && findByName(symbols.databases, name)) {
      const entries = pairsOf(value).map((table) => `${name}.${toPairText(table)}`);
      const edit = { span: spanOf(tables), text: inBraces(entries) };
      reader.addHelp(spanOf(pair.key), pairsOf(tables).length === 1 ? { edit } : {});
      continue;
    }
    suggestDatabase(pair.key, symbols);
    const rows = isSeq(value) ? (value.items as Node[]) : [];
    if (isScalar(value)) reader.addHelp(spanOf(value), { advice: rowsAdvice, edit: undefined });
    for (const row of rows.filter(isScalar))
      reader.addHelp(spanOf(row), { advice: rowsAdvice, edit: { span: spanOf(row), text: `[${toFlowText(row)}]` } });
  }
}

export function suggestDatabase(name: Node, { databases, reader }: SymbolTable): void {
  const table = textOf(name);
  const [owner, other] = table.includes('.') ? [] : databases.filter(({ tables }) => tables?.includes(table) ?? true);
  const span = spanOf(name);
  if (owner) reader.addHelp(span, { edit: { span, text: `${owner.name}.${table}`, isExample: other !== undefined } });
}

const recordAdvice = {
  en: 'an expected record is its event id, or a mapping with keys such as "event", "key" and "value"',
  ru: 'ожидаемая запись — это id события или словарь с ключами вроде "event", "key" и "value"',
};

/** Reads an expected record that is written as its payload, such as `{order_id: o1}`. */
function suggestEventIds(node: Node, symbols: SymbolTable): void {
  for (const pair of pairsOf(node)) suggestEventIds(valueNode(pair), symbols);
  for (const record of isSeq(node) ? (node.items as Node[]) : []) {
    const pairs = pairsOf(record);
    const [first] = pairs;
    if (!first || pairs.some(({ key }) => findIntended(textOf(key), Object.keys(expectedRecord.fields)))) continue;
    const id = childOf(record, 'event_id');
    const edit = { span: spanOf(record), text: toFlowText(id ?? valueNode(first)), isExample: !id };
    symbols.reader.addHelp(edit.span, { advice: recordAdvice, edit });
  }
}
