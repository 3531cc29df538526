import { expect, test } from 'vitest';
import { gradeTexts, playMoves } from '../../../../src/course/playground/challenge.ts';
import { openEngine } from '../../../../src/servers/engine.ts';
import { usual } from '../challenge/solutions.ts';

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
  expect(await crashAt(3)).toMatchObject({
    isWon: false,
    moves: 1,
    outcome: { en: 'The row (order-1, Anna, 500) is duplicated in payments, but that is not the goal.' },
  });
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

test('a loss includes a diagram of the failing run, and a code error does not', async () => {
  const source = { lesson: 'save-boris' };
  const { end, picture } = await gradeTexts({ source, texts: {} }, context);
  expect(end).toMatchObject({ kind: 'lost', faults: 1 });
  expect(picture?.moments.filter(({ message }) => message?.fault)).toHaveLength(1);
  expect(await gradeTexts({ source, texts: { 'code:billing': 'BEGIN\nINSRT' } }, context)).toMatchObject({
    end: { kind: 'mistake', part: 'code:billing' },
    picture: null,
  });
});

test('a loss in a replay includes a diagram of the offset reset', { tags: 'slow' }, async () => {
  const texts = {
    'schema:billing': `CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY, seq serial);`,
    'code:billing': [...usual, 'DELETE FROM inbox WHERE seq <= (SELECT max(seq) - 10 FROM inbox)'].join('\n'),
  };
  const { end, picture } = await gradeTexts({ source: { lesson: 'save-boris' }, texts }, context);
  expect(end).toMatchObject({ kind: 'lost', why: { en: expect.stringContaining('the offsets were reset') } });
  expect(picture?.moments.filter(({ actor }) => actor === 'admin').map(({ text }) => text.en)).toEqual([
    'admin commits offset 0: after a restart, reading resumes there.',
  ]);
});

test('reports what is missing if the code does nothing', async () => {
  const texts = { 'code:shop': 'BEGIN' };
  const { end } = await gradeTexts({ source: { lesson: 'keep-every-order' }, texts }, context);
  expect(end).toMatchObject({ what: { en: expect.stringContaining('shop.orders') } });
});
