// A service that reads a topic to which it also produces. The broker may answer a waiting fetch before the produce.

import { expect, test } from 'vitest';
import { deployKind } from '../../../src/verify/kinds/deploy.ts';
import { rebalanceKind } from '../../../src/verify/kinds/rebalance.ts';
import { firstFaultPoint } from '../../../src/verify/model/schedule.ts';
import { createPlanning, toEffect } from '../../support/verify/planning.ts';

function listBacklogTargets(steps: string) {
  const planning = createPlanning(steps, 1, ['anna', 'boris']);
  const schedules = [deployKind, rebalanceKind].flatMap((definition) => definition.plan(planning));
  const inBacklogs = schedules.filter(({ workload }) => workload.way === 'backlog');
  return Object.fromEntries(inBacklogs.map((schedule) => [schedule.id, firstFaultPoint(schedule)?.change]));
}

test.each([
  'write a, produce t, reply, fetch t, call search, ack g t',
  'write a, fetch t, produce t, reply, call search, ack g t',
])('the consumer of a request gets the rebalances: %s', (steps) => {
  expect(listBacklogTargets(steps)).toEqual({
    'deploy-1': toEffect('produce t'),
    'deploy-5': toEffect('call search'),
    'rebalance-1': toEffect('call search'),
    'rebalance-2': toEffect('call search'),
  });
});

test.each([
  'write outbox, reply, fetch relayed, produce relayed, mark outbox, write b, ack g relayed',
  'write outbox, reply, fetch relayed, produce relayed, write b, mark outbox, ack g relayed',
  'write outbox, reply, produce relayed, mark outbox, fetch relayed, write b, ack g relayed',
])('the work of a relay is not that of the consumer: %s', (steps) => {
  expect(listBacklogTargets(steps)).toEqual({
    'deploy-1': toEffect('produce relayed'),
    'deploy-6': toEffect('write b'),
    'rebalance-1': toEffect('write b'),
    'rebalance-2': toEffect('write b'),
  });
});

test.each([
  'fetch t, produce t, write a, reply, write b, ack g t',
  'produce t, write a, reply, fetch t, write b, ack g t',
])('the rest of the request is not the work of the consumer: %s', (steps) => {
  expect(listBacklogTargets(steps)).toEqual({
    'deploy-1': toEffect('produce t'),
    'deploy-5': toEffect('write b'),
    'rebalance-1': toEffect('write b'),
    'rebalance-2': toEffect('write b'),
  });
});

test.each(['write a, fetch t, produce t, reply, ack g t', 'write a, produce t, reply, fetch t, ack g t'])(
  'the produce stands in for a consumer whose work is invisible: %s',
  (steps) => {
    expect(listBacklogTargets(steps)).toEqual({
      'deploy-1': toEffect('produce t'),
      'rebalance-1': toEffect('produce t'),
      'rebalance-2': toEffect('produce t'),
    });
  },
);
