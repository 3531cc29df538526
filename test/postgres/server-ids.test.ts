import { expect, test } from 'vitest';
import { ServerIds } from '../../src/postgres/server-ids.js';

const xid8 = 5069;

/** What is shown of ids, in the order in which they are shown, where the transactions of the scenario have 700 to 709. */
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
  ['leave an id as it is that an author has written', [900_000, 702, 5, 706], ['900000', '1', '5', '6']],
  ['stay above those that are below them', [3, 4, 701, 708], ['3', '4', '5', '6']],
  ['are numbered too where the server has given them before', [600, 702, 601], ['1', '2', '3']],
])('transaction ids %s', (_what, ids, expected) => {
  expect(shown(...ids)).toEqual(expected);
});
