import { expect, test } from 'vitest';
import { historySetup, onScenario } from '../../../support/on-scenario.ts';

test.each([
  ['en', 'offset 0 is not replicated yet'],
  ['ru', 'ещё не дошла до реплики'],
])('an empty fetch names an unreplicated record, until it is gone (%s)', async (lang, reason) => {
  const text = `${historySetup({ group: 'reset: earliest' })}actors: {P: {producer: {acks: 1}}, C: {group: g}}
steps:
  - broker: {pause-replication: t}
  - C: fetch
  - P: {produce: e1}
  - C: fetch
  - run: p
  - broker: {fail-over: t}
  - {C: fetch, expect: {records: []}}`;
  const { out } = await onScenario(text, 'run', '--lang', lang);
  expect(out.split(/ \d (?=C |p )/).map((step) => step.includes(reason))).toEqual([false, false, true, true, false]);
});

const joining = `topics: {t: {partitions: 1}}
groups: {g: {topic: t}}
actors: {C0: {group: g, subscribe: true}, C1: {group: g, subscribe: true}}
steps:
  - C0: join
  - C0: fetch
  - check: {assignment: {g: {C0: [0]}}}
  - advance: 3s
  - C1: join
end: {assignment: {g: {C1: [0]}}}`;
const unmet = 'group g is still rebalancing, for another 3 s (expected C0: 0)';

test('the report and the notes say that a group is rebalancing', async () => {
  const { out, err } = await onScenario(joining, 'run');
  expect(out).toContain('nothing new (group g is still rebalancing, for another 3 s)');
  expect(out).toContain('Kafka: t empty, group g is still rebalancing, for another 3 s');
  expect(out).toContain(unmet);
  expect(out).toContain('not yet revoked from C0: 0');
  expect(out).not.toContain('C0: -');
  expect(err).toContain(`s.yaml:9: ${unmet}`);
  expect((await onScenario(joining, 'run', '--lang', 'ru')).out).toContain('ребаланс, осталось 3 с (ожидалось C0: 0)');
});

test('reporters say so too, and stored problems do not', async () => {
  expect((await onScenario(joining, 'test', '--reporter', 'junit')).out).toContain(unmet);
  const { out } = await onScenario(joining, 'run', '--format', 'json');
  expect(out).toContain('C0: -');
  const { picture, ...stored } = JSON.parse(out);
  expect(JSON.stringify(stored)).not.toContain('rebalancing');
  expect(picture.end.problems[0].en).toContain(unmet);
});
