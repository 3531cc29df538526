import { expect, test } from 'vitest';
import { historySetup, onScenario } from '../../../../support/on-scenario.ts';

test.each([
  ['discover-partitions: true', 'latest', 'advance: 5m', '[]', '[no-lost-event]'],
  ['discover-partitions: true', 'earliest', 'advance: 5m', '[{event_id: e1}]', '[]'],
  ['discover-partitions: true', 'earliest', 'advance: 4m', '[]', '[]'],
  ['discover-partitions: true', 'earliest', 'restart: p', '[{event_id: e1}]', '[]'],
  ['subscribe: true', 'latest', 'advance: 5m', '[]', '[no-lost-event]'],
  ['subscribe: true', 'earliest', 'advance: 5m', '[{event_id: e1}]', '[]'],
  ['discover-partitions: false', 'earliest', 'advance: 5m', '[{event_id: e1}]', '[]'],
  ['subscribe: false', 'earliest', 'advance: 5m', '[]', '[]'],
])('%s, reset %s, %s: applies %s', async (process, reset, step, inbox, violates) => {
  const text = `${historySetup({ process, group: `reset: ${reset}` })}invariants: [no-lost-event]
steps:
  - advance: 3s
  - add-partitions: {topic: t, partitions: 2}
  - P: {produce: {event: e1, partition: 1}}
  - ${step}
  - run: p
end: {tables: {history.inbox: ${inbox}}, violates: ${violates}}`;
  expect(await onScenario(text, 'run')).toMatchObject({ code: 0, err: '' });
});

test('a process notices the partition between its runs, and reads what arrives afterwards', async () => {
  const text = `${historySetup({ process: 'discover-partitions: true' })}steps:
  - add-partitions: {topic: t, partitions: 2}
  - advance: 5m
  - P: {produce: {event: e1, partition: 1}}
  - {run: p, expect: {outcome: applied}}`;
  expect(await onScenario(text, 'run')).toMatchObject({ code: 0, err: '' });
});

test('a waiting consumer starts a new partition at the refresh, and keeps its other positions', async () => {
  const text = `topics: {t: {partitions: 1, records: [{value: read}]}}
groups: {g: {topic: t, committed: {0: 0}}}
actors: {C: {group: g, discover-partitions: true, consumer: {metadata.max.age.ms: 10s}}}
steps:
  - C: fetch
  - C: fetch
  - add-partitions: {topic: t, partitions: 2}
  - P: {produce: {topic: t, partition: 1, value: skipped}}
  - advance: 10s
  - P: {produce: {topic: t, partition: 1, value: seen}}
  - {C: {fetch: 9}, expect: {records: [{value: seen}]}}
  - {C: {fetch: {partition: 1}}, expect: {records: []}}
  - C: {commit-offset: {partition: 1, offset: 2}}`;
  expect(await onScenario(text, 'run')).toMatchObject({
    code: 0,
    out: expect.stringContaining('C gets t partition 0, t partition 1'),
  });
});

test.each(['subscribe: true', 'partitions: [0]'])('discover-partitions excludes %s', async (key) => {
  const { out, err } = await onScenario(historySetup({ process: `discover-partitions: true, ${key}` }), 'validate');
  expect(out + err).toContain('"discover-partitions" without "partitions" or "subscribe"');
});
