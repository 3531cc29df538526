import { splitInstructions } from '../../../simulator/programs/written/lines.js';

/** Indents code by its blocks, so that a line that is inserted or moved shows where it now belongs. */
export function reindent(lines: readonly string[]): string[] {
  const instructionsByLine = new Map(splitInstructions(lines.join('\n')).map(({ number, words }) => [number, words]));
  let depth = 0;
  return lines.map((line, index) => {
    const words = instructionsByLine.get(index + 1);
    // Leave continuation lines alone, because they may be inside a string literal.
    if (words === undefined) return line;
    if (/^on /.test(words)) depth = 0;
    if (/^(?:else|end)\b/.test(words)) depth = Math.max(0, depth - 1);
    const margin = '  '.repeat(depth);
    if (/^(?:if|for|on|else)\b/.test(words)) depth++;
    return margin + line.trimStart();
  });
}
