import { setTimeout as sleep } from 'node:timers/promises';
import type pg from 'pg';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Poller, runScenario } from '../../../src/index.ts';
import { jobs, search, violated } from '../../support/modules/scenarios.ts';
import { withSlowRows } from '../../support/slow.ts';

const lease = "locked_until = now() + interval '30 seconds'";
const claimSql = `UPDATE jobs SET ${lease} WHERE NOT done AND (locked_until IS NULL OR locked_until < now())`;
const unfencedSql = 'WITH job AS (UPDATE jobs SET done = true RETURNING id) INSERT INTO reports SELECT id FROM job';
const fencedSql = unfencedSql.replace('RETURNING', 'WHERE NOT done RETURNING');
const ignore = () => {};

function createWorker(work: (pool: pg.Pool) => Promise<unknown>, guard = (poll: Promise<unknown>) => poll): Poller {
  return async ({ pool }) => {
    for (;;) {
      await guard(pool.query(claimSql).then(({ rowCount }) => rowCount && work(pool))).catch(ignore);
      await sleep(5000);
    }
  };
}

const buggyWorkers = {
  'an unfenced write': createWorker((pool) => pool.query(unfencedSql)),
  'a check before the write, if the takeover needs a timer': createWorker(async (pool) => {
    await sleep(1000);
    const { rowCount } = await pool.query('SELECT FROM jobs WHERE NOT done');
    if (rowCount) await pool.query(unfencedSql);
  }),
};

const correctWorkers = {
  'a heartbeat': createWorker(async (pool) => {
    const heartbeat = setInterval(() => pool.query(`UPDATE jobs SET ${lease}`).catch(ignore), 10_000);
    await pool.query(fencedSql).finally(() => clearInterval(heartbeat));
  }),
  'a timeout': createWorker(
    (pool) => pool.query(fencedSql),
    (poll) => Promise.race([poll, sleep(10_000)]),
  ),
};

describe('a pause', () => {
  const yaml = `${jobs}survives: [races, pauses]\n`;

  async function explorePauses(worker: Poller) {
    const options = { programs: { worker }, faults: [], budget: { schedules: 300 } };
    const { conditions = [], counterexample } = await exploreScenario({ yaml }, options);
    return { statuses: conditions.map(({ condition, status }) => `${condition} ${status}`), counterexample };
  }

  withSlowRows(test, { except: ['an unfenced write'] }).each(Object.entries(buggyWorkers))(
    'breaks %s, also in a replay and a saved scenario',
    async (_, worker) => {
      const { statuses, counterexample } = await explorePauses(worker);
      expect(statuses).toEqual(['races held', 'pauses failed']);
      const programs = { worker };
      const replayed = await runScenario({ yaml }, { programs, replay: counterexample?.token });
      const saved = await runScenario({ yaml: counterexample?.scenario ?? '' }, { programs });
      for (const { trace } of [replayed, saved])
        expect(trace.invariants.filter(({ verdict }) => verdict === 'violated')).toMatchObject([
          { name: 'one-report' },
        ]);
    },
  );

  test.each(Object.entries(correctWorkers))(
    'does not break a fenced write with %s',
    { tags: 'slow' },
    async (_, worker) => {
      expect(await explorePauses(worker)).toEqual({ statuses: ['races held', 'pauses held'], counterexample: null });
    },
  );
});

describe('a second poller does not hide one that stops after an error', { tags: 'slow' }, () => {
  const worker: Poller = ({ pool }) => {
    const timer = setInterval(() => pool.query(fencedSql).catch(() => clearInterval(timer)), 5000);
  };
  const declared = jobs.replace('program: poller', '$&, instances: 2').replace('process: worker', '$&-1');

  test.each([
    ['added', jobs, 2],
    ['declared', declared, 1],
  ])('%s', async (_, yaml, processes) => {
    expect(await search(yaml, { worker }, { processes, faults: ['lost-request'] })).toEqual(violated(1, 'all-done'));
  });
});
