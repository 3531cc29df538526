import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeVocabulary } from '../../../../../src/course/challenge/fields.ts';
import { loadFile } from '../../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { root } from '../../../../support/pages.ts';
import { Student } from '../../../../support/student.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const ledger = readFileSync(`${root}/test/integration/course/challenge/culprit/ledger.yaml`, 'utf8');
const insert = 'INSERT INTO payments VALUES (:event_id, :amount) ON CONFLICT DO NOTHING';
const files = {
  'hinted.yaml': ledger.replace(/^challenge:\n/m, '$&  hints: [Look closer., Commit last.]\n'),
  'unhinted.yaml': ledger,
  'lost.yaml': `code: |\n  commit offset\n  ${insert}\n`,
  'won.yaml': `code: |\n  ${insert}\n  commit offset\n`,
  'error.yaml': 'code: |\n  SELECT nope\n',
};

function run(args: string, input: string | null = null) {
  return inFolder((cwd) => {
    writeFiles(cwd, files);
    return cli(['run', ...args.split(' ')], { cwd, input });
  });
}

test('a loss offers a hint before the faulty line, and --hint shows the hints up to that one', async () => {
  const endings: Record<string, string> = {};
  for (const flags of [
    'lost.yaml',
    'lost.yaml --hint 1',
    'lost.yaml --hint 2',
    'won.yaml --hint 1',
    'error.yaml --hint 1',
  ]) {
    const { code, out } = await run(`hinted.yaml --solution ${flags}`);
    endings[flags] = `${code}\n${out.trim().split('\n\n').slice(-2).join('\n\n')}`;
  }
  expect(endings).toMatchSnapshot();
});

test('--hint adds one key to the JSON, and changes no other', async () => {
  const read = async (flags: string) =>
    JSON.parse((await run(`hinted.yaml --solution lost.yaml --format json${flags}`)).out);
  expect(await read(' --hint 1')).toEqual({
    ...(await read('')),
    gradedAt: expect.any(String),
    language: 'en',
    authorHints: ['Look closer.'],
  });
});

test.for([
  ['hinted.yaml --solution lost.yaml --hint 0', '--hint needs the number of a hint; this challenge has hints 1 to 2'],
  ['hinted.yaml --solution lost.yaml --hint 99', '--hint needs the number of a hint; this challenge has hints 1 to 2'],
  ['hinted.yaml --solution lost.yaml --hint x', '--hint needs the number of a hint; this challenge has hints 1 to 2'],
  ['unhinted.yaml --solution lost.yaml --hint 1', '--hint: this challenge has no hints'],
  ['hinted.yaml --hint 1', '--hint needs --solution'],
  ['hinted.yaml --solution lost.yaml won.yaml --hint 1', '--hint works only with the report of a single solution'],
] as const)('run %s is refused', async ([args, message]) => {
  expect(await run(args)).toEqual({ code: 2, signal: null, out: '', err: `inbox-sim: ${message}\n` });
});

test('h shows the next hint after a loss, in either layout, and never the solution', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, files);
    const student = new Student(['hinted.yaml', '--no-progress'], cwd);
    await student.read();
    const loss = await student.pick('Attack the code');
    expect([loss.includes('Press h for a hint (1 of 2).'), loss.includes('Look closer.')]).toEqual([true, false]);
    student.terminal.press('h');
    await student.expectScreen(/Hint 1: Look closer\.[\s\S]*\(2 of 2\)[\s\S]*↑ ↓/);
    student.terminal.press('р');
    await student.expectScreen(/Hint 2: Commit last\.[\s\S]*Show the solution[\s\S]*↑ ↓/);
    student.terminal.press('hq');
    expect([await student.terminal.ended, student.terminal.raw.includes('Open it?')]).toEqual([3, false]);
  }));

test('a plain menu takes h too', async () => {
  const { out } = await run('hinted.yaml', '1\nh\nq\n');
  expect(out.match(/^(?:Press h|Hint \d).*/gm)).toEqual(['Press h for a hint (1 of 2).', 'Hint 1: Look closer.']);
});

test("the editor's values include those of a record that the challenge uses", () => {
  const listValues = (id: string) => describeVocabulary('billing', loadFile(readScenario(id), 'en').scenario).fields;
  expect([listValues('the-order-sent-twice'), listValues('save-boris')]).toEqual([
    ['event_id', 'customer', 'amount', 'value', 'offset'],
    ['event_id', 'customer', 'amount', 'value'],
  ]);
});
