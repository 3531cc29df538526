import '../../../support/built.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assertScenario, runScenario, ScenarioError, type ScenarioOptions } from 'inbox-sim';
import { expect, test } from 'vitest';
import { inFolder } from '../../../support/cli.ts';

const setup = `id: own
title: own
databases: { shop: { schema: CREATE TABLE t(id int) } }
actors: { A: { database: shop } }
steps:
`;

/** The lines of the message; none if the call resolves. */
function failureOf(steps: string, options?: ScenarioOptions): Promise<string[]> {
  return inFolder((folder) => {
    const file = join(folder, 'own.yaml');
    writeFileSync(file, setup + steps);
    return assertScenario(file, options).then(
      () => [],
      ({ message }: Error) => message.replaceAll(file, 'own.yaml').split('\n'),
    );
  });
}

test('a run that ends as expected returns the result of runScenario', async () => {
  const options = { variant: 'no-inbox' };
  expect(await assertScenario('duplicate-900', options)).toStrictEqual(await runScenario('duplicate-900', options));
});

test('an unmet expectation becomes the error message', async () => {
  expect(await failureOf('  - { A: SELECT 1, expect: { rows: [[2]] } }')).toEqual([
    'line 6: rows: expected ["2"], found ["1"]',
    '',
    'own.yaml:6: The run did not end as expected.',
  ]);
});

test("PostgreSQL's message comes first, even after an earlier failure", async () => {
  const [first] = await failureOf('  - { A: SELECT 1, expect: { rows: [[2]] } }\n  - A: SELECT * FROM tt');
  expect(first).toContain('step 2: PostgreSQL says: relation "tt" does not exist');
});

test('an inconclusive run fails too', async () => {
  const lines = await failureOf('  - A: SELECT generate_series(1, 4)', { maxRows: 3 });
  expect(lines).toEqual([expect.stringContaining('more than 3 rows'), '', 'own.yaml:6: The run is inconclusive.']);
});

test('a scenario that cannot be run rejects with a ScenarioError', async () => {
  await expect(assertScenario('./missing.yaml')).rejects.toBeInstanceOf(ScenarioError);
});

test("PostgreSQL's message comes first if a step gets another SQLSTATE than it expects", async () => {
  const lines = await failureOf(
    '  - { A: SELECT 1/0, expect: { error: "22012" } }\n  - { A: SELECT * FROM tt, expect: { error: "23505" } }',
  );
  expect(lines[0]).toContain('relation "tt" does not exist');
  expect(lines.join('\n')).toContain('expected 23505');
  expect(lines.join('\n')).not.toContain('division by zero');
});
