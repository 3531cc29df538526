// Prints code with line numbers.
import { align } from '../../../common/base/align.ts';
import { limits } from '../../../common/base/limits.ts';
import type { Listing } from '../../engine/listings/find-listings.ts';
import type { Formatter } from '../formatter.ts';

const en = {
  title: (names: string) => `Code of ${names}`,
  forEachRecord: ', for each record',
  atLine: (name: string, line: number) => `${name} (line ${line})`,
  crashesBefore: (line: number, text: string) => `before line ${line}: ${text}`,
  crashesAtEnd: 'after the last line',
};

const ru: typeof en = {
  title: (names) => `Код ${names}`,
  forEachRecord: ' для каждой записи',
  atLine: (name, line) => `${name} (строка ${line})`,
  crashesBefore: (line, text) => `перед строкой ${line}: ${text}`,
  crashesAtEnd: 'после последней строки',
};

export const listingTexts = { en, ru };

const longListPattern = /\(([^(),]+)(?:,[^(),]+){3,}\)/g;

/** An author's code stays as written. The column lists of a built-in program are too long for a terminal. */
export function splitListing({ text, source }: Listing): string[] {
  return (source === 'built-in' ? text.replace(longListPattern, '(…)') : text).split('\n');
}

/** Participants with the same code share one listing. */
export function groupListings(listings: ReadonlyMap<string, Listing>): { names: string[]; listing: Listing }[] {
  const groups = new Map<string, { names: string[]; listing: Listing }>();
  for (const [name, listing] of listings)
    groups.set(listing.text, { names: [...(groups.get(listing.text)?.names ?? []), name], listing });
  return [...groups.values()];
}

/** A title, and the numbered lines. */
export function listingLines(names: readonly string[], listing: Listing, format: Formatter): string[] {
  const { title, forEachRecord } = listingTexts[format.language];
  return [
    ...format
      .item(title(names.join(', ')) + (listing.role === 'handler' ? forEachRecord : ''), 0)
      .map(format.paint.heading),
    ...splitListing(listing).flatMap((text, index) => codeLine(String(index + 1).padStart(4), text, format)),
  ];
}

/** One line of code after its gutter. A long line wraps, with a hanging indent. */
export function codeLine(gutter: string, text: string, format: Formatter, paint = format.paint.code): string[] {
  if (text.trim() === '') return [format.paint.quiet(gutter)];
  const margin = gutter.length + 2;
  const indentation = Math.min(text.length - text.trimStart().length, Math.floor(format.columns / 4));
  const [first = '', ...rest] = format.item(text.trim().replaceAll('\t', ' '), margin + indentation);
  return [format.paint.quiet(gutter) + paint(first.slice(gutter.length)), ...rest.map((line) => paint(line))];
}

/** A unified diff, with the line numbers of both sides. */
export function listingDiffLines(left: Listing, right: Listing, format: Formatter): string[] {
  const number = (listing: Listing) => splitListing(listing).map((text, index) => ({ text, line: index + 1 }));
  const pairs = align(
    number(left),
    number(right),
    (one, other) => (one.text.trim() === other.text.trim() ? 1 : -1),
    limits.report.comparedPairs,
  );
  const column = (side: { readonly line: number } | null) => String(side?.line ?? '').padStart(3);
  return pairs.flatMap(({ left: removed, right: added }) => {
    const numbers = column(removed) + column(added);
    if (!added) return codeLine(`${numbers} -`, removed?.text ?? '', format, format.paint.warning);
    return removed
      ? codeLine(`${numbers}  `, removed.text, format, format.paint.quiet)
      : codeLine(`${numbers} +`, added.text, format);
  });
}
