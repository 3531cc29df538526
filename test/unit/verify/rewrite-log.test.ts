import { expect, test } from 'vitest';
import { RewriteLog } from '../../../src/verify/harness/rewrite-log.ts';

type Step = 'fault' | 'input' | readonly [id: string, from: string, to: string | null];

function countUpdates(...steps: Step[]): number[] {
  const log = new RewriteLog({ now: () => 0, sleep: async () => {} });
  for (const step of steps) {
    if (step === 'fault') log.onFault();
    else if (step === 'input') log.onInput();
    else {
      const [id, from, to] = step;
      const after = to === null ? null : [id, to];
      log.onCommit([{ table: 'sagas', kind: after ? 'update' : 'delete', before: [id, from], after }]);
    }
  }
  return log.rows.map(({ count }) => count);
}

const fail = ['s1', 'running', 'failed'] as const;
const retry = ['s1', 'failed', 'running'] as const;

test.each<[string, Step[], number[]]>([
  ['each row after a fault', ['fault', fail, ['s2', 'new', 'done'], retry, fail], [1, 3]],
  ['nothing without a fault', [fail, retry, fail], []],
  ['nothing while a fault keeps firing', ['fault', fail, retry, 'fault', fail, retry, 'fault'], []],
  ['from the latest input', ['fault', fail, retry, 'input', fail], [1]],
  [
    'a row whose lease was moved back in between',
    ['fault', ['s1', 'new', '2026-10-15 15:05:00+00'], ['s1', '2026-10-15 14:00:00+00', 'new']],
    [2],
  ],
  ['no deleted row', ['fault', fail, retry, ['s1', 'running', null]], []],
])('the log counts the updates of %s', (_, steps, counts) => {
  expect(countUpdates(...steps)).toEqual(counts);
});
