import { afterAll, expect, test } from 'vitest';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { root } from '../../../support/pages.ts';
import { openServer } from '../../../support/server.ts';
import { billing } from './solutions.ts';

const server = openServer();
afterAll(() => server.close());

const find = 'SELECT 1 FROM payments WHERE event_id = :event_id';
const code = [
  `INSERT INTO payments SELECT :event_id, :customer, :amount WHERE NOT EXISTS (${find}) AND pg_try_advisory_xact_lock(1)`,
  // Fails until the order is paid, so an instance that did not get the lock retries.
  `SELECT 1 / count(*) FROM (${find}) paid`,
  'commit offset',
];

function gradeWithKey(key: string) {
  const challenge = loadFile(readScenario(`${root}/scenarios/challenges/two-billings.yaml`), 'en');
  return gradeCode(
    challenge,
    billing(code, `CREATE TABLE payments (event_id text ${key}, customer text, amount integer)`),
    server,
  );
}

test('a try-lock in the same statement as the check loses', { tags: 'slow' }, async () => {
  expect(await gradeWithKey('')).toMatchObject({
    kind: 'lost',
    faults: 0,
    why: { en: expect.stringContaining('the replay makes your lock wait') },
  });
});

test('with a key it wins, and the win names what was not tried', { tags: 'slow' }, async () => {
  expect(await gradeWithKey('PRIMARY KEY')).toMatchObject({
    kind: 'won',
    tried: { en: expect.stringContaining('races inside a single statement') },
  });
});
