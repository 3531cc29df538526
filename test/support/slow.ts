import { type RowSelection, type TableApi, withTaggedRows } from './tagged-rows.ts';

/**
 * `test.each` or `describe.each` with the tag `slow` on some rows.
 * @example withSlowRows(test, { except: ['PGlite'] }).each(engines)('works on %s', (engine) => {});
 */
export function withSlowRows<Api extends TableApi>(api: Api, slow: RowSelection): Pick<Api, 'each'> {
  return withTaggedRows(api, 'slow', slow);
}
