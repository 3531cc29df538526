// Misspelled keywords, and tables and columns that the schema lacks.

import { findIntended } from '../../../../common/yaml/intended-word.ts';
import type { Token } from '../../../../servers/postgres/sql/lexer.ts';
import { isName } from '../../../../servers/postgres/sql/names.ts';
import { isOperator, isWord } from '../../../../servers/postgres/sql/split.ts';
import { endsInBrackets } from '../../../../servers/postgres/sql/tree.ts';
import { continuesSql, expectsMore, isNamePrefix } from '../sql-words.ts';
import { comparisonPattern } from './placeholders.ts';
import type { Finding, Source, Statement } from './source.ts';
import { commonKeywords, isKeyword, schemaKeywords } from './vocabulary.ts';

const texts = {
  keyword: (typed: string, meant: string) => ({
    en: `SQL has no word "${typed}"; did you mean ${meant}?`,
    ru: `в SQL нет слова «${typed}»; может быть, ${meant}?`,
  }),
  table: (typed: string, tables: string) => ({
    en: `the schema has no table "${typed}"; its tables are: ${tables}`,
    ru: `в схеме нет таблицы «${typed}»; есть таблицы: ${tables}`,
  }),
  column: (typed: string, tables: string, columns: string) => ({
    en: `the schema gives ${tables} no column "${typed}"; the columns are: ${columns}`,
    ru: `в схеме у ${tables} нет колонки «${typed}»; есть колонки: ${columns}`,
  }),
  field: (name: string) => ({
    en: `without a colon, ${name} is a column, and there is none here; the parameter is :${name}`,
    ru: `без двоеточия ${name} — это колонка, а такой здесь нет; параметр пишется :${name}`,
  }),
  text: (typed: string) => ({
    en: `${typed} is read as a column, and there is none; a text needs single quotes`,
    ru: `${typed} читается как имя колонки, а такой нет; текст пишется в одинарных кавычках`,
  }),
};

export function* findMisspelledKeywords(source: Source): Iterable<Finding> {
  const isSchema = source.context.role === 'schema';
  for (const { tokens, command } of source.statements) {
    if (command || isWord(tokens[0], 'listen', 'unlisten', 'notify', 'savepoint', 'release', 'rollback')) continue;
    for (const [index, token] of tokens.entries()) {
      if (
        token.kind !== 'word' ||
        isKeyword(token) ||
        source.schema.words.has(token.value) ||
        isNamePrefix(tokens[index - 1])
      )
        continue;
      const meant = findIntended(token.value, isSchema ? schemaKeywords : commonKeywords)?.toUpperCase();
      if (meant && !(isSchema ? mayBeDefinedName(tokens, index, source) : mayBeName(tokens, index, meant)))
        yield { at: token, cause: texts.keyword(token.text, meant), fix: meant };
    }
  }
}

function mayBeDefinedName(tokens: readonly Token[], index: number, { masked }: Source): boolean {
  const previous = tokens[index - 1];
  if (index < 2) return index === 1 && !isWord(previous, 'create', 'alter');
  if (isWord(tokens[index + 1], 'key')) return false;
  if (!isWord(tokens[1], 'table') || /\b(?:type|domain|extension|select)\b/i.test(masked)) return true;
  return (
    previous?.kind !== 'word' ||
    (isKeyword(previous) && !isWord(previous, 'primary', 'not', 'null', 'text', 'integer', 'boolean'))
  );
}

function mayBeName(tokens: readonly Token[], index: number, meant: string): boolean {
  const previous = tokens[index - 1];
  const next = tokens[index + 1];
  if (isWord(previous, 'do', 'insert', 'delete', 'skip', 'is', 'for') || isWord(tokens[0], 'begin', 'start'))
    return false;
  if (meant === 'CONFLICT') return !isWord(previous, 'on') || isOperator(next, '.');
  if (isOperator(next, '('))
    return (
      !['VALUES', 'EXISTS', 'COUNT', 'COALESCE'].includes(meant) || isWord(previous, 'into', 'with', 'as', 'table')
    );
  if (isOperator(next, '.')) return meant !== 'EXCLUDED' || tokens.some((token) => isWord(token, 'from', 'as'));
  // A name is never followed directly by a value. It can have an alias, unless it is one.
  const followsValue = !expectsMore(tokens.slice(0, index));
  if (next?.kind === 'word') return !followsValue || (continuesSql(next) && !isWord(next, 'by', 'not'));
  return !next || (continuesSql(next) && !(followsValue && next.text === '*'));
}

export function* findUnknownNames(source: Source): Iterable<Finding> {
  const { schema, statements } = source;
  if (!schema.complete || statements.some(({ tokens }) => isWord(tokens[0], 'create', 'alter', 'do'))) return;
  const known = schema.tables.map(({ name }) => name);
  for (const statement of statements) {
    const { tokens } = statement;
    if (!isWord(tokens[0], 'select', 'insert', 'update', 'delete') || tokens.some((token) => isWord(token, 'with')))
      continue;
    const tables = tokens.filter((_, index) => namesTable(tokens, index));
    for (const table of tables) {
      const index = tokens.indexOf(table);
      const isCall = isOperator(tokens[index + 1], '(') && !isWord(tokens[index - 1], 'into');
      if (!isName(table) || isKeyword(table) || isCall || isOperator(tokens[index + 1], '.')) continue;
      if (!schema.words.has(table.value) && !table.value.startsWith('pg_'))
        yield {
          at: table,
          cause: texts.table(table.value, known.join(', ') || '-'),
          fix: findIntended(table.value, known),
        };
    }
    const hasTableList = /\b(?:from|using)\s+\w+(?:\s+\w+){0,2}\s*,/i.test(
      source.masked.slice(statement.start, statement.end),
    );
    if (!hasTableList && tables.every(({ value }) => source.columnsOf(value)))
      yield* findUnknownColumns(statement, [...new Set(tables.map(({ value }) => value))], source);
  }
}

function namesTable(tokens: readonly Token[], index: number): boolean {
  const previous = tokens[index - 1];
  if (isWord(previous, 'update')) return index === 1;
  if (!isWord(previous, 'from', 'into', 'join', 'using') || isNamePrefix(tokens[index - 2])) return false;
  // FROM is also a part of IS DISTINCT FROM, and of functions such as `extract`.
  const before = tokens.slice(0, index);
  const verbIndex = before.findLastIndex((token) => isWord(token, 'select', 'insert', 'update', 'delete'));
  return !isWord(tokens[index - 2], 'distinct') && !endsInBrackets(before.slice(verbIndex));
}

function* findUnknownColumns(statement: Statement, tables: readonly string[], source: Source): Iterable<Finding> {
  const { tokens } = statement;
  const columns = [...new Set(tables.flatMap((table) => source.columnsOf(table) ?? []))];
  const isOperand = (index: number) =>
    isOperator(tokens[index - 1], '.') || (expectsMore(tokens.slice(0, index)) && !isWord(tokens[index - 1], 'as'));
  const aliases = tokens
    .filter((_, index) => !isOperand(index) || isOperator(tokens[index + 1], '('))
    .map(({ value }) => value);
  const values = source.readInsert(statement)?.values.flat() ?? [];
  for (const [index, token] of tokens.entries()) {
    const { value } = token;
    const previous = tokens[index - 1];
    const next = tokens[index + 1];
    if (!isName(token) || isKeyword(token) || [...columns, ...tables, ...aliases].includes(value)) continue;
    if (/^(?:::?|collate|constraint|over|window)$/.test(previous?.value ?? '')) continue;
    if (next?.kind === 'string' || /^(?:\.|=>|:=)$/.test(next?.text ?? '')) continue;
    const isValue = values.includes(token) || comparisonPattern.test(previous?.text ?? '');
    const meant = findIntended(value, [...columns, 'true', 'false', 'NULL']);
    const isCalculated =
      /^[-+*/]$/.test(previous?.text ?? '') ||
      (next?.text === '=' && tokens[index + 2]?.kind === 'string' && !isWord(previous, 'set'));
    if (source.context.fields.includes(value) && (isValue || isCalculated || tables.length === 0))
      yield { at: token, cause: texts.field(value), fix: `:${value}` };
    else if (isValue && meant && !columns.includes(meant))
      yield { at: token, cause: texts.keyword(token.text, meant), fix: meant };
    else if (isValue && meant && source.parameters.includes(meant))
      yield { at: token, cause: texts.field(meant), fix: `:${meant}` };
    else if (isValue && !meant)
      yield { at: token, cause: texts.text(token.text), fix: `'${token.text.replaceAll('"', '')}'` };
    else if (tables.length > 0 && !(isWord(next, 'from') && endsInBrackets(tokens.slice(0, index))))
      yield {
        at: token,
        cause: texts.column(token.text.replaceAll('"', ''), tables.join(', '), columns.join(', ')),
        fix: meant,
      };
  }
}
