import { expect, test } from 'vitest';
import { clockName, type Move } from '../../../../src/explore/free-run/move.ts';
import { buildFaultMatrix, type State } from '../../../../src/explore/search/state-graph.ts';

const send: Move = { actor: 'a', action: 'sql', fault: null };
const crash: Move = { ...send, fault: 'crash-after' };
const slow: Move = { actor: clockName, action: 'tick', fault: null, isEarly: true };

const end = (...violated: string[]): State => ({ edges: [], violated, done: true });
const unexpanded: State = { edges: null, violated: null, done: false };

function state(...edges: (readonly [Move, State | null])[]): State {
  const done = edges.every(([, to]) => to?.done);
  return { edges: edges.map(([move, to]) => ({ move, to, pruned: false })), violated: null, done };
}

test.each([
  ['a violation that first needs a slow operation', 'held', state([crash, end()], [slow, state([crash, end('lost')])])],
  ['a violation that then needs a slow operation', 'held', state([crash, state([send, end()], [slow, end('lost')])])],
  ['an untried occurrence of the fault', 'unknown', state([crash, end()], [send, state([crash, null], [send, end()])])],
  ['an untried move without a fault', 'unknown', state([crash, end()], [send, null])],
  ['an unexpanded state', 'unknown', state([crash, end()], [send, unexpanded])],
])('with %s, the cell is %s', (_, verdict, root) => {
  expect(buildFaultMatrix(root, new Map([['a', 'handler']])).byOperation).toEqual([
    { operation: 'sql', fault: 'crash-after', verdict, violated: [] },
  ]);
});
