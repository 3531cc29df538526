import { expect, test } from 'vitest';
import { historySetup, onScenario } from '../../../../support/on-scenario.ts';

const passed = { code: 0, err: '' };
const partlyRead = `${historySetup({ topic: 'records: [{event: e1, count: 2}, e1]', group: 'committed: {0: 2}' })}
invariants: [no-lost-event, contiguous-checkpoint, drained]
steps: [{run: p, expect: {outcome: applied}}]
end: {log: {t: {0: [e1-1, e1-2, e1]}}, tables: {history.inbox: [{event_id: e1}]}}`;

test('a group continues after the records that it had read, and they are not lost', async () => {
  const ended = await onScenario(partlyRead, 'run');
  expect(ended).toMatchObject(passed);
  expect(ended.out).toContain('Kafka at the start: t 3 records, group g at offset 2 Code of p');
  expect((await onScenario(partlyRead, 'show')).out).toContain('record e1 x 2 record e1');
});

test('JSON has the records in the final log, and in no step', async () => {
  const { steps, final } = JSON.parse((await onScenario(partlyRead, 'run', '--format', 'json')).out);
  expect(steps[0].changes.records).toEqual([]);
  expect(final.log.t[0]).toMatchObject([{ key: 'k-1' }, { key: 'k-2' }, { key: 'k' }]);
});

test('explore finds the loss of the unread record only', async () => {
  const text = partlyRead.replace(', contiguous-checkpoint', '');
  const { out } = await onScenario(text, 'explore', '--variant', 'offset-first');
  expect(out).toContain('never applied e1:');
  expect(out).not.toContain('never applied e1-');
});

test('a record that the reset policy skips is lost', async () => {
  const text = `${historySetup({ topic: 'records: [e1]' })}invariants: [no-lost-event]
steps: [{run: p}]
end: {violates: [no-lost-event]}`;
  expect(await onScenario(text, 'run', '--lang', 'ru')).toMatchObject(passed);
});

test('a commit may pass the records read before the run, and no others', async () => {
  const text = `topics: {t: {partitions: 1, records: [{value: v, count: 3}]}}
groups: {g: {topic: t, committed: {0: 2}}}
actors: {C: {group: g}}
invariants: [contiguous-checkpoint]
steps: [{C: {seek: {offset: 0}}}, {C: {commit-offset: 2}}, {check: {violates: []}}, {C: {commit-offset: 3}}]
end: {violates: [contiguous-checkpoint]}`;
  expect(await onScenario(text, 'run')).toMatchObject(passed);
});

test('initial records need no source row, and are older than initial rows', async () => {
  const text = `databases:
  db: {schema: "CREATE TABLE o(event_id text)", roles: {source: o}, rows: {o: [[c]]}}
topics: {t: {partitions: 1, records: [{key: k, value: {event_id: a}}, {key: k, value: {event_id: b}}]}}
invariants: [no-phantom-event, key-order]
steps: `;
  const sent = await onScenario(`${text}[{P: {produce: {topic: t, key: k, value: {event_id: c}}}}]`, 'run');
  expect(sent).toMatchObject(passed);
  const { invariants } = JSON.parse((await onScenario(`${text}[{advance: 1s}]`, 'run', '--format', 'json')).out);
  expect(invariants).toMatchObject([{ verdict: 'not-exercised' }, { verdict: 'not-exercised' }]);
});

test.each([
  ['[e2]', 'unknown-name'],
  ['[e1]', 'unknown-name'],
  ['[{partition: 1}]', 'unknown-name'],
  ['[{topic: u}]', 'unknown-key'],
  ['[{value: {a: "${x}"}}]', 'not allowed in "records"'],
  ['[{count: 100000}, {value: v}]', 'at most 100000 records'],
  ['[{timestamp: "2030-01-01T00:00:00Z"}]', 'an earlier timestamp'],
  ['[{value: BIG}], config: {segment.bytes: 1048576}', 'fits into the segment.bytes'],
])('validate rejects records: %s', async (records, message) => {
  const text = `topics: {u: {partitions: 2}, t: {partitions: 1, records: ${records.replace('BIG', 'x'.repeat(2 ** 20))}}}
events: {e1: {topic: u, partition: 1, value: v}}`;
  const { code, out, err } = await onScenario(text, 'validate');
  expect(code).not.toBe(0);
  expect(out + err).toContain(message);
});
