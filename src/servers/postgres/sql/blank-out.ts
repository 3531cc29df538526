import type { Span } from './lexer.js';

/** Replaces the spans with spaces, so that error positions still match the original text. */
export function blankOut(text: string, spans: readonly Span[]): string {
  const pieces: string[] = [];
  let at = 0;
  for (const { start, end } of spans.toSorted((one, other) => one.start - other.start)) {
    if (start < at) continue;
    pieces.push(text.slice(at, start), toSpaces(text.slice(start, end)));
    at = end;
  }
  return pieces.join('') + text.slice(at);
}

export function toSpaces(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}
