import { tokenize } from '../../../../servers/postgres/sql/lexer.ts';
import { findBlockRole } from '../../../../simulator/programs/inline/commands.ts';
import { splitInstructions } from '../../../../simulator/programs/inline/split.ts';

/** Indents code by its blocks, so that a line that is inserted or moved shows where it now belongs. */
export function reindent(lines: readonly string[]): string[] {
  const code = lines.join('\n');
  const continuedLines = findContinuedLines(code);
  const instructionsByLine = new Map(splitInstructions(code).map(({ line, words }) => [line, words]));
  let depth = 0;
  return lines.map((line, index) => {
    const instruction = instructionsByLine.get(index + 1);
    if (instruction === undefined) return line;
    const role = findBlockRole(instruction);
    if (role === 'starts-section') depth = 0;
    if (role === 'continues' || role === 'closes') depth = Math.max(0, depth - 1);
    const margin = '  '.repeat(depth);
    if (role && role !== 'closes') depth++;
    return continuedLines.has(index + 1) ? line : margin + line.trimStart();
  });
}

/** The 1-based lines that begin inside a token, such as a string. Their leading spaces belong to it. */
function findContinuedLines(code: string): Set<number> {
  const lines = tokenize(code).flatMap(({ start, text }) =>
    [...text.matchAll(/\n/g)].map(({ index }) => code.slice(0, start + index + 1).split('\n').length),
  );
  return new Set(lines);
}
