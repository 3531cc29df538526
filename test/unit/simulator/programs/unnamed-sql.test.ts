import { afterAll, expect, test } from 'vitest';
import { findStops } from '../../../../src/explore/stepping/stops.ts';
import { operationLines, outcomes, play, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

function checkThenInsert(step: string) {
  return play(server, smallWorld(`  - publisher: {produce: e1}\n  - ${step}`), { variant: 'check-then-insert' });
}

test('a fault can name the SELECT of check-then-insert', async () => {
  const run = await checkThenInsert('{run: p, fault: {sql: lost-reply}}');
  expect(operationLines(run.trace).slice(2)).toEqual([
    'begin ok/done',
    'sql no-reply/done 08006',
    'rollback not-sent/nothing 08003',
  ]);
  expect(outcomes(run)).toEqual(['unknown']);
});

test('until pauses before it', async () => {
  const { trace } = await checkThenInsert('run: {process: p, until: sql}');
  expect(operationLines(trace)).toEqual(['produce ok/done', 'fetch ok/done', 'begin ok/done']);
});

test('stepping stops before it', async () => {
  const { trace } = await checkThenInsert('run: p');
  expect(
    findStops(trace)
      .map(({ next }) => next?.operation)
      .join(' '),
  ).toBe('produce fetch begin sql tryInbox saveHistory commit commit-offset');
});
