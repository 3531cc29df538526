import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { explore } from '../../../src/explore/explore.ts';
import type { FaultBound } from '../../../src/explore/search/bound.ts';
import { IdleStatements } from '../../../src/explore/search/idle-statements.ts';
import type { Poller } from '../../../src/index.ts';
import { InputHistory } from '../../../src/javascript/instance/input-history.ts';
import { withModules } from '../../../src/javascript/scope/loaded-module.ts';
import { explored } from '../../support/explore.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';
import { buggyPollers, relayScenario } from './pollers.ts';

const server = openServer({ limits: { scenarioMilliseconds: 600_000 } });
afterAll(() => server.close());
afterEach(() => vi.restoreAllMocks());

const oneFault: FaultBound = { faults: ['lost-reply'], maxFaults: 1, crashes: 0 };
const noFaults: FaultBound = { faults: [], maxFaults: 0, crashes: 0 };

describe('a planted bug is found', () => {
  withSlowRows(test, { except: ['a backoff grows without a cap after two idle polls'] }).each(
    Object.entries(buggyPollers),
  )('%s', (_, relay) =>
    withModules({ relay }, true, async () => {
      const scenario = loadValidScenario(relayScenario);
      const base = { source: relayScenario, scenario, branch: null, variant: null, processes: 1 };
      const { counterexample } = await explore(base, server, {
        bound: oneFault,
        shouldStop: ({ foundViolation }) => foundViolation,
        // The counterexample is confirmed, but not shortened.
        signal: AbortSignal.abort(),
      });
      expect(counterexample?.violated).toEqual([expect.stringMatching(/^(drained|no-lost-event)$/)]);
    }),
  );
});

describe('the reductions lose no result', () => {
  const source = `
id: idle
databases:
  app: { schema: "CREATE TABLE jobs (id serial)" }
processes:
  worker: { program: poller, database: app }
invariants: [{ name: valid, message: wrong id, sql: SELECT id FROM jobs WHERE id < 0 }]
steps: [{ run: worker }]
`;
  const idleSql = 'DELETE FROM jobs WHERE id > 100';
  const ignore = () => {};
  type Round = (pool: Parameters<Poller>[0]['pool']) => Promise<unknown>;

  /** Runs two rounds, and collects what they return in any schedule. */
  async function observe(round: Round) {
    const results = new Set<string>();
    const worker: Poller = async ({ pool }) => {
      const first = await round(pool);
      await sleep(1000);
      const second = await round(pool);
      await sleep(1000);
      results.add(JSON.stringify([first, second]));
    };
    const { states, complete } = await withModules({ worker }, true, () =>
      explored(server, source, { bound: noFaults }),
    );
    return { states, complete, results: [...results].sort() };
  }

  function turnReductionsOff(): void {
    vi.spyOn(InputHistory.prototype, 'markUnread').mockImplementation(ignore);
    vi.spyOn(IdleStatements.prototype, 'observe').mockImplementation(ignore);
  }

  const race: Round = async (pool) => {
    pool.query(idleSql).catch(ignore);
    await pool.query(idleSql);
  };

  const rounds: Record<string, Round> = {
    'the order of three idle replies': async (pool) => {
      const order: number[] = [];
      await Promise.all([1, 2, 3].map((id) => pool.query(idleSql).then(() => order.push(id))));
      return order;
    },
    'a callback behind catch()': async (pool) => {
      const order: number[] = [];
      for (const id of [1, 2])
        pool
          .query(idleSql)
          .catch(ignore)
          .finally(() => order.push(id));
      return order;
    },
    'an await behind catch()': async (pool) => {
      const order: number[] = [];
      const sweep = async (id: number) => {
        await pool.query(idleSql).catch(ignore);
        order.push(id);
      };
      await Promise.all([1, 2].map(sweep));
      return order;
    },
    'a promise that is read later': async (pool) => {
      const sweep = pool.query(idleSql).catch(ignore);
      await pool.query(idleSql);
      return (await Promise.race([sweep, null])) === null;
    },
    'the number of idle clients': async (pool) => {
      await race(pool);
      return pool.idleCount;
    },
    'a lock of one session': async (pool) => {
      await pool.query('SELECT pg_try_advisory_lock(1)');
      await race(pool);
      await sleep(1);
      return (await pool.query('SELECT pg_advisory_unlock(1)')).rows;
    },
    'the last id of one session': async (pool) => {
      await pool.query('INSERT INTO jobs DEFAULT VALUES');
      await Promise.all([1, 2].map(() => pool.query('INSERT INTO jobs DEFAULT VALUES').catch(ignore)).slice(1));
      await sleep(1);
      return (await pool.query('SELECT lastval()')).rows;
    },
    'an idle reply that is outdated when it arrives': async (pool) => {
      const order: unknown[] = [];
      const statements = [idleSql, 'INSERT INTO jobs VALUES (101)'];
      await Promise.all(
        statements.map((sql, id) => pool.query(sql).then(({ rowCount }) => order.push([id, rowCount]))),
      );
      return order;
    },
  };

  withSlowRows(test, { except: ['a lock of one session'] }).each(Object.entries(rounds))('%s', async (_, round) => {
    const reduced = await observe(round);
    turnReductionsOff();
    const { results } = await observe(round);
    expect(reduced).toMatchObject({ complete: true, results });
    expect(results.length).toBeGreaterThan(1);
  });

  test('a sweep that nobody awaits does not double the states', async () => {
    const reduced = await observe(race);
    turnReductionsOff();
    expect([reduced.states, (await observe(race)).states]).toMatchInlineSnapshot(`
      [
        15,
        34,
      ]
    `);
  });
});
