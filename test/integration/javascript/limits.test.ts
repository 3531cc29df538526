import '../../support/built.ts';
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { nodeHost } from '../../../src/common/platform/node/host.ts';
import { type ExploreOptions, exploreScenario, type Poller } from '../../../src/index.ts';
import { openOutbox, relayScenario as yaml } from './pollers.ts';

afterEach(() => vi.restoreAllMocks());

describe('a limit ends a search with a partial report', () => {
  /** Calls `act` in one start of a relay, which has no lease if it claims its rows. */
  function searchUntil(start: number, act: Poller, take: 'read' | 'claim', options: ExploreOptions = {}) {
    let starts = 0;
    const relay: Poller = (context) => {
      const outbox = openOutbox(context);
      if (++starts === start) act(context);
      return () => outbox[take]().then(outbox.publish);
    };
    return exploreScenario({ yaml }, { programs: { relay }, ...options, quick: true });
  }

  const fillMemory = () => void vi.spyOn(nodeHost, 'residentBytes').mockReturnValue(1537 * 2 ** 20);

  test('memory', async () => {
    const { verdict, complete, schedules, text } = await searchUntil(10, fillMemory, 'read');
    expect({ verdict, complete }).toEqual({ verdict: 'inconclusive', complete: false });
    expect(schedules).toBeGreaterThan(0);
    expect(text.replace(/\s+/g, ' ')).toContain('The search is incomplete: inbox-sim used more than 1536 MiB');
  });

  test('memory, after a violation', { tags: 'slow' }, async () => {
    const result = await searchUntil(30, fillMemory, 'claim');
    expect(result).toMatchObject({ verdict: 'violated', complete: false, counterexample: { violated: ['drained'] } });
  });

  test.each([undefined, 'local'])('the size of a reply, with postgres: %s', { tags: 'slow' }, async (postgres) => {
    const relay: Poller = (context) => {
      const { read, publish } = openOutbox(context);
      return () => read().then(publish, () => context.pool.query('SELECT generate_series(0, 10000)'));
    };
    const { verdict, text } = await exploreScenario(
      { yaml },
      { programs: { relay }, faults: ['error'], postgres, quick: true },
    );
    expect(verdict).toBe('inconclusive');
    expect(text.replace(/\s+/g, ' ')).toMatch(/The search is incomplete: .*10000 rows/);
  });

  test.each([
    ['the written steps', false, undefined],
    ['a schedule', true, undefined],
    ['a schedule on a real server', true, 'local'],
  ])('a time budget interrupts %s', async (_, needsError, postgres) => {
    let slowQueries = 0;
    // Each of those queries takes a second.
    vi.spyOn(nodeHost, 'milliseconds').mockImplementation(() => slowQueries * 1000);
    const relay: Poller = async ({ pool }) => {
      const hasFailed = await pool.query('SELECT 1').then(
        () => false,
        () => true,
      );
      for (let id = 0; id < 100 && hasFailed === needsError; id++, slowQueries++) await pool.query(`SELECT ${id}`);
    };
    const options = { programs: { relay }, faults: ['error'], budget: { milliseconds: 5000 }, postgres } as const;
    // A query without `when` needs one more run before the search.
    const query = '{ name: empty, message: has rows, sql: SELECT * FROM outbox }';
    const withoutRows = yaml.replace(/ {2}- W1.*\n/, '').replace('drained', query);
    const { verdict, complete } = await exploreScenario({ yaml: withoutRows }, { ...options, quick: true });
    expect({ verdict, complete, slowQueries }).toEqual({ verdict: 'inconclusive', complete: false, slowQueries: 7 });
  });

  test('an abort interrupts a schedule', async () => {
    const controller = new AbortController();
    let queries = 0;
    vi.spyOn(nodeHost, 'milliseconds').mockImplementation(() => queries * 1000);
    const relay: Poller = async ({ pool }) => {
      for (; queries < 100; queries++) {
        await pool.query(`SELECT ${queries}`);
        controller.abort();
      }
    };
    await expect(
      exploreScenario({ yaml }, { programs: { relay }, signal: controller.signal, quick: true }),
    ).rejects.toThrow('abort');
    expect(queries).toBeLessThan(10);
  });

  test('the next search gets the memory back', { tags: 'slow' }, async () => {
    const script = fileURLToPath(new URL('./search-after-limit.mjs', import.meta.url));
    const { stdout } = await promisify(execFile)(process.execPath, [script], { timeout: 120_000 });
    expect(stdout).toBe('held\ninconclusive\nheld\nheld\n');
  });
});
