// Syntax highlighting for a challenge's code and schemas, shared by the terminal and the page.

import { type Token, tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { hasCommandForm } from '../../../simulator/programs/inline/commands.ts';

type SyntaxKind = 'plain' | 'keyword' | 'parameter' | 'literal' | 'comment';

export interface SyntaxSpan {
  readonly kind: SyntaxKind;
  readonly text: string;
}

const keywords = new Set(
  `after all alter and any as asc before begin between by call case cast check commit conflict constraint create default
  delete desc distinct do drop each else end except exclusive execute exists false for foreign from function group having
  if in index insert interval into is isolation join key language left level like limit lock locked matched merge mode no
  not nothing nowait null offset on or order primary procedure references release replace returning returns rollback row
  respond rows savepoint select send set share skip start table then to transaction trigger true truncate union unique update using
  values when where with`.split(/\s+/),
);
const errorSection = /^\s*on\s+(?:duplicate|bad\s+data|any\s+error)\b/i;

/** Splits each line into spans. Joined together, they are exactly the line, even if the code is invalid. */
export function highlight(text: string): SyntaxSpan[][] {
  const tokens = tokenize(text);
  const lines: SyntaxSpan[][] = [[]];
  const add = (kind: SyntaxKind, part: string) => {
    for (const [index, piece] of part.split('\n').entries()) {
      if (index > 0) lines.push([]);
      if (piece !== '') lines.at(-1)?.push({ kind, text: piece });
    }
  };
  let highlightedUpTo = 0;
  for (const [index, token] of tokens.entries()) {
    const span = token.start < highlightedUpTo ? null : classify(token, tokens[index + 1], text);
    if (!span) continue;
    add('plain', text.slice(highlightedUpTo, token.start));
    add(span.kind, span.text);
    highlightedUpTo = token.start + span.text.length;
  }
  add('plain', text.slice(highlightedUpTo));
  return lines;
}

function classify(
  { kind, value, text, start, end }: Token,
  next: Token | undefined,
  source: string,
): SyntaxSpan | null {
  const startsParameter = text === ':' && next?.kind === 'word' && next.start === end;
  if (startsParameter) return { kind: 'parameter', text: text + next.text };
  if (kind === 'comment') return { kind, text };
  if (kind === 'string' || kind === 'dollar-string') return { kind: 'literal', text };
  if (kind !== 'word' || !(keywords.has(value) || startsCommand(source, start))) return null;
  return { kind: 'keyword', text: errorSection.exec(source.slice(start))?.[0] ?? text };
}

function startsCommand(source: string, offset: number): boolean {
  const [line = ''] = source.slice(source.lastIndexOf('\n', offset) + 1).split('\n', 1);
  return source.startsWith(line.trim(), offset) && hasCommandForm(line.replace(/--.*/, '').trim());
}
