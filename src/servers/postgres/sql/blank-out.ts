import type { Span } from './lexer.ts';

/** Replaces the spans with spaces, so that error positions still match the original text. */
export function blankOut(text: string, spans: readonly Span[]): string {
  const pieces: string[] = [];
  let copiedUpTo = 0;
  for (const { start, end } of spans.toSorted((one, other) => one.start - other.start)) {
    if (start < copiedUpTo) continue;
    pieces.push(text.slice(copiedUpTo, start), toSpaces(text.slice(start, end)));
    copiedUpTo = end;
  }
  return pieces.join('') + text.slice(copiedUpTo);
}

export function toSpaces(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}
