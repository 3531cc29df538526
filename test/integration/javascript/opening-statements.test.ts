import pg from 'pg';
import { describe, expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../src/index.ts';
import { analyzeStatement } from '../../../src/javascript/postgres/statement-facts.ts';
import { search, violated } from '../../support/modules/scenarios.ts';

const yaml = `
id: opening
databases: { shop: { schema: CREATE TABLE inbox (event_id text PRIMARY KEY) } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { billing: { topic: orders, reset: earliest } }
processes:
  billing: { program: handler, database: shop, group: billing }
invariants: [{ once-per-fact: { table: shop.inbox, fact: event_id, topic: orders } }]
steps:
  - run: billing
`;

function createHandler(options: pg.ClientConfig, opening: readonly string[], skipsRecord = false): Handler {
  return ({ connectionString }) =>
    async ({ commitOffset }) => {
      const client = new pg.Client({ connectionString, ...options }).on('error', () => {});
      try {
        await client.connect();
      } catch (error) {
        if (skipsRecord) return commitOffset();
        throw error;
      }
      try {
        for (const statement of opening) await client.query(statement);
        await client.query("INSERT INTO inbox VALUES ('e1') ON CONFLICT DO NOTHING");
      } finally {
        await client.end();
      }
      await commitOffset();
    };
}

describe('the statements that open a session', { tags: 'slow' }, () => {
  const oneOption = { statement_timeout: 1000 };
  const twoOptions = { ...oneOption, lock_timeout: 1000 };

  test.each([
    { processes: 1, faults: ['lost-reply'] },
    { processes: 2, faults: [] },
  ] as const)('do not multiply schedules: %o', async (bound) => {
    const count = async (billing: Handler) => {
      const { verdict, complete, schedules } = await exploreScenario(
        { yaml },
        { programs: { billing }, ...bound, quick: true },
      );
      return { verdict, complete, schedules };
    };
    const opening = ["SET client_min_messages TO warning; SET TIME ZONE 'UTC'", 'SELECT version()'];
    const few = await count(createHandler(oneOption, []));
    expect(few).toMatchObject({ verdict: 'held', complete: true });
    expect(await count(createHandler(twoOptions, opening))).toEqual(few);
  });

  test('still show a bug after a failed connect', async () => {
    const billing = createHandler(twoOptions, [], true);
    expect(await search(yaml, { billing }, { faults: ['lost-reply'] })).toEqual(violated(1, 'once-per-fact'));
  });
});

test.each([
  ['SHOW server_version', true],
  ['SELECT * FROM current_schema()', true],
  ["SELECT pg_catalog.set_config('search_path', $1, false)", true],
  ["SELECT t.oid FROM pg_catalog.pg_type t, pg_namespace n WHERE t.typtype IN ('b', 'e') ORDER BY 1, n.oid", true],
  ['WITH ranges AS (SELECT * FROM pg_range) SELECT typname FROM pg_type LEFT JOIN ranges ON oid = rngsubtype', true],
  ['WITH jobs AS (SELECT * FROM jobs) SELECT version() FROM jobs', false],
  ['WITH gone AS (DELETE FROM pg_type) SELECT 1', false],
  ['SELECT * FROM pg_type, jobs', false],
  ['SELECT * FROM (jobs JOIN pg_type ON true)', false],
  ['SELECT * FROM app.pg_type', false],
  ['SELECT version(), (TABLE jobs)', false],
  ['SELECT version() FROM pg_locks', false],
  ['SELECT version(), pg_advisory_lock(1)', false],
  ['SELECT app.version()', false],
  ['SELECT version(), now()', false],
  ['SELECT version(), current_timestamp', false],
  ["SELECT version(), 'now'::date", false],
  ['SELECT 1', false],
  ['LISTEN jobs', false],
  ['BEGIN', false],
])('whether %s stays within its session', (statement, expected) => {
  expect(analyzeStatement(statement).isSessionLocal).toBe(expected);
});
