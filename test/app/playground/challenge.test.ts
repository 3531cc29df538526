import { expect, test } from 'vitest';
import { openEngine } from '../../../src/app/engine.js';
import { attackCode, playMoves } from '../../../src/app/playground/challenge.js';

const context = {
  lang: 'en',
  signal: new AbortController().signal,
  engine: () => openEngine({}),
  onProgress: () => {},
} as const;

function crashAt(step: number) {
  const at = { step, actor: 'billing', operation: 'commit-offset', nth: 1 };
  return playMoves({ source: { lesson: 'make-boris-pay-twice' }, moves: [{ at, fault: 'crash-before' }] }, context);
}

test('a move returns its score and the remaining operations', async () => {
  expect(await crashAt(3)).toMatchObject({ isWon: false, moves: 1 });
  const { isWon, operations } = await crashAt(4);
  const faults = ['crash-before', 'crash-after'];
  expect(isWon).toBe(true);
  expect(operations.slice(-2)).toMatchObject([
    {
      record: 'order-2, Boris, 300',
      sql: expect.stringMatching(/^INSERT.*Boris/),
      faults: expect.arrayContaining(faults),
    },
    { record: 'order-2, Boris, 300', sql: null, fault: 'crash-before', faults: [] },
  ]);
});

test('a loss includes a diagram of the attack, and a code error does not', async () => {
  const source = { lesson: 'save-boris' };
  const { end, picture } = await attackCode({ source, texts: {} }, context);
  expect(end).toMatchObject({ kind: 'lost', faults: 1 });
  expect(picture?.moments.filter(({ message }) => message?.fault)).toHaveLength(1);
  expect(await attackCode({ source, texts: { 'code:billing': 'BEGIN\nINSRT' } }, context)).toMatchObject({
    end: { kind: 'mistake', part: 'code:billing' },
    picture: null,
  });
});

test('reports what is missing if the code does nothing', async () => {
  const texts = { 'code:shop': 'BEGIN' };
  const { end } = await attackCode({ source: { lesson: 'keep-every-order' }, texts }, context);
  expect(end).toMatchObject({ what: { en: expect.stringContaining('shop.orders') } });
});
