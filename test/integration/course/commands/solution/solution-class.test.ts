import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../../src/common/base/limits.ts';
import { platform } from '../../../../../src/common/platform/node/platform.ts';
import { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { withLimits } from '../../../../support/limits.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const fix = 'save-boris';
const breakIt = 'make-boris-pay-twice';
const code = (...lines: string[]) => `code:\n  billing: |\n${lines.map((line) => `    ${line}\n`).join('')}`;
const move = (fault: string) => `moves: [{ step: 4, operation: commit-offset, fault: ${fault} }]\n`;
const winning = move('crash-before');
const losing = move('crash-after');
const submissions = {
  'class/anna.yaml': winning,
  'class/boris/answer.yml': losing,
  'class/chen.yaml': code('commit offset'),
  'class/dina.txt': winning,
};

const run = (files: Record<string, string>, args: string) =>
  inFolder((cwd) => {
    writeFiles(cwd, files);
    return cli(['run', ...args.split(' ')], { cwd, input: null });
  });

const withSlashes = (text: string) => text.replace(/\\+/g, '/');

async function resultsOf(files: Record<string, string>, args: string) {
  const { code, out, err } = await run(files, `${args} --format json`);
  const { solutions } = JSON.parse(out) as { solutions: { solution: string; result: string; message: string }[] };
  return {
    code,
    err,
    solutions,
    results: solutions.map(({ solution, result }) => `${withSlashes(solution)} ${result}`),
  };
}

test('a folder gets one line for each solution, and a warning for any other file', { tags: 'posix' }, async () => {
  const { code, out, err } = await run(submissions, `${breakIt} --solution class`);
  expect(code).toBe(1);
  expect(err).toContain('warning: skipped class/dina.txt: its name does not end in .yaml or .yml\n');
  expect(out.split('\n')).toEqual([
    '✓ won        class/anna.yaml',
    '✗ lost       class/boris/answer.yml · Not yet. The final tables are the same as without a fault.',
    expect.stringMatching(/^✗ error {6}class\/chen\.yaml · line 1: .*needs "moves"/),
    '',
    'Solutions: 3 (won: 1, lost: 1, error: 1)',
    'For a full report, grade one file:',
    `$ inbox-sim run ${breakIt} --solution class/boris/answer.yml`,
    '',
  ]);
});

test('on a terminal, a line is cut at the width', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, submissions);
    const shown = await new SimulatedTerminal(['run', breakIt, '--solution', 'class'], { cwd }).shown(/Solutions: 3/);
    expect(/✗ lost.*/.exec(shown)?.[0]).toMatch(/^.{79}…$/);
  }));

test.each([
  [`${breakIt} --solution *.yaml`, 1, ['a.yaml won', 'b.yaml lost']],
  [`${breakIt} --solution a.y?ml`, 0, ['a.yaml won']],
  [`${breakIt} --solution b.yaml a.yaml ./a.yaml gone.yaml`, 1, ['b.yaml lost', 'a.yaml won', 'gone.yaml error']],
  [`--solution a.yaml b.yaml ${breakIt}`, 1, ['a.yaml won', 'b.yaml lost']],
])('run %s', async (args, code, results) => {
  expect(await resultsOf({ 'a.yaml': winning, 'b.yaml': losing }, args)).toMatchObject({ code, results });
});

test('a folder may contain the challenge itself', async () => {
  const challenge = readFileSync(
    new URL(`../../../../../scenarios/challenges/${breakIt}.yaml`, import.meta.url),
    'utf8',
  );
  const { results } = await resultsOf({ 'a.yaml': winning, 'task.yaml': challenge }, 'task.yaml --solution .');
  expect(results).toEqual(['a.yaml won']);
});

test('JSON has the keys of a single report for each file', async () => {
  const files = { 'a [1].yaml': losing, 'a.yaml': losing };
  const { format, version, challenge, challengeVersion, gradedAt, language, ...single } = JSON.parse(
    (await run(files, `--solution a.yaml ${breakIt} --format json`)).out,
  );
  expect(format).toBe('inbox-sim/solution');
  expect(JSON.parse((await run(files, `${breakIt} --solution . --format json`)).out)).toEqual({
    format: 'inbox-sim/solutions',
    version,
    challenge,
    challengeVersion,
    gradedAt: expect.toSatisfy((time: string) => time > gradedAt),
    language,
    totals: { won: 0, lost: 2, error: 0, undecided: 0 },
    solutions: [{ ...single, solution: 'a [1].yaml' }, single],
  });
});

test('--out implies CSV, in which a file name cannot become a formula', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { '=1+1.yaml': winning });
    await cli(['run', breakIt, '--solution', '.', '--out', 'grades.csv', '--lang', 'ru'], { cwd });
    expect(readFileSync(join(cwd, 'grades.csv'), 'utf8').split('\r\n')).toEqual([
      '\ufeff"файл";"результат";"балл";"сообщение";"подробности"',
      expect.stringMatching(/^"'=1\+1\.yaml";"верно";1;"[^"]+";$/),
      '',
    ]);
  }));

test('an endless solution affects only its own line', { tags: 'slow', timeout: 120_000 }, async () => {
  const files = {
    'a.yaml': code('SELECT count(*) FROM generate_series(1, 1000000), generate_series(1, 1000000) other'),
    'b.yaml': code('SELECT generate_series(1, 9000)', ...Array(3).fill('for each row'), ...Array(3).fill('end')),
    'c.yaml': code('commit offset'),
  };
  const timeouts = '--solution-timeout 10s --statement-timeout 10m --scenario-timeout 10m';
  const { results, solutions, err } = await resultsOf(files, `${fix} --solution . ${timeouts}`);
  expect(results).toEqual(['a.yaml undecided', 'b.yaml undecided', 'c.yaml lost']);
  expect(err.match(/Grading 1.*/g)).toEqual(['Grading 1 of 3: a.yaml']);
  expect(solutions.slice(0, 2).map(({ message }) => message)).toEqual([
    'Grading took longer than 10s; --solution-timeout allows more. It stopped at line 3 of the billing code.',
    'The check ended early: the loops in the code ran more than 30000 lines. It stopped at line 6 of the billing code.',
  ]);
});

test('the default time limit counts CPU time, so waiting for a busy machine changes no grade', async () => {
  withLimits(limits.grading, { milliseconds: 1 });
  // Time passes, but the process gets no CPU.
  const clocks = [
    vi.spyOn(platform.host, 'milliseconds').mockImplementation(() => Math.round(performance.now()) % 9),
    vi.spyOn(platform.host, 'cpuMilliseconds').mockReturnValue(0),
  ];
  const restoreClocks = () => {
    for (const clock of clocks) clock.mockRestore();
  };
  onTestFinished(restoreClocks);
  const files = { 'a.yaml': code('INSERT INTO payments VALUES (:event_id, :customer, :amount)', 'commit offset') };
  const command = `${fix} --solution . --scenario-timeout 10m`;
  expect((await resultsOf(files, command)).results).toEqual(['a.yaml lost']);
  restoreClocks();
  expect((await resultsOf(files, command)).solutions).toMatchObject([
    { result: 'undecided', message: expect.stringContaining('Grading took longer than 1ms') },
  ]);
});

test('a crashed engine affects only its own line', { tags: 'slow', timeout: 60_000 }, async () => {
  const spy = vi.spyOn(PgliteServer.prototype, 'createDatabase');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementationOnce(function (this: PgliteServer, ...args) {
    this.abort(new Error('crashed'));
    return this.createDatabase(...args);
  });
  expect(await resultsOf({ 'a.yaml': winning, 'b.yaml': winning }, `${breakIt} --solution .`)).toMatchObject({
    code: 3,
    results: ['a.yaml undecided', 'b.yaml won'],
  });
});

test.each([
  ['--solution class --save run.yaml', '--save works only with the report of a single solution'],
  ['--solution other/*.yaml', 'no file matches other/*.yaml'],
  ['--solution notes', 'found no solutions (.yaml or .yml files) in notes'],
  ['--solution class --separator comma', '--separator needs --format csv'],
  ['--solution class --out grades.xlsx', 'grades.csv'],
  ['--solution class/*.txt --out class/dina.txt --force', 'is an input of this command'],
  ['--format csv', '--format csv needs --solution'],
  ['--solution-timeout 1s', '--solution-timeout needs --solution'],
])('%s is a usage error', async (args, message) => {
  expect(await run({ ...submissions, 'notes/a.md': '' }, `${breakIt} ${args}`)).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining(message),
  });
});
