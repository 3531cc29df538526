// The times and the logs are those of the Java client 4.4 on a real broker, without its backoffs (rules P4, C10, X9).

import { expect, test } from 'vitest';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { runStory } from '../warnings/stories.ts';

const send = (id: string, fault = '') =>
  `{ A: { produce: { topic: t, value: { event_id: ${id} } } }, ${fault && `fault: ${fault}, `}expect: {} }`;
const commit = (fault = '') => `{ A: { commit-offset: 0 }, ${fault && `fault: ${fault}, `}expect: {} }`;
const down = '{ broker: down }';
const upAfter = (duration: string) => `{ advance: ${duration} }, { broker: up }`;
const later = '{ advance: 10m }';
const plain = 'enable.idempotence: false';

/** When and how each call ended for the application, and the log. */
function summarize({ trace, world }: Run): string[] {
  let start = 0;
  let clock = 0;
  const ends = trace.flatMap((event) => {
    if (event.kind === 'world-began') start = event.clock;
    if (event.kind === 'clock-advanced') clock = event.clock - start;
    if (event.kind !== 'operation' || event.client === 'waiting' || event.attempt === 'lost') return [];
    return `${event.error ? 'fails' : 'ok'} at ${clock / 1000}`;
  });
  return [...ends, `log: ${world.partition('t', 0).records.map(({ event }) => event)}`];
}

test.each([
  ['a reply within the request timeout', '', [send('a', '{ late-reply: 20s }'), later], ['ok at 20', 'log: a']],
  ['a later reply', '', [send('a', '{ late-reply: 45s }'), later], ['ok at 30', 'log: a']],
  ['one without idempotence', plain, [send('a', '{ late-reply: 45s }'), later], ['ok at 30', 'log: a,a']],
  ['one without retries', 'retries: 0', [send('a', '{ late-reply: 45s }'), later], ['fails at 30', 'log: a']],
  ['a delayed request', '', [send('a', '{ delay: 45s }'), send('b'), later], ['ok at 30', 'ok at 30', 'log: a,b']],
  ['an abandoned one arrives', plain, [send('a', '{ delay: 45s }'), later], ['ok at 30', 'log: a,a']],
  ['a short outage', '', [send('a'), down, send('b'), upAfter('30s')], ['ok at 0', 'ok at 30', 'log: a,b']],
  ['one takes no retry', 'retries: 0', [down, send('a'), upAfter('30s')], ['ok at 30', 'log: a']],
  ['a long outage', '', [send('a'), down, send('b'), upAfter('150s')], ['ok at 0', 'fails at 120', 'log: a']],
  ['acks=0 fails too', 'acks: 0', [send('a'), down, send('b'), upAfter('150s')], ['ok at 0', 'fails at 120', 'log: a']],
  ['a topic without metadata', '', [down, send('a'), upAfter('90s')], ['fails at 60', 'log: ']],
  [
    'the metadata is gone after 5 s',
    '',
    [send('a'), down, '{ advance: 5s }', send('b'), upAfter('90s')],
    ['ok at 0', 'fails at 65', 'log: a'],
  ],
  ['a commit with a late reply', '', [commit('{ late-reply: 45s }'), later], ['ok at 30', 'log: ']],
  ['a commit in a short outage', '', [down, commit(), upAfter('50s')], ['ok at 50', 'log: ']],
  ['a commit in a long one', '', [down, commit(), upAfter('90s')], ['fails at 60', 'log: ']],
  [
    'a transaction call in a long one',
    'transactional.id: x',
    [down, '{ A: init-transactions, expect: {} }', upAfter('90s')],
    ['fails at 60', 'log: '],
  ],
])('%s', async (_, producer, steps, expected) => {
  const { runs } = await runStory(`id: timeouts
topics: { t: { partitions: 1 } }
groups: { g: { topic: t, reset: earliest } }
actors: { A: { group: g, producer: { ${producer} } } }
steps: [${steps}]`);
  expect(summarize(runs[0] as Run)).toEqual(expected);
});

test('a delivery timeout below the request timeout is rejected, as by the Java client', async () => {
  const text = `id: timeouts
topics: { t: { partitions: 1 } }
actors: { A: { producer: { delivery.timeout.ms: 30s } } }
steps: [${send('a')}]`;
  await expect(runStory(text)).rejects.toThrow('"conflict":"delivery-timeout"');
});
