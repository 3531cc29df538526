import { compareStrings } from '../../common/base/compare.ts';

/** Alphabetical order for English and Russian names. It avoids `Intl`, whose order depends on the machine. */
export function comparePaths(one: string, other: string): number {
  return compareStrings(toSortKey(one), toSortKey(other)) || compareStrings(one, other);
}

function toSortKey(path: string): string {
  const latinAccents = /(?<=[a-z])\p{M}+/gu;
  const letters = path.toLowerCase().normalize('NFD').replace(latinAccents, '').normalize('NFC').replaceAll('ё', 'е');
  // The separator sorts first, so that a pattern lists files in the same order as their folder.
  return letters.replaceAll('/', '\0');
}
