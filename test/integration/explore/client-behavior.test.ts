import { afterAll, beforeAll, expect, it } from 'vitest';
import { FAULT_KINDS, type SearchFault } from '../../../src/common/model/fault.ts';
import { applyReplayToken, encodeReplayToken } from '../../../src/explore/replay.ts';
import { CachingServer } from '../../../src/explore/reply-cache/caching-server.ts';
import type { DatabaseServer } from '../../../src/servers/postgres/database.ts';
import { eventsOf } from '../../../src/simulator/trace/steps.ts';
import { handlerWith, producerWith, relayWith } from '../../support/client-scenarios.ts';
import { explored as exploredGraph, naively } from '../../support/exhaustive.ts';
import { explored } from '../../support/explore.ts';
import { loadValidScenario, operationLines, play } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

const oneOf = (...faults: SearchFault[]) => ({ faults, maxFaults: 1, crashes: 1 });
const batch = 'consumer: { max.poll.records: 2 }';
const autoCommit = (size: number) => `consumer: { max.poll.records: ${size}, enable.auto.commit: true }`;

it.each<[string, string, SearchFault, string | null]>([
  [
    'a retry is deduplicated, but one that fails is sent again',
    relayWith('retries: 3'),
    'lost-reply',
    'once-per-fact: lost-reply, retries fail',
  ],
  [
    'a retry without idempotence is a duplicate',
    producerWith('retries: 3, enable.idempotence: false'),
    'lost-reply',
    'once-per-fact: lost-reply, retried',
  ],
  ['idempotence drops the retry of an actor', producerWith('retries: 3'), 'lost-reply', null],
  ['acks=0 loses a record', relayWith('acks: 0'), 'lost-request', 'no-lost-event: lost-request'],
  ['acks=0 has no reply to lose', producerWith('acks: 0'), 'lost-reply', null],
  ['a shutdown commits the rest of a batch', handlerWith(autoCommit(3)), 'shutdown', 'no-lost-event: '],
  ['a batch with manual commits loses nothing', handlerWith(batch, 'commit offset'), 'crash-after', null],
])('%s', async (_, source, fault, expected) => {
  const { counterexample, base, complete } = await explored(server, source, { bound: oneOf(fault) });
  const faults = eventsOf(counterexample?.run.trace ?? [], 'operation').flatMap(({ fault, arrived, attempt }) => {
    if (!fault || arrived) return [];
    return [fault.kind, ...('retries' in fault ? ['retries fail'] : []), ...(attempt ? ['retried'] : [])];
  });
  const found = counterexample && `${counterexample.violated[0]}: ${faults.join(', ')}`;
  expect({ found, complete }).toEqual({ found: expected, complete: true });
  if (!counterexample) return;
  const applied = applyReplayToken(source, loadValidScenario(source), encodeReplayToken(base, counterexample));
  const replayed = await play(server, 'text' in applied ? applied.text : '');
  expect(operationLines(replayed.trace)).toEqual(operationLines(counterexample.run.trace));
});

it.each([
  ['a relay that retries', relayWith('retries: 3')],
  ['a relay with acks=0', relayWith('acks: 0')],
  ['an actor that retries', producerWith('retries: 3, enable.idempotence: false')],
  ['an actor with acks=0', producerWith('acks: 0')],
  ['a batch', handlerWith(batch, 'commit offset')],
  ['a batch with auto-commit', handlerWith(autoCommit(2))],
])('merging states changes no result for %s', async (_, source) => {
  const bound = oneOf(...FAULT_KINDS, 'shutdown');
  const naive = await exploredGraph(source, bound, naively(new CachingServer(server)));
  const merged = await exploredGraph(source, bound, new CachingServer(server));
  expect([merged.ends, merged.findings]).toEqual([naive.ends, naive.findings]);
});
