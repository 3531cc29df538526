// A grade depends on counted work, and a grade without a verdict names the limit and the line.

import { afterAll, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { type GradingResult, gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import type { EngineLimits } from '../../../../src/servers/postgres/watchdog.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { withLimits } from '../../../support/limits.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { gradePart } from './grade-part.ts';
import { billing, mark, usual, withInbox } from './solutions.ts';

const server = openServer();
afterAll(() => server.close());

const onlySearch = { outage: undefined, backlog: undefined, replay: undefined };
const summarize = (result: GradingResult) =>
  result.kind === 'undecided'
    ? [result.why.en, ...result.lines.map(({ part, line }) => `${part}:${line}`)]
    : result.kind;

async function grade(texts: PartTexts, engineLimits: Partial<EngineLimits> = {}, changes = {}) {
  server.setLimits(engineLimits);
  onTestFinished(() => server.setLimits({}));
  return summarize(await gradePart(server, 'save-boris', texts, ['main'], { ...onlySearch, ...changes }));
}

const count = (rows: number) =>
  `SELECT count(*) FROM generate_series(1, ${rows}) one, generate_series(1, ${rows}) other`;
const endless = count(1_000_000);
/** Only a fault leads to a duplicate, so only the search reaches these lines. */
const onDuplicate = (...lines: string[]) => billing(usual.toSpliced(4, 0, 'else', ...lines));
const stoppedAt = (limit: string, line: number) => [
  `${limit} It stopped at line ${line} of the billing code.`,
  `code:billing:${line}`,
];
const tooSlow = 'The check ended early: a statement took longer than 2s (--statement-timeout raises the limit).';
const changeSetting = "DO $$ BEGIN EXECUTE 'SET search' || '_path = x'; END $$";
const refused =
  'The simulator does not support a change of a protected setting, such as search_path, although a real server may.';
const tooManyRows = 'The check ended early: a statement returned more than 10000 rows (--max-rows raises the limit).';
const deferredTrigger = `${withInbox}
CREATE FUNCTION spin() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN LOOP END LOOP; END $$;
CREATE CONSTRAINT TRIGGER spin AFTER INSERT ON inbox INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION spin();`;

withSlowRows(test, { except: ['unsupported SQL in the search', 'a large result'] }).each<[string, PartTexts, string[]]>(
  [
    ['an endless statement', billing([mark, endless]), stoppedAt(tooSlow, 2)],
    [
      'an endless statement in the search',
      onDuplicate(`${endless} WHERE :amount + :offset > 0`),
      stoppedAt(tooSlow, 6),
    ],
    ['an endless COMMIT', billing(usual, deferredTrigger), stoppedAt(tooSlow, 6)],
    [
      'an endless statement in the schema',
      billing(usual, `${withInbox}\nCREATE TABLE big AS ${endless};\nCREATE TABLE small ();`),
      [`${tooSlow} It stopped at line 3 of the billing tables.`, 'schema:billing:3'],
    ],
    ['a large result', billing([mark, 'SELECT generate_series(1, 20000)']), stoppedAt(tooManyRows, 2)],
    ['a large result in the search', onDuplicate('SELECT generate_series(1, 20000)'), stoppedAt(tooManyRows, 6)],
    [
      'nested loops',
      billing([mark, 'SELECT generate_series(1, 9000)', 'for each row', 'for each row', 'end', 'end']),
      stoppedAt('The check ended early: the loops in the code ran more than 30000 lines.', 4),
    ],
    ['unsupported SQL', billing([mark, changeSetting]), stoppedAt(refused, 2)],
    ['unsupported SQL in the search', onDuplicate(changeSetting), stoppedAt(refused, 6)],
  ],
)('code with %s is undecided', async (_, texts, expected) => {
  expect(await grade(texts, { statementMilliseconds: 2000 }, { faults: 'crash-after' })).toEqual(expected);
});

test('an endless path is undecided', async () => {
  withLimits(limits.explore, { moves: 50 });
  const texts = onDuplicate('SELECT generate_series(1, 60)', 'for each row', 'SELECT 1', 'end');
  expect(await grade(texts, {}, { faults: 'crash-after' })).toEqual([
    'In some schedules, the code runs in a cycle, or exceeds the limit of 50 operations. Line 8 of the billing code ran most often.',
    'code:billing:8',
  ]);
});

test.each([
  ['10 schedules', limits.grading, { schedules: 10 }],
  ['40 states', limits.explore, { states: 40 }],
])('a search of more than %s is undecided', async (limit, group, changes) => {
  withLimits<object>(group, changes);
  expect(await grade(billing(['SELECT generate_series(1, 3)', 'for each row', 'SELECT 1', 'end', ...usual]))).toEqual([
    `No attack has succeeded, but a search reached its limit of ${limit}. Fewer statements make it smaller. Line 3 of the billing code ran most often.`,
    'code:billing:3',
  ]);
});

test('only a scenario timeout that the user set applies to a grade', async () => {
  withLimits(limits.engine, { scenarioMilliseconds: 1 });
  const noFaults = { 'max-faults': 0 };
  expect(await grade(billing([count(1000), ...usual]), {}, noFaults)).toBe('won');
  expect(await grade(billing([...usual, endless]), { scenarioMilliseconds: 1000 }, noFaults)).toEqual(
    stoppedAt(
      'The check ended early: the SQL of this scenario took longer than 1s (--scenario-timeout raises the limit).',
      8,
    ),
  );
});

test("a stopped grading search gives the caller's reason and the busiest line", async () => {
  const texts = billing(['SELECT generate_series(1, 3)', 'for each row', 'SELECT 1', 'end', ...usual]);
  const options = { signal: AbortSignal.abort(), whyStopped: { en: 'Too late.', ru: '' } };
  expect(summarize(await gradeCode(loadFile(readScenario('save-boris'), 'en'), texts, server, options))).toEqual([
    'Too late. Line 3 of the billing code ran most often.',
    'code:billing:3',
  ]);
});

test('a timeout in the grading search with blocking locks is not a win', { tags: 'slow' }, async () => {
  const spinsOnLock = `${withInbox}
CREATE FUNCTION spin() RETURNS int LANGUAGE plpgsql AS $$
  BEGIN WHILE current_query() NOT LIKE '%pg\\_try%' LOOP END LOOP; RETURN 1; END $$;`;
  const lock = 'SELECT spin() WHERE pg_try_advisory_xact_lock(1) OR EXISTS (SELECT FROM inbox)';
  const texts = billing(usual.toSpliced(1, 0, lock), spinsOnLock);
  expect(await grade(texts, { statementMilliseconds: 2000 }, { 'max-faults': 0, instances: 2 })).toEqual(
    stoppedAt(tooSlow, 2),
  );
});
