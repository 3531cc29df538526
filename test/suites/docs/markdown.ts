export type Row = readonly string[];

export function code(text: string): string {
  return `\`${text}\``;
}

/** The first row is the header. Aligns the columns as the formatter does. */
export function markdownTable(unescaped: readonly Row[]): string {
  const rows = unescaped.map((row) => row.map((cell) => cell.replaceAll('|', '\\|')));
  const [head = [], ...body] = rows;
  const widths = head.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return [head, widths.map((width) => '-'.repeat(width)), ...body]
    .map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |\n`)
    .join('');
}
