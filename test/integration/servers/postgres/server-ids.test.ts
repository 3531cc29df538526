import { expect, test } from 'vitest';
import { ServerIds } from '../../../../src/servers/postgres/server-ids.ts';

const xid8 = 5069;

/** The displayed numbers of `ids`, in order, if the scenario's transactions have the ids 700 to 709. */
function shown(...ids: readonly number[]): string[] {
  const numbers = new ServerIds();
  let next = 700;
  numbers.begin(() => next);
  next = 710;
  numbers.recordLiterals('INSERT INTO outbox (xid) VALUES (900000), (3), (4), (5)');
  return ids.map((id) => numbers.renumberRow([String(id)], [xid8])[0] ?? '');
}

test.each([
  ['begin with 1, whatever the server has done before', [702, 705, 702, 0], ['1', '2', '1', '0']],
  ['keep an id that an author has written', [900_000, 702, 5, 706], ['900000', '1', '5', '6']],
  ['keep their order', [3, 4, 701, 708], ['3', '4', '5', '6']],
  ['are numbered too if the server assigned them before the scenario', [600, 702, 601], ['1', '2', '3']],
])('transaction ids %s', (_what, ids, expected) => {
  expect(shown(...ids)).toEqual(expected);
});
