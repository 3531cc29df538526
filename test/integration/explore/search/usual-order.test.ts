import { expect, test } from 'vitest';
import { clockName, type Move } from '../../../../src/explore/free-run/move.ts';
import { findUsualMove, measureDepth } from '../../../../src/explore/search/usual-order.ts';

const move = (actor: string, action: Move['action'], rest: Partial<Move> = {}): Move => ({
  actor,
  action,
  fault: null,
  ...rest,
});
const a = move('a', 'sql');
const b = move('b', 'sql');
const failingA = move('a', 'sql', { fault: 'error' });
const failingB = move('b', 'sql', { fault: 'error' });
const laterB = move('b', 'sql', { choice: 1 });
const pause = move(clockName, 'advance');
const tick = move(clockName, 'tick');
const earlyTick = move(clockName, 'tick', { isEarly: true });
const fetchFrom = (firstPartition: number) => move('a', 'fetch', { firstPartition });

test.each<[string, Move | null, Move[], number[]]>([
  ['the first participant begins', null, [a, failingA, b, failingB], [0, 1, 1, 2]],
  ['the last mover goes on with its oldest operation', b, [a, b, laterB], [1, 0, 1]],
  ['a statement commits at once', laterB, [b, move('b', 'implicit-commit', { choice: 1 })], [1, 0]],
  ['a pause in the middle of the work is a deviation', a, [a, pause], [0, 1]],
  ['a pause may follow a fault', failingA, [a, b, pause], [0, 1, 0]],
  ['a pause comes after the timers', a, [pause, tick], [1, 0]],
  ['a pause is usual at the end', a, [pause, move(clockName, 'end')], [0, 0]],
  ['anyone may go first after a pause', pause, [a, b, laterB, failingB], [0, 0, 0, 1]],
  ['an operation that outlasts a timer is one fault', a, [a, earlyTick], [0, 1]],
  ['a delayed request arrives last', a, [b, move('a', 'arrival')], [0, 1]],
  [
    'another partition is a deviation',
    null,
    [fetchFrom(0), fetchFrom(1), move('a', 'fetch', { fault: 'error' })],
    [0, 1, 1],
  ],
  ['an instance may stand by', a, [b, move('b', 'stand-by')], [0, 0]],
])('%s', (_, previous, moves, depths) => {
  const usual = findUsualMove(moves, previous);
  expect(moves.map((next) => measureDepth(next, usual, previous))).toEqual(depths);
});
