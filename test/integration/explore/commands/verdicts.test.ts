// Scenarios on which `explore` and `run` once disagreed. The files in `verdicts` are model-written.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../../src/index.ts';
import { consumer, exploreJsonWith, exploreTextWith, idempotentInsert } from '../../../support/explore-file.ts';
import { withSlowRows } from '../../../support/slow.ts';

const read = (name: string) => readFileSync(new URL(`verdicts/${name}.yaml`, import.meta.url), 'utf8');
const oneLine = (text: string) => text.replace(/\s+/g, ' ');

async function summarize(source: string, ...flags: string[]) {
  const { code, conditions = [], counterexample } = await exploreJsonWith(source, flags);
  const failed = conditions.flatMap(({ condition, status }) => (status === 'failed' ? condition : []));
  return { code, failed, faults: counterexample?.faults ?? null };
}

const passes = { code: 0, failed: [], faults: null };

describe('another input after a fault', () => {
  const onlyOutages = (source: string) => `${source}\nsurvives: [outages]`;
  const skips = { code: 1, failed: ['outages'], faults: 1 };
  const skipOne = onlyOutages(read('skip-one'));

  test('logging an error and going on fails with one record', async () => {
    expect(await summarize(read('skip-one'), '--depth', '1')).toEqual(skips);
    expect(oneLine(await exploreTextWith(skipOne, []))).toContain('Kafka never redelivered orders-0@0.');
  });

  test('the same code passes if it leaves the error to the consumer', async () => {
    expect(await summarize(skipOne.replace(/ +on any error\n.*\n/, ''))).toEqual(passes);
  });

  test('the copy takes the partition of the original', async () => {
    expect(await summarize(skipOne.replace('partitions: 1', 'partitions: 16'))).toEqual(skips);
  });

  test('a poller whose cursor passes a failed row fails with one request', async () => {
    const source = `id: cursor
survives: [outages]
databases:
  shop:
    schema: |
      CREATE TABLE outbox (id serial PRIMARY KEY, event_id text UNIQUE, due timestamptz DEFAULT now());
      CREATE TABLE mails (event_id text PRIMARY KEY);
      CREATE TABLE pos AS SELECT 0 AS id;
processes:
  api:
    program: endpoint
    database: shop
    code: |
      INSERT INTO outbox (event_id) VALUES (:event_id) ON CONFLICT DO NOTHING
      respond 201
  relay:
    program: poller
    database: shop
    code: |
      SELECT id, event_id FROM outbox WHERE id > (SELECT id FROM pos) AND due <= now() ORDER BY id LIMIT 1
      if row
        INSERT INTO mails VALUES (:event_id) ON CONFLICT DO NOTHING
        UPDATE pos SET id = :id
      end
      on any error
        UPDATE outbox SET due = now() + interval '1 minute' WHERE id = (SELECT min(id) FROM outbox WHERE id > (SELECT id FROM pos))
invariants:
  - once-per-fact: { table: shop.mails, fact: event_id, endpoint: api }
steps:
  - { run: api, request: { event_id: e1 } }
  - run: relay
`;
    expect(await summarize(source)).toEqual(skips);
  });

  test('a copy that fails without a fault blames no code', async () => {
    const source = skipOne.replace('track text NOT NULL', 'track text NOT NULL UNIQUE');
    const { code, conditions } = await exploreJsonWith(source, []);
    expect([code, conditions?.[0]?.status, conditions?.[0]?.notes[0]]).toEqual([
      0,
      'held',
      'No input followed a fault, because a copy of the last one fails even without a fault. Add a second record or request.',
    ]);
  });
});

describe('races with a fault', () => {
  const source = read('try-lock-skips');
  const fails = { code: 1, failed: ['races'], faults: 1 };

  withSlowRows(test, { except: ['no flag', 'one instance'] }).each<[string, string, string[], object]>([
    ['no flag', source, [], fails],
    ['one instance', source.replace('program: handler', 'program: handler\n    instances: 1'), [], passes],
    ['a lock that waits', source.replace(/SELECT 1 WHERE pg_try_/, 'SELECT pg_'), [], passes],
    ['--depth 1', source, ['--depth', '1'], passes],
    ['--faults none', source, ['--faults', 'none'], passes],
  ])('skipping a locked record: %s', async (_, yaml, flags, expected) => {
    expect(await summarize(yaml, ...flags)).toEqual(expected);
  });
});

describe('the offsets of a group', () => {
  const expired = read('expired');
  const cause = (isDefault: boolean) =>
    `The cause is "reset: latest" of group billing${isDefault ? ', which is only the default' : ''}:`;

  test('a running consumer keeps them', async () => {
    const { code, ends } = await exploreJsonWith(read('idle-member'), ['--quick', '--faults', 'none']);
    expect([code, ends]).toEqual([0, [{ violated: [], count: 6 }]]);
  });

  test('they expire only in a downtime, which the counterexample shows', async () => {
    const withoutDowntime = expired.replace(/ {2}- (?:stop|start): billing\n/g, '');
    const { code, counterexample } = await exploreJsonWith(withoutDowntime, ['--quick']);
    expect([code, counterexample?.steps]).toMatchSnapshot();
    expect(await summarize(withoutDowntime, '--quick', '--faults', 'none')).toEqual(passes);
  });

  test('a loss through "reset: latest" fails, and "earliest" fixes it', async () => {
    expect((await summarize(expired, '--quick')).code).toBe(1);
    expect(oneLine(await exploreTextWith(expired, ['--quick']))).toContain(cause(false));
    expect(oneLine(await exploreTextWith(expired.replace('reset: latest, ', ''), ['--quick']))).toContain(cause(true));
    expect(await summarize(expired.replace('latest', 'earliest'), '--quick')).toEqual(passes);
  });

  test('a record that retention deletes is still an unavoidable loss', async () => {
    const source = expired.replace('latest', 'earliest').replace('retention.ms: -1', 'retention.ms: 1000');
    const { code, unavoidable } = await exploreJsonWith(source, ['--quick']);
    expect([code, unavoidable.violated.includes('once-per-fact')]).toEqual([0, true]);
  });

  test('a record behind a deleted one is lost through "reset", and only after a downtime', async () => {
    const send = (id: string) => `{ publisher: { produce: { topic: orders, value: { event_id: ${id} } } } }`;
    const steps = `steps: [${send('e1')}, run: billing, advance: 1d, ${send('e2')}, run: billing]`;
    const source = expired.replace('retention.ms: -1', 'retention.ms: 1000').replace(/^steps:.*/ms, steps);
    expect(await summarize(source, '--quick', '--faults', 'none')).toEqual(passes);
    expect(oneLine(await exploreTextWith(source, ['--quick']))).toMatch(
      /billing crashes.* 1d later.*The cause is "reset: latest"/,
    );
  });

  test('for a built-in program, the report blames the setting', async () => {
    const { verdict, text } = await exploreScenario('crash-before-first-commit', { quick: true, branch: 'latest' });
    expect([verdict, oneLine(text)]).toEqual([
      'violated',
      expect.stringContaining('caused by a setting of the consumer'),
    ]);
  });
});

describe('a scenario without an invariant', () => {
  const counter = read('idle-member')
    .replace('payments (event_id text)', "totals (id text, total int); INSERT INTO totals VALUES ('a', 0)")
    .replace('INSERT INTO payments VALUES (:event_id)', 'UPDATE totals SET total = total + :amount WHERE id = :account')
    .replace('event_id: e1', 'event_id: e1, account: a, amount: 5')
    .replace(/^invariants:.*\n/m, '');

  test.each([
    ['rows for records', read('no-invariant')],
    ['transfers', read('no-invariant-deadlock')],
    ['a counter', counter],
  ])('is inconclusive at once, and gets one that finds its bug: %s', async (_, source) => {
    const { code, played, suggestedInvariant } = await exploreJsonWith(source, []);
    expect([code, played, suggestedInvariant]).toMatchSnapshot();
    expect((await exploreScenario({ yaml: `${source}${suggestedInvariant}` }, { quick: true })).verdict).toBe(
      'violated',
    );
  });

  test('"drained" alone is enough for a search', async () => {
    const source = consumer(`${idempotentInsert}\ncommit offset`).replace(/^invariants:.*/m, 'invariants: [drained]');
    expect(await summarize(source, '--quick')).toEqual(passes);
  });
});

describe('a budget', () => {
  const yaml = consumer(`${idempotentInsert}\ncommit offset`);

  test.each([
    [{ quick: true, maxFaults: 1 }, 2, 3, 'inconclusive', undefined],
    [{ quick: true, maxFaults: 3 }, 24, 0, 'held', 1],
    [{ quick: false, maxFaults: 1 }, 25, 3, 'inconclusive', undefined],
  ])(
    'with %o and %i schedules, the command and the library agree',
    async (options, schedules, code, verdict, depth) => {
      const flags = [
        ...(options.quick ? ['--quick'] : []),
        `--max-faults=${options.maxFaults}`,
        `--budget=${schedules}`,
      ];
      const result = await exploreScenario({ yaml }, { ...options, budget: { schedules } });
      expect([(await summarize(yaml, ...flags)).code, result.verdict, result.depth]).toEqual([code, verdict, depth]);
    },
  );
});

test('written steps that fail are the counterexample after a short search, even if they declare it', async () => {
  const yaml = read('cursor');
  const { code, played, counterexample } = await exploreJsonWith(yaml, ['--branch', 'bug']);
  expect([code, played, counterexample?.steps.length]).toEqual([1, 50, 5]);
  expect((await runScenario({ yaml })).verdict).toBe('as-announced');
});
