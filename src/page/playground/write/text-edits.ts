/** The smallest single replacement that turns one text into the other; null if they are equal. */
export function changedPart(before: string, after: string): { from: number; to: number; insert: string } | null {
  if (before === after) return null;
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  let suffixLength = 0;
  while (from < shorter && before[from] === after[from]) from++;
  while (suffixLength < shorter - from && before.at(-1 - suffixLength) === after.at(-1 - suffixLength)) suffixLength++;
  return { from, to: before.length - suffixLength, insert: after.slice(from, after.length - suffixLength) };
}

/** The indentation of a new line after this one. It does not depend on a parser, because the text is half-typed. */
export function indentAfter(line: string): number {
  const [, blanks = '', dashes = '', rest = ''] = /^( *)((?:- +)*)(.*)/.exec(line) ?? [];
  const column = blanks.length + dashes.length;
  const opensBlock = /^[^#]*(?::|: [|>][+-]?|[[{])$/.test(rest.trimEnd());
  if (opensBlock) return column + 2;
  const isKeyWithValue = /^[^[{"'#][^:]*: /.test(rest);
  return isKeyWithValue ? column : blanks.length;
}
