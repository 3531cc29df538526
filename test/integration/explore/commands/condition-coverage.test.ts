import { describe, expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../../src/index.ts';
import { exploreJson } from '../../../support/explore-file.ts';

const countAttempt = 'INSERT INTO attempts VALUES (:event_id)';

const yaml = `id: dead-letters
databases:
  app: { schema: CREATE TABLE attempts (event_id text); CREATE TABLE payments (event_id text PRIMARY KEY) }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
  dlq: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, dead-letter: dlq }
processes:
  billing:
    program: handler
    database: app
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id) ON CONFLICT DO NOTHING
      DELETE FROM attempts WHERE false
      commit offset
      on any error
        ${countAttempt}
        SELECT 1 FROM attempts HAVING count(*) >= 3
        if row
          send to dlq
          commit offset
        else
          fail
        end
invariants: [{ once-per-fact: { table: app.payments, fact: event_id, topic: orders } }]
survives: [outages]
steps: [{ run: { process: billing, until: idle } }]
`;

describe('a line that only a condition reaches', () => {
  test('gets no warning, unlike one that nothing tests', async () => {
    const { verdict, text } = await exploreScenario({ yaml }, { faults: ['error'] });
    expect(verdict).toBe('held');
    expect(text).not.toContain('never ran');
    expect(text).toContain('line 16 (DELETE attempts) never changed a row');
  });

  test('is marked in JSON', async () => {
    const { coverage } = await exploreJson(yaml, '--faults', 'error');
    const send = coverage.untestedLines.find(({ label }) => label === 'send');
    expect(send).toMatchObject({ reason: 'never-ran', reasonWithConditions: null });
  });

  test('gets no warning in a module either', async () => {
    const billing: Handler<{ event_id: string }> =
      ({ pool }) =>
      async ({ value, commitOffset }) => {
        const sql = 'INSERT INTO payments VALUES ($1) ON CONFLICT DO NOTHING';
        const { rowCount } = await pool.query(sql, [value.event_id]);
        if (rowCount === 0) await pool.query('INSERT INTO attempts VALUES ($1)', [value.event_id]);
        await commitOffset();
      };
    const warn = async (source: string) =>
      (await exploreScenario({ yaml: source }, { programs: { billing }, maxFaults: 0 })).text.includes('never ran');
    expect(await warn(yaml.replace('[outages]', '[]'))).toBe(true);
    expect(await warn(yaml.replace('outages', 'duplicates'))).toBe(false);
  });
});
