import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { BranchScreen, FailingSchedule, type Loss } from '../../../../../src/course/challenge/culprit/screening.ts';
import { findAdvice } from '../../../../../src/course/challenge/culprit/search.ts';
import { gradeCode } from '../../../../../src/course/challenge/grade-code.ts';
import { culpritTexts } from '../../../../../src/course/messages/challenge-culprit.ts';
import { challengeWordings } from '../../../../../src/course/messages/challenge-wordings.ts';
import { CachingServerPool } from '../../../../../src/explore/reply-cache/caching-server-pool.ts';
import { loadFile } from '../../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { root } from '../../../../support/pages.ts';
import { openServer } from '../../../../support/server.ts';
import { keys, Student } from '../../../../support/student.ts';
import { writeFiles } from '../../../../support/write-files.ts';
import { billing, checkThenInsert } from '../solutions.ts';

const server = openServer();
afterAll(() => server.close());
const ledger = `${root}/test/integration/course/challenge/culprit/ledger.yaml`;
const insert = 'INSERT INTO payments VALUES (:event_id, :amount) ON CONFLICT DO NOTHING';
const toFile = (...lines: string[]) => `code:\n  billing: |\n${lines.map((line) => `    ${line}\n`).join('')}`;

function grade(solution: string, flags: readonly string[], challenge = readFileSync(ledger, 'utf8')) {
  return inFolder(async (cwd) => {
    writeFiles(cwd, { 's.yaml': solution, 'ledger.yaml': challenge });
    return (await cli(['run', 'ledger.yaml', '--solution', 's.yaml', ...flags], { cwd, input: null })).out;
  });
}

test('the JSON names a line, and offers a correction, only if that edit wins', async () => {
  const quoted = insert.replace(':event_id', "':event_id'");
  const withoutKey = 'schema: { billing: "CREATE TABLE payments (event_id text, amount integer)" }';
  const solutions = {
    'an early commit': toFile('commit offset', insert),
    'no key': toFile(insert, 'commit offset') + withoutKey,
    'a correction that wins': toFile(quoted, 'commit offset'),
    'a correction that is not enough': toFile(quoted),
    'the starter code': toFile('commit offset'),
  };
  const results: Record<string, unknown> = {};
  for (const [name, solution] of Object.entries(solutions)) {
    const { result, hints, culprit, missing } = JSON.parse(await grade(solution, ['--format', 'json']));
    results[name] = { result, hints, culprit, missing };
  }
  expect(results).toMatchSnapshot();
});

test('a loss without a cause ends with its faulty line, or else with the commands that show its run', async () => {
  const challenge = readFileSync(ledger, 'utf8').replace(
    /once-per-fact.*/,
    '{ name: paid, message: Nothing was paid., sql: SELECT 1 WHERE NOT EXISTS (SELECT FROM payments) }',
  );
  const readEnding = async (...lines: string[]) =>
    (await grade(toFile(...lines), [], challenge)).replace(/The code fails.*?Empty: payments\n\n/s, '');
  expect([await readEnding('SELECT 1', 'commit offset'), await readEnding('commit offset')]).toMatchSnapshot();
});

test('the failing schedule gives the edited code to every instance', async () => {
  const loaded = loadFile(readScenario('two-billings'), 'en');
  const schedule = new FailingSchedule(loaded, (await gradeCode(loaded, {}, server)) as Loss);
  const serializable = billing(checkThenInsert('BEGIN ISOLATION LEVEL SERIALIZABLE'));
  const servers = new CachingServerPool(server);
  expect([await schedule.rejects({}, servers), await schedule.rejects(serializable, servers)]).toEqual([true, false]);
});

test('a schema that PostgreSQL rejects can be screened again, at once or after other work', async () => {
  const loaded = loadFile(readScenario('build-it-all'), 'en');
  const broken = { 'schema:billing': 'CREATE TABLE accounts (customer nope)' };
  const screen = new BranchScreen(loaded, []);
  const servers = new CachingServerPool(server);
  expect(await screen.rejects(broken, servers), 'the first time').toBe(true);
  expect(await screen.rejects(broken, servers), 'at once').toBe(true);
  await screen.rejects({}, servers);
  expect(await screen.rejects(broken, servers), 'after other work').toBe(true);
});

test('a stopped search claims nothing', async () => {
  const loaded = loadFile(readScenario(ledger), 'en');
  const texts = billing([insert]);
  const loss = (await gradeCode(loaded, texts, server)) as Loss;
  const controller = new AbortController();
  const options = { signal: controller.signal, onProgress: () => controller.abort() };
  expect(await findAdvice(loaded, texts, loss, server, options)).toBeNull();
});

test('a terminal adds the culprit below the verdict, and marks its line in the editor', () =>
  inFolder(async (folder) => {
    const { editor, attack: gradeTexts } = challengeWordings.en;
    const student = new Student([ledger, '--no-progress'], folder);
    await student.read();
    await student.openEditor(editor.change.code('billing'));
    await student.closeEditor(keys.toEnd + insert);
    const screen = await student.pick(gradeTexts.start, /enough to win[\s\S]*↑ ↓[^\n✔]*$/);
    expect(screen.split(culpritTexts.searching.en)[1]).toContain(
      'Moving line 1 in the code of billing is enough to win:\n▶ 1  commit offset\n',
    );
    await student.openEditor(editor.change.code('billing'));
    await student.expectScreen(/^.*\n▶ 1 {2}commit offset\n[^▶]*enough to win/);
    student.terminal.press('\u0003');
    expect(await student.terminal.ended).toBe(130);
  }));
