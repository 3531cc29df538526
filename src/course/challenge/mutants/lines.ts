// Splits code and schemas into the units that a mutation changes.

import { codeTokens, isString } from '../../../servers/postgres/sql/code.ts';
import type { Span } from '../../../servers/postgres/sql/lexer.ts';
import { splitStatements } from '../../../servers/postgres/sql/split.ts';
import { splitInstructions } from '../../../simulator/programs/inline/split.ts';

/** An instruction or a statement, on one line and without comments. */
export interface Line {
  readonly text: string;
  /** As long as `text`, with the contents of quotes hidden, so that a pattern matches only code. */
  readonly masked: string;
  /** Its first words, numbered if several lines start with them. */
  readonly label: string;
  /** Its place in the original text. */
  readonly span: Span;
}

export function splitCode(code: string): Line[] {
  const spans = splitInstructions(code).map(({ start, text }) => ({ start, end: start + text.length }));
  return labelLines(code, spans, '');
}

export function splitSchema(schema: string): Line[] {
  const spans = splitStatements(schema).map(({ start, end }) => ({ start, end }));
  return labelLines(schema, spans, ';');
}

function labelLines(source: string, spans: readonly Span[], terminator: string): Line[] {
  const lines = spans.map((span) => ({ ...joinTokens(source.slice(span.start, span.end) + terminator), span }));
  const starts = lines.map(({ text }) => text.split(' ').slice(0, 3).join(' '));
  return lines.map((line, at) => {
    const occurrence = starts.slice(0, at + 1).filter((start) => start === starts[at]).length;
    return { ...line, label: occurrence === 1 ? `[${starts[at]}]` : `[${starts[at]} (${occurrence})]` };
  });
}

function joinTokens(source: string): Pick<Line, 'text' | 'masked'> {
  let text = '';
  let masked = '';
  let previousEnd = Number.POSITIVE_INFINITY;
  for (const token of codeTokens(source)) {
    const gap = token.start > previousEnd ? ' ' : '';
    const isQuoted = isString(token) || token.text.startsWith('"');
    text += gap + token.text;
    masked += gap + (isQuoted ? "'".repeat(token.text.length) : token.text);
    previousEnd = token.end;
  }
  return { text, masked };
}
