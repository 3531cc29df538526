import type { Correction } from './corrections.ts';

/** Applies the corrections to a stored file. @throws unless the old lines of each correction occur exactly once. */
export function corrected(file: string, text: string, corrections: readonly Correction[]): string {
  return corrections
    .filter((correction) => correction.file === file)
    .reduce((before, correction) => replaced(before, correction), text);
}

function replaced(text: string, { file, old, new: instead }: Correction): string {
  const lines = text.split('\n');
  const places = lines.flatMap((_, start) =>
    old.every((line, index) => lines[start + index] === line) ? [start] : [],
  );
  const [place] = places;
  if (old.length === 0 || place === undefined || places.length > 1) {
    throw new Error(`corrections.ts: ${file} has these lines ${places.length} times, not once:\n${old.join('\n')}`);
  }
  return lines.toSpliced(place, old.length, ...instead).join('\n');
}
