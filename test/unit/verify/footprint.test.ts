import { expect, test } from 'vitest';
import type { Baseline } from '../../../src/verify/baseline/baseline.ts';
import { toCommitEffect } from '../../../src/verify/model/side-effect.ts';
import { interleaves } from '../../../src/verify/plan/footprint.ts';
import { request, shop } from '../../support/verify/shop.ts';
import { commit, createChecker, state, table } from './compare/states.ts';

const events = table('events: id key', ['a']);
const balances = table('balances: account key', ['anna']);
const end = state(events, balances);
const poll = 'SELECT * FROM events, balances';

const executed = (text: string, sideEffectsBefore: number) => ({
  text,
  shape: text,
  verb: text.split(' ')[0],
  sideEffectsBefore,
});

/** Each request inserts an event, and a poller then applies it in a second transaction. */
function baselineWith(readBeforeInsert: string): Baseline {
  const sideEffects = [events, balances].map((table) => {
    const rows = commit([], [table]);
    return { effect: toCommitEffect(rows), rows };
  });
  const idle = { state: end, sideEffects: [], statements: [executed(poll, 0)] };
  const statements = [executed(readBeforeInsert, 0), executed('INSERT INTO events', 0), executed('UPDATE balances', 1)];
  const checkpoint = { state: end, sideEffects, statements };
  return {
    checker: createChecker({ runs: [[end, end]] }),
    runs: [{ checkpoints: [idle, checkpoint, checkpoint] }],
    resources: { service: shop('', { input: [request('anna'), request('boris')] }) },
    idleWrites: [],
  } as unknown as Baseline;
}

test('only the reads that an input causes can excuse a state that matches no serial order', () => {
  expect({
    byHandler: interleaves(baselineWith('SELECT * FROM balances'), [0, 1]),
    byIdlePoll: interleaves(baselineWith(poll), [0, 1]),
  }).toEqual({ byHandler: true, byIdlePoll: false });
});
