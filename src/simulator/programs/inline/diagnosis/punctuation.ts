// Other languages' comments, and unbalanced quotes and brackets.

import type { Token } from '../../../../servers/postgres/sql/lexer.ts';
import { isWord } from '../../../../servers/postgres/sql/split.ts';
import { endsInBrackets, toTree } from '../../../../servers/postgres/sql/tree.ts';
import { reservedWords } from '../commands.ts';
import { expectsMore, sqlVerbs } from '../sql-words.ts';
import { type Finding, type Source, spanOfMatch } from './source.ts';
import { isKeyword } from './vocabulary.ts';

const texts = {
  comment: (mark: string) => ({
    en: `a comment starts with --, not with ${mark}`,
    ru: `комментарий начинается с --, а не с ${mark}`,
  }),
  markup: (mark: string) => ({
    en: `${mark} is not part of the code; delete it`,
    ru: `${mark} — не часть кода; удалите`,
  }),
  wrapped: {
    en: 'write the statement by itself, without quotes, a call or a variable around it; a value in it is written :name',
    ru: 'запрос пишется сам по себе, без кавычек, вызова функции и переменной; значение в нём — это :имя',
  },
  openQuote: (quote: string) => ({ en: `the quote ${quote} has no pair`, ru: `у кавычки ${quote} нет пары` }),
  open: (bracket: string, closing: string) => ({
    en: `this "${bracket}" is never closed; add "${closing}"`,
    ru: `скобка «${bracket}» не закрыта; добавьте «${closing}»`,
  }),
  stray: (bracket: string) => ({
    en: `this "${bracket}" has no opening bracket`,
    ru: `у скобки «${bracket}» нет открывающей пары`,
  }),
};

export function* findForeignComments(source: Source): Iterable<Finding> {
  for (const match of source.masked.matchAll(/#+(?![>{#-])|\/{2,}|<!(?= )|(?<!\S)–/g)) {
    const at = spanOfMatch(match);
    if (match[0] === '//' || !isArithmetic(source, at.start)) yield { at, cause: texts.comment(match[0]), fix: '--' };
  }
  for (const token of source.tokens) {
    const [mark] = /^(?:"""|''')(?=\s*\p{L})/u.exec(token.text) ?? [];
    if (!mark || !source.beginsLine(token) || expectsMore(source.tokens.slice(0, source.tokens.indexOf(token))))
      continue;
    yield { at: token, cause: texts.comment(mark), fix: token.text.replaceAll(mark, '').replace(/^ */gm, '-- ') };
  }
  for (const match of source.masked.matchAll(
    /```\w*|(?<=^ *)(?:\d+[.)]|-) (?=(?:begin|insert|select|update|commit|if) ?\b)/gim,
  ))
    yield { at: spanOfMatch(match), cause: texts.markup(`"${match[0].trim()}"`), fix: '' };
}

/** `#` is also PostgreSQL's XOR. */
function isArithmetic(source: Source, offset: number): boolean {
  const statement = source.statementAt(offset);
  const line = source.restOfLine(offset);
  const [, operand, next] = source.tokens.filter(({ start, end }) => end > offset && start < line.end);
  if (
    !operand ||
    source.beginsLine(line) ||
    !isWord(statement?.tokens[0], 'select', 'insert', 'update', 'delete', 'with', 'create')
  )
    return false;
  if (operand.text === ':' || operand.text === '(') return true;
  if (next)
    return next.kind === 'operator'
      ? next.text !== ':' && /^[\w']+$/.test(operand.text)
      : isWord(next, 'from', 'where', 'as');
  return (
    operand.kind !== 'word' ||
    source.schema.tables.some(({ columns }) => columns?.some(({ name }) => name === operand.value))
  );
}

/** Such as `cursor.execute("INSERT ...")`. */
export function* findWrappedStatements(source: Source): Iterable<Finding> {
  for (const token of source.tokens) {
    if (!token.closed || !/^["']+\s*(?:insert into|select|update|delete from) /i.test(token.text)) continue;
    const first = source.tokens.find(({ start }) => start >= source.lineStart(token.start)) ?? token;
    const earlier = source.statementAt(first.start)?.tokens.filter(({ start }) => start < first.start) ?? [];
    if (expectsMore(earlier) || (isKeyword(first) && first.value !== 'execute') || first.kind === 'operator') continue;
    yield { at: source.restOfLine(first.start), cause: texts.wrapped, fix: token.value.replace(/^"|"$/g, '') };
  }
}

export function* findOpenQuote({ tokens, text }: Source): Iterable<Finding> {
  if (tokens.every(({ closed }) => closed)) return;
  // The quotes after the faulty one pair up wrongly, so the last one is not always the cause.
  const token = tokens.find(
    ({ text: quoted, closed, end }) =>
      /^['"]/.test(quoted) && (!closed || quoted.includes('\n') || /\w/.test(text.charAt(end))),
  );
  if (!token) return;
  const quote = token.text.charAt(0);
  const [, content] = /^.(\d+ [a-z]+|[\p{L}\w:-]+)(?!['"\p{L}\w:-])/u.exec(token.text) ?? [];
  const at = { start: token.start, end: token.start + 1 + (content?.length ?? 0) };
  yield { at, cause: texts.openQuote(quote), fix: content && quote + content + quote };
}

export function* findUnbalancedBrackets(source: Source): Iterable<Finding> {
  for (const { tokens } of source.statements) {
    const nodes = toTree(tokens);
    for (const token of nodes.filter(({ text }) => text === ')' || text === ']')) {
      const isDoubled = source.text[token.start - 1] === token.text;
      yield { at: token, cause: texts.stray(token.text), fix: isDoubled ? '' : undefined };
    }
    const bracket = endsInBrackets(tokens) && tokens.find(({ start }) => start === nodes.at(-1)?.start);
    if (!bracket) continue;
    const closing = bracket.text === '(' ? ')' : ']';
    const end = findListEnd(tokens.slice(tokens.indexOf(bracket)), source);
    const replaces = { start: end ?? 0, end: end ?? 0 };
    yield {
      at: bracket,
      cause: texts.open(bracket.text, closing),
      ...(end !== undefined && { fix: closing, replaces }),
    };
  }
}

/** Where a plain list ends. The end of a subquery or of a condition cannot be guessed. */
function findListEnd(tokens: readonly Token[], source: Source): number | undefined {
  if (sqlVerbs.has(tokens[1]?.value ?? '')) return undefined;
  const next = tokens.findIndex(
    (token) =>
      isWord(token, 'values', 'on', 'do', 'returning', 'from', 'where') ||
      (source.beginsLine(token) && isWord(token, ...sqlVerbs, ...reservedWords, 'effect')),
  );
  const list = next < 0 ? tokens : tokens.slice(0, next);
  return list.some((token) => isWord(token, 'and', 'or') || token.kind === 'other') ? undefined : list.at(-1)?.end;
}
