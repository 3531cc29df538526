import { expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { consumer, exploreJson, exploreText, idempotentInsert, jobQueue } from '../../../support/explore-file.ts';

const job = "('j1', now())";
const finish = "UPDATE jobs SET state = 'done' WHERE state = 'new'";
const cleanup = "DELETE FROM jobs WHERE run_at < now() - interval '7 days'";
const neverRuns = `SELECT 1 WHERE false\nif row\n  ${finish}\nend`;
const noBadState = `{ name: valid, sql: "SELECT id FROM jobs WHERE state = 'bad'", message: Bad., when: always }`;
const withHandler = consumer(`
${idempotentInsert.replace(' ON CONFLICT DO NOTHING', '')}
if row
  commit offset
else
  fail
end
on duplicate
  commit offset
on bad data
  DELETE FROM workflows
  commit offset`);
const callsFunction = jobQueue(job, `SELECT finish()\nif no row\n  ${cleanup}\nend`).replace(
  `${job};`,
  () => `${job}; CREATE FUNCTION finish() RETURNS void LANGUAGE sql AS $$ ${finish} $$;`,
);

const cases: [name: string, source: string, exitCode: number, lines: string[]][] = [
  ['every line ran', jobQueue(job, finish), 0, []],
  [
    'a cleanup that matches nothing',
    jobQueue(job, `${finish}\n${cleanup}`),
    0,
    ['13 DELETE jobs changed-no-row warning'],
  ],
  [
    'an else and error handlers',
    withHandler,
    0,
    ['16 fail never-ran note', '21 DELETE workflows never-ran warning', '22 commit offset never-ran note'],
  ],
  [
    'writes inside WITH',
    jobQueue(
      job,
      `WITH a AS (${finish} RETURNING id) SELECT 1\nWITH b AS (${cleanup} RETURNING id) SELECT count(*) FROM b`,
    ),
    0,
    ['13 WITH changed-no-row warning'],
  ],
  [
    'a locking clause is no write',
    jobQueue(job, `${finish}\nWITH a AS (SELECT 1) SELECT 1 FROM jobs WHERE false FOR UPDATE`),
    0,
    [],
  ],
  ['no write ran', jobQueue(job, neverRuns, noBadState), 3, ['14 UPDATE jobs never-ran warning']],
  ['a write ran without a row', jobQueue(job, cleanup, noBadState), 0, ['12 DELETE jobs changed-no-row warning']],
  ['the code has no write', jobQueue(job, 'SELECT 1', noBadState), 0, []],
  ['a function wrote', callsFunction, 0, ['14 DELETE jobs never-ran warning']],
];

test.each(cases)('%s', async (_, source, exitCode, lines) => {
  const { code, coverage } = await exploreJson(source);
  const found = coverage.untestedLines.map(
    ({ line, label, reason, severity }) => `${line} ${label} ${reason} ${severity}`,
  );
  expect([code, found]).toEqual([exitCode, lines]);
});

test('instances share their lines', async () => {
  const { coverage } = await exploreJson(
    jobQueue(job, `${finish}\n${cleanup}`),
    '--processes',
    '2',
    '--faults',
    'none',
  );
  expect(coverage.untestedLines).toEqual([
    { process: 'worker', line: 13, label: 'DELETE jobs', reason: 'changed-no-row', severity: 'warning' },
  ]);
});

test.for(['en', 'ru'])('the report and the fault table name them in %s', async (lang) => {
  const source = jobQueue(job, `${finish}\n${cleanup}\nif row\n  SELECT 1\n  effect alert\nend`);
  expect(await exploreText(source, '--lang', lang)).toMatchSnapshot();
});

test('the library has no verdict if no write ran', async () => {
  const { verdict } = await exploreScenario({ yaml: jobQueue(job, neverRuns, noBadState) }, { quick: true });
  expect(verdict).toBe('inconclusive');
});
