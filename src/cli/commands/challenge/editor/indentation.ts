import { splitInstructions } from '../../../../simulator/programs/inline/split.js';

const handlerStartPattern = /^on /;
const blockStartPattern = /^(?:if|for|on|else)\b/;
const blockEndPattern = /^(?:else|end)\b/;

/** Indents code by its blocks, so that a line that is inserted or moved shows where it now belongs. */
export function reindent(lines: readonly string[]): string[] {
  const instructionsByLine = new Map(splitInstructions(lines.join('\n')).map(({ line, words }) => [line, words]));
  let depth = 0;
  return lines.map((line, index) => {
    const instruction = instructionsByLine.get(index + 1);
    // Leave continuation lines alone, because they may be inside a string literal.
    if (instruction === undefined) return line;
    if (handlerStartPattern.test(instruction)) depth = 0;
    if (blockEndPattern.test(instruction)) depth = Math.max(0, depth - 1);
    const margin = '  '.repeat(depth);
    if (blockStartPattern.test(instruction)) depth++;
    return margin + line.trimStart();
  });
}
