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

/**
 * The column of a list item that the user starts at `column` after these lines. Enter indents for the next key of an
 * item, so a dash there belongs to the nearest enclosing list.
 */
export function dashColumn(linesBefore: readonly string[], column: number): number {
  const lines = linesBefore.filter((line) => !/^\s*(?:#|$)/.test(line));
  let maxIndent = column;
  for (const [distance, line] of lines.reverse().entries()) {
    const indent = line.search(/\S/);
    if (indent > maxIndent) continue;
    const code = line.replace(/ #.*/, '').trimEnd();
    const keyColumn = line.search(/[^ -]/);
    const startsList = distance === 0 && code.endsWith(':') && column >= keyColumn;
    const isInsideText = /: [|>][+-]?$/.test(code) ? column > keyColumn : /- [|>][+-]?$/.test(code) && column > indent;
    if (startsList || isInsideText) return column;
    if (line.startsWith('- ', indent)) return indent;
    maxIndent = indent - 1;
  }
  return column;
}
