import { expect, test } from 'vitest';
import { defaultFaults } from '../../../../src/common/model/fault.ts';
import { type SearchProgress, search } from '../../../../src/course/playground/search.ts';
import { defaultBudget } from '../../../../src/explore/explore-defaults.ts';
import { openEngine } from '../../../../src/servers/engine.ts';
import { cli } from '../../../support/cli.ts';
import { historyWorld } from '../../../support/explore.ts';

function searched(change: Partial<Parameters<typeof search>[0]>, stopsAt = (_: SearchProgress) => false) {
  const stop = new AbortController();
  const target = { source: { text: historyWorld([0]) }, variant: null, branch: null };
  return search(
    {
      ...target,
      faults: defaultFaults,
      maxFaults: 1,
      processes: 1,
      budget: defaultBudget.schedules,
      quick: true,
      ...change,
    },
    {
      lang: 'en',
      signal: stop.signal,
      engine: () => openEngine({}),
      onProgress: (now) => stopsAt(now) && stop.abort(),
    },
  );
}

test('reports the same messages and counts as the CLI', async () => {
  const lesson = 'split-transaction-bug';
  const { report, ...result } = await searched({ source: { lesson }, faults: ['lost-reply'] });
  const { heading, verdict, shortest, matrix, statistics } = report.en;
  const steps = shortest?.steps.map((step, index) => [index + 1, step.heading, step.operations, step.faults]);
  const parts = [
    [heading, verdict, shortest?.title, steps, shortest?.findings],
    [matrix.title, matrix.heading, matrix.rows.map(({ cells }) => cells), matrix.notes],
    [statistics.title, statistics.coverage, statistics.heading, statistics.rows],
  ];
  const { out } = await cli(['explore', lesson, '--quick', '--faults', 'lost-reply']);
  expect(parts.flat(4).join(' ').match(/\S+/g)).toEqual(out.replace(/^Replay: .*/m, '').match(/\S+/g));
  expect(result).toMatchObject({ verdict: 'breaks', endedBy: null, buggyVariant: null });
});

test("describes a lesson's scripted crash as a crash, and omits advice about source lines", async () => {
  const { report } = await searched({ source: { lesson: 'kafka-from-zero' } });
  expect(report.en.shortest?.title).toContain("the scenario's own crash");
  expect(JSON.stringify(report.en)).not.toMatch(/\bline \d|without any fault/i);
});

test('suggests a buggy variant if the program passes, and never reports a buggy one as passing', async () => {
  const variant = 'split-inbox-first';
  expect(await searched({ faults: [] })).toMatchObject({ verdict: 'holds', buggyVariant: { name: variant } });
  const missed = await searched({
    faults: [],
    variant: 'offset-first',
    source: { text: historyWorld([0]).replace(/invariants: .*/, 'invariants: [one-row-per-event]') },
  });
  expect(missed).toMatchObject({ verdict: 'open', endedBy: null, buggyVariant: null });
  expect(JSON.stringify(missed.report)).not.toContain('--');
});

test('does not pass a scenario that declares no invariant', async () => {
  const text = historyWorld([0]).replace(/invariants: .*/, '');
  expect(await searched({ faults: [], source: { text } })).toMatchObject({ verdict: 'open', buggyVariant: null });
});

test('offers a variant that breaks only under a fault in the first lesson', async () => {
  const { buggyVariant } = await searched({ faults: [], source: { lesson: 'duplicate-900' } });
  expect(buggyVariant?.name).toBe('split-inbox-first');
});

test('says that the budget or Stop ended the search', async () => {
  expect(await searched({ budget: 2 })).toMatchObject({
    verdict: 'open',
    endedBy: 'budget',
    report: {
      en: {
        verdict:
          'Inconclusive: the budget ended before every single fault was tried. The search is incomplete. Depth 1 is not finished.',
      },
    },
  });
  expect(await searched({}, () => true)).toMatchObject({
    verdict: 'open',
    endedBy: 'stop',
    report: { en: { verdict: 'Nothing was explored.' } },
  });
  expect(await searched({ variant: 'no-inbox', faults: [] }, (now) => now.isShortening === true)).toMatchObject({
    verdict: 'breaks',
    endedBy: 'stop',
    counterexample: expect.stringContaining('violates:'),
  });
});

test('says why a scenario cannot be explored', async () => {
  await expect(searched({ source: { lesson: 'sticky-replica' } })).rejects.toThrow('is a replica');
});

test('blames the scenario for SQL that PostgreSQL rejects', async () => {
  const text = 'id: a\ndatabases: { d: { schema: CREATE TABLE t (id intt) } }';
  await expect(searched({ source: { text } })).rejects.toThrow(/^scenario.yaml:2: databases: d: PostgreSQL says/);
});

test('keeps the finished conditions of a thorough search that is stopped', async () => {
  const isPastDuplicates = ({ subtest }: SearchProgress) => subtest !== undefined && subtest.condition !== 'duplicates';
  const { verdict, endedBy, report } = await searched({ thorough: true }, isPastDuplicates);
  const statuses = report.en.checklist.map(({ status }) => status);
  expect([verdict, endedBy, statuses.slice(0, 2)]).toEqual(['open', 'stop', ['held', 'held']]);
  expect(statuses).toContain('incomplete');
});
