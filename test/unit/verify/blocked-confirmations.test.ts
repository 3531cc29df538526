import { expect, test } from 'vitest';
import type { Fault, Schedule } from '../../../src/verify/model/schedule.ts';
import type { ScheduleRun } from '../../../src/verify/run/run-schedule.ts';
import { BlockedConfirmations } from '../../../src/verify/verdict/blocked-confirmations.ts';

const blocked = { end: 'same', poisonHandling: { name: 'blocks' } } as ScheduleRun;
const badInput = (id: string, fault: Fault) =>
  ({ id, kind: 'poison', workload: { way: 'past-bad-input', lastInput: 0 }, faults: [fault] }) as Schedule;
const tombstone = badInput('poison-3', { kind: 'garbage', input: 0, content: 'tombstone' });
const empty = badInput('poison-4', { kind: 'garbage', input: 0, content: 'empty' });
const refusal = badInput('refusal-1', {
  kind: 'refusal',
  input: 0,
  hasOwnValues: true,
  send: { kind: 'produce', topic: 'out' },
});

test('similar bad inputs share one confirmation, which starts while they still wait', async () => {
  const started: string[] = [];
  const confirmations = new BlockedConfirmations(async ({ id }) => {
    started.push(id);
    return blocked;
  });
  for (const schedule of [tombstone, empty, refusal]) confirmations.startEarly(schedule);
  expect([started, await confirmations.findConfirmedSimilar(empty)]).toEqual([['poison-3', 'refusal-1'], 'poison-3']);
});
