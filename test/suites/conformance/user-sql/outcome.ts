export type Row = Readonly<Record<string, string | null>>;

export type Reply =
  | { readonly error: string }
  | {
      readonly count: number | null;
      readonly columns: readonly string[];
      readonly rows: readonly (readonly (string | null)[])[];
    };

/** How many times each row is present or was added. The count of a removed row is negative. */
export type RowCounts = ReadonlyMap<string, number>;

/** What one statement returned and changed. */
export interface Outcome {
  readonly reply: Reply;
  readonly changes: RowCounts;
}

/** `table` is the name that inbox-sim prints: see "Table names" in the manual. */
export function countRows(database: string, table: string, rows: readonly Row[]): RowCounts {
  const name = table.replaceAll('"', '').replace(/^public\./, '');
  return sumRows(rows.map((row) => new Map([[`${database}.${name} ${JSON.stringify(row)}`, 1]])));
}

export function sumRows(added: readonly RowCounts[], removed: readonly RowCounts[] = []): RowCounts {
  const total = new Map<string, number>();
  const add = (counts: RowCounts, sign: number) => {
    for (const [row, count] of counts) total.set(row, (total.get(row) ?? 0) + sign * count);
  };
  for (const counts of added) add(counts, 1);
  for (const counts of removed) add(counts, -1);
  return new Map([...total].filter(([, count]) => count !== 0));
}

export const formatRows = (counts: RowCounts): string =>
  [...counts]
    .map(([row, count]) => `${count > 0 ? '+' : ''}${count} ${row}`)
    .sort()
    .join(', ');

/** Equal outcomes give equal text. The order of rows is left out, because it depends on the server's collation. */
export function formatOutcome({ reply, changes }: Outcome): string {
  const changed = changes.size > 0 ? `, changes ${formatRows(changes)}` : '';
  if ('error' in reply) return `error ${reply.error}${changed}`;
  const rows = reply.rows.map((row) => JSON.stringify(row)).sort();
  return `(${reply.columns.join(', ')}) [${rows.join(', ')}], count ${reply.count}${changed}`;
}
