import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { checkHandler } from '../../../../src/course/challenge/check-handler.ts';
import { toLessonResult } from '../../../../src/course/report/grade/lesson-result.ts';
import { applyReplayToken } from '../../../../src/explore/replay.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { whyUnsolvable } from '../../../../src/simulator/scenario/handler-challenge.ts';
import { cli } from '../../../support/cli.ts';
import { type FakeHandler, fakeProgram, type Query } from '../../../support/fake-program.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const path = 'test/integration/course/challenge/stale-price.yaml';
const source = readFileSync(path, 'utf8');
const upsert = `INSERT INTO cache VALUES ($1, $2, $3)
  ON CONFLICT (sku) DO UPDATE SET price = excluded.price, version = excluded.version`;
const guardedUpsert = `${upsert} WHERE cache.version < excluded.version`;

function priceHandler(store: (query: Query, values: [string, string, string]) => Promise<unknown>): FakeHandler {
  return async ({ value }, { query }) => {
    const { sku, price, version } = JSON.parse(value!);
    await store(query, [sku, String(price), String(version)]);
    return 'applied';
  };
}

const correct = priceHandler((query, values) => query(guardedUpsert, ...values));

/** Its SELECT contains no value of the record. */
const racy = priceHandler(async (query, values) => {
  const { rows } = await query('SELECT max(version) FROM cache');
  if (Number(rows[0]?.[0]) < Number(values[2])) await query(upsert, ...values);
});

async function check(handler: FakeHandler, { text = source, budget }: { text?: string; budget?: number } = {}) {
  const loaded = loadFile({ ...readScenario(path), text }, 'en');
  const grade = await checkHandler(loaded, fakeProgram(handler), server, { kind: 'file', budget });
  const { status, searches = [], findings } = toLessonResult({ name: 'price', file: path }, grade, () => 'run', 'en');
  return {
    token: grade.failure?.token,
    summary: { status, searches: searches.map((search) => `${search.kind} ${search.branch}: ${search.status}`) },
    texts: findings.map((finding) => finding.text),
  };
}

test('a correct handler passes the races first, and then the faults', async () => {
  const { summary, texts } = await check(correct);
  expect({ ...summary, texts }).toEqual({
    status: 'passed',
    searches: ['race main: passed', 'race reordered: passed', 'faults main: passed'],
    texts: [],
  });
});

test('the bug of the starter code is not tolerated', async () => {
  expect((await check(priceHandler((query, values) => query(upsert, ...values)))).summary).toEqual({
    status: 'failed',
    searches: ['race main: not-run', 'race reordered: not-run', 'faults main: not-run'],
  });
});

test('a check-then-write race fails, and the report lists its statements', async () => {
  const { summary, texts } = await check(racy);
  expect(summary).toEqual({
    status: 'failed',
    searches: ['race main: passed', 'race reordered: failed', 'faults main: not-run'],
  });
  expect(texts[0]).toMatchInlineSnapshot(`
    "fresh is violated: catalog.cache has price=100 for sku=tea, but the newest state in topic prices is price=90.
    The failing schedule:
      cache-2: SELECT max(version) FROM cache
      cache: SELECT max(version) FROM cache
      cache: INSERT INTO cache VALUES ('tea', '90', '2') ON CONFLICT (sku) DO UPDATE SET price = excluded.price, version = excluded.version
      cache-2: INSERT INTO cache VALUES ('tea', '100', '1') ON CONFLICT (sku) DO UPDATE SET price = excluded.price, version = excluded.version
    $ run"
  `);
});

test('a swallowed error fails the search with faults', async () => {
  const swallows = priceHandler((query, values) => query(guardedUpsert, ...values).catch(() => {}));
  expect((await check(swallows)).summary).toEqual({
    status: 'failed',
    searches: ['race main: passed', 'race reordered: passed', 'faults main: failed'],
  });
});

test('generated inputs come last, and a token repeats the shortest failing sequence', async () => {
  const inputs = '{ price: { ids: [event_id, sku], fields: { price: [0, 90], version: 1 } } }';
  const text = source.replace('challenge:\n', `challenge:\n  sequences: 1\n  inputs: ${inputs}\n`);
  expect((await check(correct, { text })).summary.searches.at(-1)).toBe('inputs null: passed');
  const skipsFree = priceHandler((query, values) =>
    values[1] === '0' ? query('SELECT 1') : query(guardedUpsert, ...values),
  );
  const { summary, texts, token = '' } = await check(skipsFree, { text });
  expect([summary.status, summary.searches.at(-1), texts[0]]).toMatchInlineSnapshot(`
    [
      "failed",
      "inputs null: failed",
      "fresh is violated: sku=sku-2 is in topic prices, but has no row in table catalog.cache.
    $ run",
    ]
  `);
  const replay = applyReplayToken(text, loadValidScenario(text), token, true);
  const steps = 'text' in replay ? loadValidScenario(replay.text).branches[0]?.steps : [];
  expect(steps?.map(({ action }) => action)).toEqual(['produce', 'run']);
});

test('an unfinished race is inconclusive', async () => {
  const { summary, texts } = await check(correct, { budget: 3 });
  expect({ ...summary, texts }).toMatchInlineSnapshot(`
    {
      "searches": [
        "race main: passed",
        "race reordered: out-of-budget",
        "faults main: out-of-budget",
      ],
      "status": "inconclusive",
      "texts": [
        "No violation was found, but a pass needs these searches:
      reordered, cache ×2, no faults: not finished after 3 schedules",
        "An unfinished search may have missed a bug. --budget allows more schedules.",
      ],
    }
  `);
});

test('an unfinished search with faults and the conditions are named, and pass', async () => {
  const text = source
    .replace('  faults: [error]', '  outage: catalog.cache\n  scripted: [reordered]')
    .replace(/ {2}searches:\n.*\n/, '');
  const { summary, texts } = await check(correct, { text, budget: 3 });
  expect({ ...summary, texts }).toMatchInlineSnapshot(`
    {
      "searches": [
        "race main: passed",
        "faults main: out-of-budget",
        "outage null: not-run",
      ],
      "status": "passed",
      "texts": [
        "An unfinished search may have missed a bug. --budget allows more schedules.",
        "Conditions such as outages are tested only with inline code or a module.",
      ],
    }
  `);
});

test('a handler that differs between runs is inconclusive', async () => {
  let count = 0;
  const unstable = priceHandler(async (query, values) => {
    await query(`SELECT 1 AS run_${count++} FROM cache`);
    await query(guardedUpsert, ...values);
  });
  expect((await check(unstable, { budget: 5 })).summary).toMatchInlineSnapshot(`
    {
      "searches": [
        "race main: passed",
        "race reordered: diverged",
        "faults main: diverged",
      ],
      "status": "inconclusive",
    }
  `);
});

test('a challenge that needs more than SQL is inconclusive', async () => {
  const text = source.replace('WHERE cache.version < excluded.version\n', '$&        effect charge\n');
  const { summary, texts } = await check(correct, { text });
  expect({ ...summary, texts }).toMatchInlineSnapshot(`
    {
      "searches": [
        "race main: not-run",
        "race reordered: not-run",
        "faults main: not-run",
      ],
      "status": "inconclusive",
      "texts": [
        "No violation was found, but a pass needs these searches:
      main, no faults: not run
      reordered, cache ×2, no faults: not run",
        "The searches cannot run: cache must send a record or call a service, and the simulator sees only your handler's SQL.",
      ],
    }
  `);
});

test.each([
  ['two-billings', null],
  ['mend-the-relay', { reason: 'other-code', processes: ['relay'] }],
])('whether a handler can solve %s', (id, expected) => {
  expect(whyUnsolvable(loadFile(readScenario(id), 'en').scenario)).toEqual(expected);
});

test('a replay token keeps the instances and partitions of the search', async () => {
  const { token } = await check(racy);
  const replay = applyReplayToken(source, loadValidScenario(source), token!, true) as { text: string };
  const { processes } = loadValidScenario(replay.text);
  expect(processes.map(({ name, consumer }) => [name, consumer?.partitions])).toEqual([
    ['cache', [0]],
    ['cache-2', [1]],
  ]);
});

test('check reports the searches as JSON, with a command that replays the race', async () => {
  const program = 'node test/support/programs/price.mjs';
  const { code, out } = await cli(['check', program, path, '--reporter', 'json']);
  expect({ code, searches: JSON.parse(out).cases[0].searches }).toMatchInlineSnapshot(`
    {
      "code": 1,
      "searches": [
        {
          "branch": "main",
          "instances": {},
          "kind": "race",
          "maxFaults": 0,
          "schedules": 1,
          "status": "passed",
        },
        {
          "branch": "reordered",
          "instances": {
            "cache": 2,
          },
          "kind": "race",
          "maxFaults": 0,
          "schedules": 1,
          "status": "failed",
        },
        {
          "branch": "main",
          "instances": {},
          "kind": "faults",
          "maxFaults": 1,
          "schedules": 0,
          "status": "not-run",
        },
      ],
    }
  `);
  const replay = /\$ inbox-sim (run \S+ --replay \S+) --program/.exec(out)![1]!.split(' ');
  expect(await cli([...replay, '--program', program])).toMatchObject({
    code: 1,
    out: expect.stringContaining('catalog.cache has price=100'),
  });
});
