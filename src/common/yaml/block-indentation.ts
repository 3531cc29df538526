import type { Span } from '../model/diagnostic.ts';

const headerPattern = /: +[|>][+-]? *(?:#.*)?$/;
const keyPattern = /^ *(?:- |#|[\p{L}\w-]+:(?: |$))/u;
/** Tells a line of code from a key that lacks its colon. */
const codePattern =
  /^ *(?:[A-Z]{2}|--|\)|(?:commit|insert|select|update|delete|if|else|end|for|on|send|respond|effect|wait)\b(?!-))/;

/** Finds the line that ended a block of text too early, if it caused the parser's error at `errorOffset`. */
export function findUnderIndentedLine(text: string, errorOffset: number): Span | null {
  const lines = [...text.matchAll(/^( *)\S.*/gm)].map(({ 0: content, 1: spaces = '', index }) => ({
    content,
    indent: spaces.length,
    start: index + spaces.length,
    end: index + content.length,
  }));
  const headerIndex = lines.findLastIndex(({ content, end }) => end <= errorOffset && headerPattern.test(content));
  const header = lines[headerIndex];
  const body = lines.slice(headerIndex + 1);
  if (!header) return null;
  const neededIndent = Math.max(header.indent + 1, body[0]?.indent ?? 0);
  const line = body.find(({ indent }) => indent < neededIndent);
  if (!line || errorOffset > line.end || keyPattern.test(line.content)) return null;
  const isText = line === body[0] || line.indent > header.indent || codePattern.test(line.content);
  return isText ? { start: line.start, end: line.end } : null;
}
