import type { LookAlike } from '../model/diagnostic.ts';

/** Cyrillic letters and, at the same index, the Latin characters that they resemble. */
const cyrillic = 'АВЕЅІЈКМНОРСТХУЗаеѕіјорсхукмнтв';
const latin = 'ABESIJKMHOPCTXY3aesijopcxykmhtb';

/** Finds a known name that differs from `name` only in Cyrillic and Latin letters that look alike. */
export function findLookAlike(name: string, knownNames: readonly string[]): LookAlike | null {
  const latinName = toLatin(name);
  const meant = knownNames.find(
    (candidate) => candidate.length === name.length && candidate !== name && toLatin(candidate) === latinName,
  );
  if (meant === undefined) return null;
  const firstDifference = meant.split('').findIndex((letter, index) => letter !== name[index]);
  const letter = name.charAt(firstDifference);
  return { meant, letter, alphabet: cyrillic.includes(letter) ? 'cyrillic' : 'latin' };
}

export function toLatin(name: string): string {
  return name.replaceAll(/[\u0400-\u04ff]/g, (letter) => latin[cyrillic.indexOf(letter)] ?? letter);
}
