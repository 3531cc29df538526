import { readdirSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { solutionTexts } from '../../../../src/course/challenge/soundness.ts';
import { findDefinedTables } from '../../../../src/servers/postgres/sql/defined-tables.ts';
import { type LoadedScenario, loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { root } from '../../../support/pages.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

/** Grades the author's solution with some parts replaced. */
async function grade(loaded: LoadedScenario, changed: PartTexts): Promise<string> {
  const texts = { ...solutionTexts(assertDefined(loaded.scenario.challenge, 'challenge')), ...changed };
  const result = await gradeCode(loaded, texts, server);
  if (result.kind === 'won') return 'won';
  if (result.kind === 'undecided') return `undecided: ${result.why.en}`;
  if (result.kind === 'mistake') return `error in ${result.part}:${result.line}: ${result.why.en}`;
  const lines = result.lines.map(({ part, line }) => `${part}:${line}`);
  return `lost at [${lines}] after ${result.faults} faults: ${result.what.en} ${result.why.en}`;
}

const file = readScenario(`${root}/test/integration/course/challenge/hidden-code.yaml`);
const payments = 'CREATE TABLE payments (event_id text PRIMARY KEY, amount integer, seen boolean DEFAULT false);';
const failures = 'CREATE TABLE failures (event_id text);';

test("hidden code that the student's schema breaks is a loss, and any other error stays an error", async () => {
  const loaded = loadFile(file, 'en');
  const trigger = `CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.nope := 1; RETURN NEW; END $$;
    CREATE TRIGGER t BEFORE INSERT ON payments FOR EACH ROW EXECUTE FUNCTION f();`;
  const authorsTypo = loadFile({ ...file, text: file.text.replace('INSERT INTO failures', 'INSERT INTO nope') }, 'en');
  expect({
    "the author's solution": await grade(loaded, {}),
    'no column': await grade(loaded, { 'schema:billing': payments.replace('amount', 'sum') + failures }),
    'no table, which only a fault needs': await grade(loaded, { 'schema:billing': payments }),
    "an error in the student's trigger": await grade(loaded, { 'schema:billing': payments + failures + trigger }),
    "an error in the student's code": await grade(loaded, { 'code:auditor': 'SELECT nope FROM payments' }),
    "an error that the author's solution has too": await grade(authorsTypo, {}),
  }).toMatchSnapshot();
});

test.for([
  ['after its loop', 'for each row\nsend\nend\nDELETE FROM outbox WHERE event_id = :event_id'],
  ['without a loop', 'DELETE FROM outbox WHERE event_id = :event_id'],
])('a column of an empty result has no value %s', async ([, code]) => {
  const relay = `SELECT event_id, customer, amount FROM outbox WHERE NOT sent\n${code}`;
  const loaded = loadFile(readScenario('mend-the-relay'), 'en');
  expect(await grade(loaded, { 'code:relay': relay })).toMatchSnapshot();
});

/** Each table and column of an editable starter schema that something else names, and each field of a relay's record. */
function listRemovals({ file: { text }, scenario }: LoadedScenario): [string, PartTexts][] {
  const { parts } = assertDefined(scenario.challenge, 'challenge');
  const checks = text.slice(text.indexOf('\ninvariants:'));
  return parts.flatMap(({ id, kind, start, solution }): [string, PartTexts][] => {
    if (solution === null) return [];
    if (kind === 'code') {
      const fields = /SELECT (event_id, customer, amount) FROM/.exec(solution)?.[1] ?? '';
      return (fields.match(/\w+/g) ?? []).map((field) => {
        const renamed = solution.replace(fields, fields.replace(field, `${field} AS x`)).replace(`:${field}`, ':x');
        return [`field ${field}`, { [id]: renamed }];
      });
    }
    return findDefinedTables(start).tables.flatMap(({ name, columns }): [string, PartTexts][] => {
      const checkedColumns = checks.includes(name)
        ? (columns ?? []).map((column) => column.name).filter((column) => solution.includes(column))
        : [];
      const drops = checkedColumns.map((column) => [`column ${name}.${column}`, `ALTER TABLE ${name} DROP ${column}`]);
      const withoutTable = solution.replace(new RegExp(`CREATE TABLE ${name} [^;]*;`), '');
      return [
        [`table ${name}`, { [id]: withoutTable }],
        ...drops.map(([label = '', sql]): [string, PartTexts] => [label, { [id]: `${solution}\n${sql}` }]),
      ];
    });
  });
}

const fixChallenges = readdirSync(`${root}/scenarios/challenges`)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => loadFile(readScenario(name.replace('.yaml', '')), 'en'))
  .filter(({ scenario }) => scenario.challenge?.kind === 'fix');

test('a removed table, column or field is explained in terms of the solution', { tags: 'slow' }, async () => {
  const results: string[] = [];
  for (const loaded of fixChallenges)
    for (const [name, texts] of listRemovals(loaded))
      results.push(`${loaded.scenario.id} without the ${name}: ${await grade(loaded, texts)}`);
  expect(results.join('\n')).toMatchSnapshot();
});
