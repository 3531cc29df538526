import type { Span } from '../../common/model/diagnostic.ts';

/** The place for an error about a whole mapping, such as a missing key, so that it does not underline every line. */
export function firstCharacterOf({ start }: Span): Span {
  return { start, end: start + 1 };
}
