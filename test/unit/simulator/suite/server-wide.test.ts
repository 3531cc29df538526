import { expect, test } from 'vitest';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { createCase } from '../../../../src/simulator/suite/cases.ts';
import { runInOrder } from '../../../../src/simulator/suite/in-order.ts';
import { usesServerWideState } from '../../../../src/simulator/suite/server-wide.ts';

const relay = (keys: string) => `topics: {t: {partitions: 1}}
processes: {relay: {program: relay, database: shop, topic: t, ${keys}}}
steps: [run: relay]`;

test.each([
  ['steps: [A: SELECT pg_catalog.pg_advisory_xact_lock(1)]', null, false],
  ['steps: [A: SELECT pg_current_snapshot()]', null, true],
  ['steps: [A: SELECT * FROM pg_locks]', null, true],
  ['define: {q: SELECT 1}\nvariants: {v: {q: SELECT xmin FROM outbox}}\nsteps: [A: {do: q}]', 'v', true],
  [relay(''), null, false],
  [relay(''), 'xmin', true],
  [relay('variant: xmin'), null, true],
])('%j with the variant %s sees the whole server: %s', (text, variant, sees) => {
  const loaded = loadScenario(`id: a\ndatabases: {shop: {schema: tickets}}\nactors: {A: {database: shop}}\n${text}`);
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded));
  expect(usesServerWideState(createCase(loaded.scenario, variant))).toBe(sees);
});

test('an item that needs all workers runs alone, on the first', async () => {
  const log: string[] = [];
  const work = async (item: string, worker: number) => {
    log.push(`${item}@${worker}`);
    await Promise.resolve();
    log.push(`/${item}`);
  };
  const isAlone = (item: string) => item === item.toUpperCase();
  const count = await runInOrder([...'abCDefG'], [1, 2], work, () => true, new AbortController().signal, isAlone);
  expect([count, log.join(' ')]).toEqual([7, 'a@1 b@2 /a /b C@1 /C D@1 /D e@1 f@2 /e /f G@1 /G']);
});
