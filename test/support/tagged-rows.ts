import type { describe, TestOptions, test } from 'vitest';

/** A value selects a row if it is the row itself or one of its fields. */
export type RowSelection = { readonly except: readonly unknown[] } | { readonly only: readonly unknown[] };

export type TableApi = Pick<typeof test, 'each'> | Pick<typeof describe, 'each'>;

type Body = (...row: unknown[]) => unknown;
type Each = (rows: readonly unknown[]) => (name: string, options: TestOptions, body: Body) => void;

function matches(row: unknown, value: unknown): boolean {
  return row === value || (typeof row === 'object' && row !== null && Object.values(row).includes(value));
}

/** `test.each` or `describe.each` with a tag on some rows, because vitest tags only a whole table. */
export function withTaggedRows<Api extends TableApi>(
  api: Api,
  tag: string,
  selection: RowSelection,
): Pick<Api, 'each'> {
  const values = 'only' in selection ? selection.only : selection.except;
  const casesFor = (rows: readonly unknown[]) => (name: string, second: TestOptions | Body, third?: Body | number) => {
    const unused = values.filter((value) => !rows.some((row) => matches(row, value)));
    if (unused.length > 0) throw new Error(`no row has ${unused.join(', ')}`);
    const timeout = typeof third === 'number' ? { timeout: third } : {};
    const options: TestOptions = typeof second === 'function' ? timeout : second;
    const body = typeof second === 'function' ? second : (third as Body);
    for (const row of rows) {
      const isListed = values.some((value) => matches(row, value));
      const isTagged = 'only' in selection ? isListed : !isListed;
      const tags = [options.tags ?? [], isTagged ? [tag] : []].flat();
      (api.each as Each)([row])(name, { ...options, tags }, body);
    }
  };
  return { each: casesFor } as Pick<Api, 'each'>;
}

/** Skips on Windows the rows that have one of these values. */
export function withPosixRows<Api extends TableApi>(api: Api, values: readonly unknown[]): Pick<Api, 'each'> {
  return withTaggedRows(api, 'posix', { only: values });
}
