import type { describe, TestOptions, test } from 'vitest';

/** A value selects a row if it is the row itself or one of its fields. */
type SlowRows = { readonly except: readonly unknown[] } | { readonly only: readonly unknown[] };

type Body = (...row: unknown[]) => unknown;
type Each = (rows: readonly unknown[]) => (name: string, options: TestOptions, body: Body) => void;

function matches(row: unknown, value: unknown): boolean {
  return row === value || (typeof row === 'object' && row !== null && Object.values(row).includes(value));
}

/**
 * `test.each` or `describe.each` with the tag `slow` on some rows, because vitest tags only a whole table.
 * @example withSlowRows(test, { except: ['PGlite'] }).each(engines)('works on %s', (engine) => {});
 */
export function withSlowRows<Api extends typeof test | typeof describe>(api: Api, slow: SlowRows): Pick<Api, 'each'> {
  const values = 'only' in slow ? slow.only : slow.except;
  const each = (rows: readonly unknown[]) => (name: string, second: TestOptions | Body, third?: Body | number) => {
    const unused = values.filter((value) => !rows.some((row) => matches(row, value)));
    if (unused.length > 0) throw new Error(`no row has ${unused.join(', ')}`);
    const timeout = typeof third === 'number' ? { timeout: third } : {};
    const options: TestOptions = typeof second === 'function' ? timeout : second;
    const body = typeof second === 'function' ? second : (third as Body);
    for (const row of rows) {
      const isListed = values.some((value) => matches(row, value));
      const isSlow = 'only' in slow ? isListed : !isListed;
      const tags = [options.tags ?? [], isSlow ? ['slow'] : []].flat();
      (api.each as Each)([row])(name, { ...options, tags }, body);
    }
  };
  return { each } as Pick<Api, 'each'>;
}
