import { expect, test } from 'vitest';
import { splitGoal } from '../../../../../src/course/report/challenge/goal.ts';
import { wrapGoal } from '../../../../../src/course/report/challenge/parts.ts';
import { Formatter } from '../../../../../src/simulator/report/formatter.ts';

test.each([
  ['Store it\nonce - not twice.\n', ['Store it once - not twice.']],
  [
    'Write:\r\n- shop,\r\n  first\r\n- relay\r\nThen:\r\n\r\n  - wait',
    ['Write:', ['shop, first', 'relay'], 'Then:', ['wait']],
  ],
  ['-1 is not a balance.', ['-1 is not a balance.']],
])('splits the goal %j', (goal, blocks) => {
  expect(splitGoal(goal)).toEqual(blocks);
});

test('the terminal indents the rest of a long item', () => {
  const format = new Formatter('en', { columns: 40, color: 0, tables: 'changed' });
  expect(wrapGoal('Write:\n- billing subtracts the amount from the balance once.\n- relay', format)).toEqual([
    'Write:',
    '- billing subtracts the amount from the',
    '  balance once.',
    '- relay',
  ]);
});
