// Finds a challenge's solution in other published files, such as a lesson that shows the same fix.

import type { Challenge } from '../../simulator/scenario/challenge.ts';

/** A copy may have comments between its lines, so it may be this many times as long. */
const maxStretch = 4;

/** Reduces a text to its words, so that indentation, case, quotes and escaped line breaks do not hide a copy. */
export function toWords(text: string): string {
  const words = text.toLowerCase().replace(/(?:\\[nrt]|[^\p{L}\p{N}_<>=+*])+/gu, ' ');
  // As two words, it would contain SQL's COMMIT.
  return ` ${words.replaceAll('commit offset', 'commit_offset').trim()} `;
}

/** Returns a test of whether a text from `toWords` has the code of a winning solution. */
export function createSolutionFinder({ parts, testSolutions }: Challenge): (words: string) => boolean {
  const secrets = parts.flatMap(({ id, start, solution }) => {
    const texts = [solution, ...testSolutions.map(({ mustWin, texts: own }) => (mustWin ? own[id] : null))];
    const starterLines = toLines(start);
    const isInStarter = (lines: readonly string[]) => hasLines(joinLines(starterLines), lines);
    return (
      texts
        .map((text) => withoutSharedCommit(toLines(text ?? ''), starterLines))
        // If the fix only removes lines, a copy must have none in between.
        .map((lines) => (isInStarter(lines) ? [joinLines(lines)] : lines))
        .filter((lines) => lines.join('').trim() !== '' && !isInStarter(lines))
    );
  });
  return (words) => secrets.some((lines) => hasLines(words, lines));
}

/** Whether a text from `toWords` has one of the hints. */
export function hasHint({ hints }: Challenge, words: string): boolean {
  return hints
    .flatMap(({ en, ru }) => [en, ru].map(toWords))
    .some((hint) => hint.trim() !== '' && words.includes(hint));
}

function toLines(code: string): string[] {
  return code
    .split('\n')
    .map((line) => toWords(line.replace(/^\s*#.*|--.*/, '')))
    .filter((line) => line.trim() !== '');
}

function joinLines(lines: readonly string[]): string {
  return toWords(lines.join(''));
}

/** A lesson may leave the offset to auto-commit, and still give away the fix. */
function withoutSharedCommit(lines: readonly string[], starterLines: readonly string[]): readonly string[] {
  const endsWithCommit = (code: readonly string[]) => code.at(-1) === toWords('commit offset');
  return endsWithCommit(lines) && endsWithCommit(starterLines) ? lines.slice(0, -1) : lines;
}

/** Whether the lines occur in this order, close to each other. */
function hasLines(words: string, [first = '', ...rest]: readonly string[]): boolean {
  if (first === '') return false;
  const maxLength = maxStretch * [first, ...rest].join('').length;
  for (let start = words.indexOf(first); start >= 0; start = words.indexOf(first, start + 1)) {
    const nearby = words.slice(start, start + maxLength);
    // Neighboring lines share the space between them.
    let position = first.length - 1;
    const hasRest = rest.every((line) => {
      const found = nearby.indexOf(line, position);
      position = found + line.length - 1;
      return found >= 0;
    });
    if (hasRest) return true;
  }
  return false;
}
