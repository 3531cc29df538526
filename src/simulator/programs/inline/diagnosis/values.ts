// Values that do not fit the columns that they are for.

import { findIntended } from '../../../../common/yaml/intended-word.ts';
import { isWord } from '../../../../servers/postgres/sql/split.ts';
import { isNamePrefix } from '../sql-words.ts';
import { type Finding, type Source, spanOf, spanOfMatch } from './source.ts';

const texts = {
  count: (values: number, table: string, columns: readonly string[]) => ({
    en: `the number of values (${values}) differs from the number of columns (${columns.length}): ${table} (${columns.join(', ')})`,
    ru: `число значений (${values}) не совпадает с числом колонок (${columns.length}): ${table} (${columns.join(', ')})`,
  }),
  order: (name: string, column: string, columns: readonly string[]) => ({
    en: `:${name} goes into the column ${column}; the values must follow the order of the columns: ${columns.join(', ')}`,
    ru: `:${name} попадает в колонку ${column}; значения должны идти в порядке колонок: ${columns.join(', ')}`,
  }),
  boolean: (column: string) => ({
    en: `${column} is a boolean; PostgreSQL needs true or false, not 1 or 0`,
    ru: `у ${column} тип boolean; PostgreSQL ждёт true или false, а не 1 или 0`,
  }),
  ambiguous: (column: string, table: string) => ({
    en: `in DO UPDATE, ${column} is ambiguous: the stored value is ${table}.${column}, and the new one is excluded.${column}`,
    ru: `в DO UPDATE имя ${column} неоднозначно: сохранённое значение — ${table}.${column}, а новое — excluded.${column}`,
  }),
  word: (typed: string, meant: string) => ({
    en: `no input has the value '${typed}'; did you mean '${meant}'?`,
    ru: `значения '${typed}' во входных данных нет; может быть, '${meant}'?`,
  }),
  quotedName: {
    en: 'single quotes make a text; write a name without them',
    ru: 'в одинарных кавычках пишут текст, а имя — без кавычек',
  },
  alias: (first: string, second: string) => ({
    en: `without a comma, ${second} is only a new name for ${first}`,
    ru: `без запятой ${second} — лишь новое имя для ${first}`,
  }),
};

export function* findMisplacedValues(source: Source): Iterable<Finding> {
  for (const statement of source.statements) {
    const insert = source.readInsert(statement);
    if (!insert?.columns || insert.values.flat().length === 0) continue;
    const { table, columns, values, hasColumnList } = insert;
    const at = spanOf(values.flat());
    const names = values.map((value) => /^:(\w+)$/.exec(source.slice(spanOf(value)))?.[1] ?? '');
    const index = names.findIndex(
      (name, position) => columns.includes(name) && name !== columns[position] && names[columns.indexOf(name)] !== name,
    );
    const column = columns[index];
    if (values.length > columns.length || (hasColumnList && values.length < columns.length))
      yield { at, cause: texts.count(values.length, table, columns) };
    else if (column !== undefined && (!hasColumnList || names.includes(column))) {
      const sorted = columns.slice(0, names.length);
      const fix = sorted.every((name) => names.includes(name))
        ? sorted.map((name) => `:${name}`).join(', ')
        : undefined;
      yield { at, cause: texts.order(names[index] ?? '', column, columns), fix, mayRun: true };
    }
  }
}

export function* findMisusedColumns(source: Source): Iterable<Finding> {
  const { masked, context, schema } = source;
  const tablesWith = (column: string) =>
    schema.tables.filter(({ columns }) => columns?.some(({ name }) => name === column));
  for (const match of masked.matchAll(/[01]\b(?<=(?<![:\w])(\w+) *(?:=|!=|<>) *.)/g)) {
    const [digit, column = ''] = match;
    const booleans = context.schema?.match(new RegExp(`\\b${column}\\s+bool`, 'gi'));
    if (booleans?.length === tablesWith(column).length)
      yield { at: spanOfMatch(match), cause: texts.boolean(column), fix: String(digit === '1') };
  }
  for (const [index, token] of source.tokens.entries()) {
    if (token.kind !== 'string' || !schema.words.has(token.value)) continue;
    const before = masked.slice(source.lineStart(token.start), token.start);
    const needsName =
      /(?:\b(?:into|update|set|listen|notify) |\b(?:conflict|into \w+) ?\([\w, ]*|^[^(]*(?<!distinct )\bfrom )$/i.test(
        before,
      );
    const isCompared =
      /\b(?:where|and) $/i.test(before) && source.tokens[index + 1]?.text === '=' && tablesWith(token.value).length > 0;
    if (needsName || isCompared) yield { at: token, cause: texts.quotedName, fix: token.value, mayRun: isCompared };
  }
  for (const match of masked.matchAll(/(?<=\b(?:select|returning) (?:\w+, *)*)(\w+) (\w+)/gi)) {
    const [, first = '', second = ''] = match;
    if (tablesWith(first).some((table) => tablesWith(second).includes(table)))
      yield { at: spanOfMatch(match), cause: texts.alias(first, second), fix: `${first}, ${second}`, mayRun: true };
  }
}

export function* findAmbiguousColumns(source: Source): Iterable<Finding> {
  for (const statement of source.statements) {
    const { tokens } = statement;
    const table = isWord(tokens[0], 'insert') && source.readInsert(statement)?.table;
    const start = tokens.findIndex((token) => isWord(token, 'set'));
    if (!table || start < 0) continue;
    for (const [index, token] of tokens.entries()) {
      const previous = tokens[index - 1];
      if (index <= start) continue;
      if (isWord(token, 'select', 'returning') || (token.text === '(' && isWord(previous, 'set'))) break;
      const isTarget = tokens[index + 1]?.text === '=' && (isWord(previous, 'set') || previous?.text === ',');
      if (
        isTarget ||
        isNamePrefix(previous) ||
        previous?.text === '::' ||
        /^[.([]$/.test(tokens[index + 1]?.text ?? '')
      )
        continue;
      if (isWord(token, ...(source.columnsOf(table) ?? [])))
        yield { at: token, cause: texts.ambiguous(token.text, table), fix: `${table}.${token.text}` };
    }
  }
}

/** A text that is compared with a value which it can never equal. The code may store its own spelling in a column. */
export function* findMisspelledWords({ tokens, masked, context: { words = [] }, schema }: Source): Iterable<Finding> {
  const strings = tokens.filter(({ kind }) => kind === 'string');
  const comparisons = strings.map(({ start }) =>
    /\b(?:where|and|or|when)[\s(]+(:?)[\w.]+ *(?:=|<>|!=|(?:not )?in \(['_, ]*) *$/i.exec(masked.slice(0, start)),
  );
  const stored = strings.filter((_, index) => !comparisons[index]).map(({ value }) => value);
  for (const [index, token] of strings.entries()) {
    const { value } = token;
    const [comparison, colon] = comparisons[index] ?? [];
    if (!comparison || words.includes(value) || (!colon && (stored.includes(value) || schema.words.has(value))))
      continue;
    const meant = findIntended(value, words);
    if (meant) yield { at: token, cause: texts.word(value, meant), fix: `'${meant}'`, mayRun: true };
  }
}
