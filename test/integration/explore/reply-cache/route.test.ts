import { expect, test } from 'vitest';
import { compareByRoute } from '../../../../src/explore/reply-cache/route.ts';

type QueryInState = Parameters<typeof compareByRoute>[0];

function queryAt(row: string, version: number): QueryInState {
  const saved = { versions: { d: version }, tables: [{ database: 'd', table: 't', rows: [row] }], sequences: [] };
  return { state: { baseline: { saved, queriesSince: [] } }, query: {} } as unknown as QueryInState;
}

test('the order of queries does not depend on how many states the server has saved before', () => {
  const orders = [1, 9].map((version) => compareByRoute(queryAt('(1)', version), queryAt('(2)', version + 1)));
  expect(orders).toEqual([-1, -1]);
});
