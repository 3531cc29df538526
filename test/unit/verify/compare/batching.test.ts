// What a backlog may change without a failure. `given` has the inputs of anna with 30 and of boris with 50.

import { expect, test } from 'vitest';
import { batchingQuestions } from '../../../../src/verify/compare/batching.ts';
import type { State } from '../../../../src/verify/model/state.ts';
import { call, event, state, table, trainChecker } from './states.ts';

const given = ['{"id":"e1","user":"anna","amount":30}', '{"id":"e2","user":"boris","amount":50}'];
const values = ['e1', 'anna', '30', 'e2', 'boris', '50'];

function asked(serial: State, backlog: State, rarelyWritten: string[] = []) {
  const differences = trainChecker(() => serial, { given }).checker.compare(serial, backlog);
  expect(differences).not.toEqual([]);
  return batchingQuestions(differences, { values, inputs: 2, rarelyWritten: new Set(rarelyWritten) })?.map(
    ({ entry }) => entry,
  );
}

const totals = (...rows: number[][]) => state(table('runs: size int4, total int4', ...rows));
const payments = (...rows: (string | number)[][]) => state(table('payments: user key, amount int4', ...rows));
const counter = (count: number) => state(table('stats: name key, n int4', ['done', count]));
const sent = (...lists: string[][]) => state(...lists.map((users) => call('POST /bulk', { users })));

test.each<[string, State, State, string[], string[]?]>([
  ['one row with the sum', totals([1, 30], [1, 50]), totals([2, 80]), ['runs']],
  ['one call with both', sent(['anna'], ['boris']), sent(['anna', 'boris']), ['bank']],
  ['a counter that one commit has raised', counter(2), counter(1), ['stats.n'], ['stats']],
])('%s raises a question', (_, serial, backlog, entries, rarelyWritten) => {
  expect(asked(serial, backlog, rarelyWritten)).toEqual(entries);
});

test.each<[string, State, State, string[]?]>([
  ['one row with half of the sum', totals([1, 30], [1, 50]), totals([1, 50])],
  ['one call with one of the two', sent(['anna'], ['boris']), sent(['boris'])],
  ['a counter that two commits have raised by one', counter(2), counter(1)],
  [
    'a missing event without a value of the input',
    state(event('out', 'a', 'paid'), event('out', 'b', 'paid')),
    state(event('out', 'a', 'paid')),
  ],
  ['a missing row', payments(['anna', 30], ['boris', 50]), payments(['anna', 30]), ['payments']],
  ['a smaller amount', payments(['anna', 80]), payments(['anna', 30]), ['payments']],
  [
    'a missing event',
    state(event('out', 'anna', { n: 30 }), event('out', 'boris', { n: 50 })),
    state(event('out', 'anna', { n: 30 })),
  ],
])('%s is not a question', (_, serial, backlog, rarelyWritten) => {
  expect(asked(serial, backlog, rarelyWritten)).toBeUndefined();
});
