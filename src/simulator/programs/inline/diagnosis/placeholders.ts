// Parameters that are not written as `:name`, or have a wrong name.

import { findIntended } from '../../../../common/yaml/intended-word.ts';
import type { Span, Token } from '../../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../../servers/postgres/sql/split.ts';
import { expectsMore, isNamePrefix } from '../sql-words.ts';
import { parameterTexts } from './parameter-texts.ts';
import { type Finding, type Source, spanOf, spanOfMatch } from './source.ts';

const foreignForms = [
  /[$#:]?\{+ *[\w.:]* *\}+/,
  /%\(\w+\)[sd]|%[sd]\b/,
  /[@$&]\w+|\?\w*|:\d+/,
  /<\w+>/,
  /(?:::|: +|;)\w+|\w+:(?![:\w=])/,
  /:?\w+(?:\.\w+)*(?:\[['"]_+['"]\]|\.get\(['"]_+['"]\)|\.\w+(?:\(\))?)/,
];
const foreignPattern = new RegExp(`(?<![\\w:.@$])(?:${foreignForms.map(({ source }) => source).join('|')})`, 'g');
export const comparisonPattern = /^(?:[<>!]?=|<>?|>)$/;

export function* findForeignPlaceholders(source: Source): Iterable<Finding> {
  for (const match of source.masked.matchAll(foreignPattern)) {
    const at = spanOfMatch(match);
    const tokens = source.statementAt(at.start)?.tokens ?? [];
    const before = tokens.filter(({ start }) => start < at.start);
    // After a value, most of these characters are operators. In square brackets, a colon makes a slice.
    if (!(expectsMore(before) || isWord(before.at(-1), 'key')) || isWord(tokens[0], 'create', 'if', 'for')) continue;
    const line = source.masked.slice(source.lineStart(at.start), at.start);
    if (before.at(-1)?.text === '[' || /^ *(?:for|set $)|\binto $/i.test(line)) continue;
    const typed = source.slice(at);
    const words = typed.replace(/(?<=^%.*)[sd]$/, '').match(/[a-z_]\w*/gi) ?? [];
    const word = words.at(-1)?.replace(/^get(?=[A-Z_])/, '');
    const name = word ? findIntended(word, source.parameters) : guessName(at, source);
    if (/^\w+[.[]/.test(typed) && (!name || isTableName(words[0] ?? '', before, tokens, source))) continue;
    const isCall = source.masked[at.end] === '(' || typed.endsWith('()');
    if (isCall && (typed.startsWith('public.') || !source.context.fields.includes(name ?? ''))) continue;
    if (!name && /^[;&<]|:$/.test(typed)) continue;
    // `@n` is also the absolute value of a column.
    if (
      typed.startsWith('@') &&
      !source.context.fields.includes(name ?? '') &&
      source.schema.words.has(word ?? '') &&
      isWord(tokens[0], 'select')
    )
      continue;
    yield { at, cause: parameterTexts.foreign(typed, name), fix: name && `:${name}` };
  }
}

function isTableName(word: string, before: readonly Token[], tokens: readonly Token[], source: Source): boolean {
  const name = word.toLowerCase();
  if (source.schema.words.has(name) || isWord(before.at(-1), 'from', 'into', 'update', 'join', 'to', 'table'))
    return true;
  if (findIntended(name, ['excluded', ...source.schema.tables.map((table) => table.name)])) return true;
  if (['old', 'new'].includes(name) && before.some((token) => isWord(token, 'returning'))) return true;
  return tokens.some(({ value }, index) => value === name && !['.', '['].includes(tokens[index + 1]?.text ?? ''));
}

/** The field that has the name of the column which the value is compared with, or inserted into. */
function guessName({ start }: Span, source: Source): string | undefined {
  const insert = source.readInsert(source.statementAt(start));
  const position =
    insert?.values.findIndex((value) =>
      value.slice(0, value[0]?.value === 'f' ? 2 : 1).some((token) => token.start === start),
    ) ?? -1;
  const [, compared] = /\b(\w+) *[<>!=]+ *f?$/.exec(source.masked.slice(source.lineStart(start), start)) ?? [];
  const column = insert?.columns?.[position] ?? compared;
  return source.parameters.find((name) => name === column);
}

export function* findQuotedParameters(source: Source): Iterable<Finding> {
  for (const token of source.tokens) {
    if (!/^['"]/.test(token.text)) continue;
    const [, named] = /^(?:[:@$]|[$#]?\{+|%\(|" *\+ *)(\w+)(?:\}+|\)s| *\+ *")?$/.exec(token.value) ?? [];
    const guessed = guessName(token, source);
    // '{name}' is also an array or a JSON path.
    if (token.value.startsWith('{') && !guessed) continue;
    const isUnnamed = token.kind === 'string' && ['%s', '$1', guessed].includes(token.value);
    const name = isUnnamed ? guessed : source.parameters.find((parameter) => parameter === named?.toLowerCase());
    const hasPrefix = /^\W[f$:]$/.test(source.text.slice(token.start - 2, token.start));
    const at = { start: token.start - (hasPrefix ? 1 : 0), end: token.end };
    if (name)
      yield {
        at,
        cause: parameterTexts.quoted(token.value, name),
        fix: `:${name}`,
        mayRun: token.kind === 'string' && !hasPrefix && !/\bkey +$/i.test(source.text.slice(0, at.start)),
      };
  }
}

export function* findMisspelledParameters(source: Source): Iterable<Finding> {
  const { parameters, context, schema } = source;
  if (context.role !== 'poller' && context.fields.length === 0) return;
  for (const match of source.masked.matchAll(/(?<![:\w]):([a-z_]\w*)([- ]id\b)?/gi)) {
    const [typed, word = ''] = match;
    const value = word.toLowerCase();
    if (parameters.includes(value) || (schema.words.has(value) && source.masked.includes('*'))) continue;
    const name = findIntended(typed, parameters);
    if (name) yield { at: spanOfMatch(match), cause: parameterTexts.misspelled(typed, name), fix: `:${name}` };
  }
}

export function* findMissingColons(source: Source): Iterable<Finding> {
  for (const statement of source.statements) {
    for (const [token, next] of source.readInsert(statement)?.values ?? []) {
      const name = token?.kind === 'word' && !next && findIntended(token.value, source.parameters);
      if (name && !isWord(token, 'true', 'false', 'null', 'default'))
        yield { at: token, cause: parameterTexts.noColon(name), fix: `:${name}` };
    }
    yield* findSelfComparisons(statement.tokens, source);
  }
}

function* findSelfComparisons(tokens: readonly Token[], source: Source): Iterable<Finding> {
  for (const [index, operator] of tokens.entries()) {
    const left = tokens[index - 1];
    if (!comparisonPattern.test(operator.text) || left?.kind !== 'word' || !source.parameters.includes(left.value))
      continue;
    const prefix = tokens[index - 2];
    const hasColons = isOperator(prefix, ':') && isOperator(tokens[index + 1], ':');
    const [right, after] = tokens.slice(index + (hasColons ? 2 : 1));
    if (!right || !isWord(right, left.value) || (after?.kind === 'operator' && !/[,)]/.test(after.text))) continue;
    const cause = parameterTexts.itself(left.value);
    const tableCount = tokens.filter((token) => isWord(token, 'from', 'join', 'update', 'using')).length;
    // `SET n = n` is a way to lock a row, unless the input has a new value for it.
    const isLock =
      isWord(prefix, 'set') &&
      (!source.context.fields.includes(left.value) || source.slice(spanOf(tokens)).includes(`:${left.value}`));
    if (hasColons) yield { at: spanOf(tokens.slice(index - 2, index)), cause, fix: left.text, mayRun: true };
    else if (!isLock && (!isNamePrefix(prefix) || (isOperator(prefix, '.') && tableCount === 1)))
      yield { at: right, cause, fix: `:${right.text}`, mayRun: true };
  }
}
