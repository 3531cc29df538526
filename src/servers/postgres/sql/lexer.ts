/** A range of a text in UTF-16 code units, counted from 0; `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

type TokenKind =
  /** A keyword or a name without quotes. */
  | 'word'
  /** A name in double quotes, also `U&"..."`, or a reserved word after a dot. */
  | 'identifier'
  /** A constant in single quotes, with its prefix (`E`, `B`, `X`, `N`, `U&`) if it has one. */
  | 'string'
  /** A constant between two `$$` or `$tag$`. */
  | 'dollar-string'
  | 'number'
  /** `$1`. */
  | 'parameter'
  /** `${name.path}` outside quotes. This is not SQL: the scenario language turns it into a parameter. */
  | 'expression'
  /** Also the data after `COPY ... FROM STDIN;` in a script; see {@link isCopyData}. */
  | 'comment'
  | 'operator'
  /** A character that starts no SQL token. */
  | 'other';

export interface Token extends Span {
  readonly kind: TokenKind;
  /** The source text, including quotes. */
  readonly text: string;
  /**
   * The normalized text: a word in lowercase, a quoted name or constant without its quotes. Escapes in `E'...'` and
   * `U&'...'` are not decoded.
   */
  readonly value: string;
  /** False for an unterminated quote or comment. */
  readonly closed: boolean;
}

type ScanResult = Omit<Token, 'start' | 'end' | 'text'> & { readonly end: number };

const spacePattern = /[ \t\n\r\f\v]+/y;
const wordPattern = /[A-Za-z_\u0080-\uffff][A-Za-z0-9_$\u0080-\uffff]*/y;
const numberPattern =
  /0[xX][0-9a-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*(?:\.(?!\.)\d*)?|\.\d+)(?:[eE][+-]?\d+)?/y;
const parameterPattern = /\$\d+/y;
const expressionPattern = /\$\{[^}\n]*\}/y;
const dollarTag = /\$(?:[A-Za-z_\u0080-\uffff][A-Za-z0-9_\u0080-\uffff]*)?\$/y;
const quotePrefix = /(?:[eE]|[bBxXnN]|[uU]&)?'|(?:[uU]&)?"/y;
const restOfLinePattern = /[ \t\r]*(?:--[^\n]*)?(?=\n)/y;
const copyEndMarker = '\n\\.';
const copyEndPattern = /\n\\\.(?=\r?\n|$)/g;
const operatorCharacters = '+-*/<>=~!@#%^&|`?';

/** Keywords that determine a statement's structure. After a dot they are names, as in `e.offset`. */
const reservedWords: ReadonlySet<string> = new Set([
  'select',
  'from',
  'where',
  'group',
  'having',
  'window',
  'order',
  'limit',
  'offset',
  'fetch',
  'for',
  'into',
  'with',
  'union',
  'intersect',
  'except',
  'distinct',
  'join',
  'using',
  'on',
  'returning',
  'values',
  'table',
  'case',
  'end',
]);

/** Tokenizes SQL as PostgreSQL's scanner does, but keeps comments as tokens. Never throws, even on invalid SQL. */
export function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  let offset = 0;
  let statementIndex = 0;
  const lastCopyEnd = text.lastIndexOf(copyEndMarker);
  while (offset < text.length) {
    offset = matchAt(spacePattern, text, offset)?.end ?? offset;
    if (offset >= text.length) break;
    // The fields are copied by name, because rest and spread would dominate the run time.
    const { kind, value, closed, end } = scan(text, offset);
    const isField = kind === 'word' && tokens.at(-1)?.text === '.' && reservedWords.has(value);
    tokens.push({
      kind: isField ? 'identifier' : kind,
      text: text.slice(offset, end),
      value,
      closed,
      start: offset,
      end,
    });
    offset = end;
    if (offset > lastCopyEnd || kind !== 'operator' || value !== ';') continue;
    const data = copiesFromStdin(tokens.slice(statementIndex)) ? scanCopyData(text, offset) : null;
    if (data) tokens.push(data);
    offset = data?.end ?? offset;
    statementIndex = tokens.length;
  }
  return tokens;
}

/** The first token that is no comment. It reads no further, so it suits long statements. */
export function findFirstToken(text: string): Token | undefined {
  let start = matchAt(spacePattern, text, 0)?.end ?? 0;
  while (start < text.length) {
    const token = scan(text, start);
    if (token.kind !== 'comment') return { ...token, start, text: text.slice(start, token.end) };
    start = matchAt(spacePattern, text, token.end)?.end ?? token.end;
  }
  return undefined;
}

function copiesFromStdin(statement: readonly Token[]): boolean {
  const words = statement.filter(({ kind }) => kind === 'word').map(({ value }) => value);
  return words[0] === 'copy' && words[words.indexOf('from') + 1] === 'stdin';
}

/** The token's value is then the data, without its end marker. */
export function isCopyData({ kind, text }: Token): boolean {
  return kind === 'comment' && text.startsWith('\n');
}

/** As in psql, the data starts on the next line, and ends at a line with only the marker. */
function scanCopyData(text: string, offset: number): Token | null {
  const start = matchAt(restOfLinePattern, text, offset)?.end;
  if (start === undefined) return null;
  copyEndPattern.lastIndex = start;
  const end = copyEndPattern.test(text) ? copyEndPattern.lastIndex : text.length;
  const data = text.slice(start, end);
  return { kind: 'comment', text: data, value: data.slice(1).replace(/\\\.$/, ''), closed: true, start, end };
}

function scan(text: string, offset: number): ScanResult {
  return (
    scanComment(text, offset) ??
    scanQuoted(text, offset) ??
    scanDollarQuoted(text, offset) ??
    fromMatch('word', matchAt(wordPattern, text, offset), lowercaseAscii) ??
    fromMatch('number', matchAt(numberPattern, text, offset)) ??
    fromMatch('parameter', matchAt(parameterPattern, text, offset)) ??
    fromMatch('expression', matchAt(expressionPattern, text, offset), withoutDelimiters) ??
    scanOperator(text, offset)
  );
}

function lowercaseAscii(word: string): string {
  return word.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/** Removes the dollar sign and the braces. */
function withoutDelimiters(expression: string): string {
  return expression.slice(2, -1);
}

function matchAt(pattern: RegExp, text: string, offset: number): { matchedText: string; end: number } | null {
  pattern.lastIndex = offset;
  const [matchedText] = pattern.exec(text) ?? [];
  return matchedText === undefined ? null : { matchedText, end: offset + matchedText.length };
}

function fromMatch(
  kind: TokenKind,
  match: { matchedText: string; end: number } | null,
  readValue: (matchedText: string) => string = (matchedText) => matchedText,
): ScanResult | null {
  return match && { kind, end: match.end, value: readValue(match.matchedText), closed: true };
}

function scanComment(text: string, offset: number): ScanResult | null {
  if (text.startsWith('--', offset)) {
    const line = /[^\n\r]*/y;
    const end = matchAt(line, text, offset)?.end ?? text.length;
    return { kind: 'comment', end, value: text.slice(offset + 2, end), closed: true };
  }
  if (!text.startsWith('/*', offset)) return null;
  // PostgreSQL's block comments nest.
  let depth = 1;
  let end = offset + 2;
  while (depth > 0 && end < text.length) {
    if (text.startsWith('/*', end)) depth++;
    else if (text.startsWith('*/', end)) depth--;
    else {
      end++;
      continue;
    }
    end += 2;
  }
  return { kind: 'comment', end, value: text.slice(offset + 2, depth === 0 ? end - 2 : end), closed: depth === 0 };
}

function scanQuoted(text: string, offset: number): ScanResult | null {
  const opening = matchAt(quotePrefix, text, offset);
  if (!opening) return null;
  const quote = opening.matchedText.slice(-1);
  const hasBackslashEscapes = /^e/i.test(opening.matchedText);
  let end = opening.end;
  let value = '';
  while (end < text.length) {
    const character = text.charAt(end);
    const isDoubledQuote = character === quote && text.charAt(end + 1) === quote;
    if (character === quote && !isDoubledQuote) break;
    if (hasBackslashEscapes && character === '\\') {
      value += text.slice(end, end + 2);
      end += 2;
    } else {
      value += character;
      end += isDoubledQuote ? 2 : 1;
    }
  }
  const closed = end < text.length;
  return { kind: quote === '"' ? 'identifier' : 'string', end: Math.min(end + 1, text.length), value, closed };
}

function scanDollarQuoted(text: string, offset: number): ScanResult | null {
  const tag = matchAt(dollarTag, text, offset);
  if (!tag) return null;
  const closing = text.indexOf(tag.matchedText, tag.end);
  if (closing < 0) return { kind: 'dollar-string', end: text.length, value: text.slice(tag.end), closed: false };
  const value = text.slice(tag.end, closing);
  return { kind: 'dollar-string', end: closing + tag.matchedText.length, value, closed: true };
}

function scanOperator(text: string, offset: number): ScanResult {
  let end = offset;
  while (end < text.length && operatorCharacters.includes(text.charAt(end))) {
    if (end > offset && (text.startsWith('--', end) || text.startsWith('/*', end))) break;
    end++;
  }
  if (end === offset) {
    const hasTwoCharacters = text.startsWith('::', offset) || text.startsWith(':=', offset);
    end += hasTwoCharacters ? 2 : 1;
  }
  const matchedText = text.slice(offset, end);
  const isKnownOperator = /^(?:[()[\],;:.]|::|:=|[-+*/<>=~!@#%^&|`?]+)$/.test(matchedText);
  return { kind: isKnownOperator ? 'operator' : 'other', end, value: matchedText, closed: true };
}
