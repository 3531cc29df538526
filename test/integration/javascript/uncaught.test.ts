import { dirname } from 'node:path';
import pg from 'pg';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Handler, runScenario, ScenarioError } from '../../../src/index.ts';
import { cli, inFolder } from '../../support/cli.ts';
import { writeFiles } from '../../support/write-files.ts';
import { jobs, withWorker } from './postgres/services.ts';

const yaml = `
id: charges
databases:
  shop: { schema: CREATE TABLE charges (event_id text PRIMARY KEY) }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing: { program: handler, database: shop, group: billing }
invariants:
  - once-per-fact: { table: shop.charges, fact: event_id, topic: orders }
  - drained
steps:
  - run: billing
`;
const insert = "INSERT INTO charges VALUES ('e1') ON CONFLICT DO NOTHING";
const problem = 'has an unhandled rejection or an uncaught exception';

async function readRejection(promise: Promise<unknown>): Promise<string> {
  const error = await promise.catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(ScenarioError);
  expect((error as ScenarioError).cause).toBeInstanceOf(Error);
  return (error as ScenarioError).message.replace(/\s+/g, ' ').replace(/uncaught\.test\.ts:\d+/g, 'LINE');
}

const withoutListeners: Handler = ({ connectionString }) => {
  const pool = new pg.Pool({ connectionString });
  return async (record) => {
    const client = await pool.connect();
    await client.query('SELECT 1');
    await client.query(insert);
    client.release();
    await record.commitOffset();
  };
};

describe('an uncaught error after a fault', () => {
  test('is reported once, with its fix', async () => {
    const text = await readRejection(
      exploreScenario({ yaml }, { programs: { billing: withoutListeners }, faults: ['lost-reply'], quick: true }),
    );
    expect(text.match(/Uncaught error ✗ billing \(LINE\)|listener to each client|Violated|Complete/g)).toEqual([
      'Uncaught error ✗ billing (LINE)',
      'listener to each client',
      'Complete',
    ]);
  });

  test('counts if only the written steps cause it', async () => {
    const source = { yaml: `${yaml}  - kill-session: billing\n` };
    const search = exploreScenario(source, {
      programs: { billing: withoutListeners },
      faults: ['crash-after'],
      quick: true,
    });
    expect(await readRejection(search)).toContain("Add an 'error' listener to the pool");
  });

  test('is reported beside the violation that it causes, and both tokens replay', async () => {
    const billing: Handler =
      ({ pool }) =>
      (record) =>
        record.commitOffset().then(() => void pool.query(insert));
    const programs = { billing };
    const text = await readRejection(exploreScenario({ yaml }, { programs, faults: ['lost-request'], quick: true }));
    expect(text).toMatch(/Violated: once-per-fact.* Uncaught error .* Await the promise/);
    const replays: string[] = [];
    for (const [, replay] of text.matchAll(/replay: '(.*?)'/g))
      replays.push(await readRejection(runScenario({ yaml }, { programs, replay })));
    expect(replays).toEqual(Array(2).fill(expect.stringContaining(`billing (LINE) ${problem}`)));
  });

  test('ends a search in a crash loop', async () => {
    const billing: Handler =
      ({ pool }) =>
      (record) =>
        void pool.query("INSERT INTO charges VALUES ('e1')").then(record.commitOffset);
    const search = exploreScenario({ yaml }, { programs: { billing }, faults: ['crash-after'], quick: true });
    expect(await readRejection(search)).toContain('duplicate key');
  });

  test('fails every command', { tags: 'slow' }, () =>
    inFolder(async (cwd) => {
      const createModule = (query: string) => `export const billing = ({ pool }) => async ({ value, commitOffset }) => {
        const stored = pool.query(${query});
        stored.then(() => {});
        await stored;
        await commitOffset();
      };`;
      const values = '[value.event_id, value.customer, value.amount]';
      const mark = 'WITH mark AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1)';
      writeFiles(cwd, {
        'charges.yaml': `${yaml}    fault: { sql: lost-reply }\n`,
        'billing.mjs': createModule(`"${insert}"`),
        'pays-once.mjs': createModule(`'${mark} INSERT INTO payments SELECT $1, $2, $3 FROM mark', ${values}`),
      });
      const run = (command: string) => cli(command.split(' '), { cwd });
      for (const command of [
        'run',
        'run --format json',
        'test',
        'explore --quick --faults lost-reply --format markdown',
      ]) {
        const { code, out } = await run(`${command} charges.yaml --module billing.mjs`);
        expect([code, out.replace(/\s+/g, ' ')], command).toEqual([
          1,
          expect.stringContaining(`(billing.mjs:2) ${problem}`),
        ]);
      }
      const { code, out } = await run(
        'explore charges.yaml --quick --module billing.mjs --faults lost-reply --format json',
      );
      expect([code, JSON.parse(out).uncaughtErrors]).toEqual([
        1,
        [
          {
            process: 'billing',
            location: 'billing.mjs:2',
            message: 'Error: Connection terminated unexpectedly',
            fix: expect.stringMatching(/^Await the promise/),
            faults: ['lost-reply (billing: sql)'],
            token: expect.stringMatching(/^2\./),
          },
        ],
      ]);
      const grade = await run('run save-boris --module pays-once.mjs');
      expect([grade.code, grade.err]).toEqual([1, expect.stringContaining(problem)]);
    }),
  );
});

test('the Markdown report warns about the crash of an entry', () => {
  const code = 'for (const pool = openPool(); ; await sleep(1000)) await finish(pool);';
  return withWorker(code, async ({ worker = '' }) => {
    const cwd = dirname(worker);
    writeFiles(cwd, { 'jobs.yaml': jobs });
    const { out } = await cli(
      'explore jobs.yaml --quick --entry worker=main.cjs --depth 1 --format markdown'.split(' '),
      {
        cwd,
      },
    );
    expect(out).toContain('\n- Warning: after a fault, worker (main.cjs:1) crashes with an uncaught error');
  });
});
