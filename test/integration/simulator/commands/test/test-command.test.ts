import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { declaredCases } from '../../../../../src/simulator/suite/cases.ts';
import { bin } from '../../../../support/built.ts';
import { bundledChallengeIds, bundledScenarios, bundledText } from '../../../../support/bundled.ts';
import { type CliResult, cli, ended, inFolder } from '../../../../support/cli.ts';
import { withPosixRows } from '../../../../support/tagged-rows.ts';

const root = fileURLToPath(new URL('../../../../../', import.meta.url));
const env = { PATH: process.env.PATH, HOME: process.env.HOME };
const inCi = { ...env, CI: 'true' };

/** A scenario with one insert into its table. `expect` is the expectation of that step, on line 7. */
function tiny(id: string, expected = '{count: 1}', insert = 'INSERT INTO t VALUES (1)'): string {
  return `id: ${id}
title: ${id}
teaches: ${id}
databases: {shop: {schema: "CREATE TABLE t(id float)"}}
actors: {A: {database: shop}}
steps:
  - A: "${insert}"
    expect: ${expected}
`;
}

const endless = 'DO $$ BEGIN LOOP END LOOP; END $$';

/** Runs `inbox-sim test` in a folder that holds `files`. */
function suite(
  files: Readonly<Record<string, string>>,
  use: (run: (...args: string[]) => Promise<CliResult>, folder: string) => Promise<void>,
): Promise<void> {
  return inFolder(async (folder) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(join(folder, name, '..'), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    await use((...args) => cli(['test', ...args], { cwd: folder, env }), folder);
  });
}

/** The line of each case, without the details below it. */
function lines(out: string): string[] {
  return out.split('\n\n')[0]?.split('\n') ?? [];
}

const snapshots = (folder: string) => readdirSync(join(folder, '__snapshots__')).sort();

describe('the bundled scenarios', () => {
  test('their folder has every bundled scenario with every variant that has expectations', {
    tags: 'slow',
  }, async () => {
    const { code, out } = await cli(['test', 'scenarios', '--list', '--reporter', 'json']);
    const lessons = bundledScenarios().flatMap((scenario) => declaredCases(scenario).map(({ name }) => name));
    const all = [...lessons, ...bundledChallengeIds()];
    expect([code, (JSON.parse(out) as { name: string }[]).map(({ name }) => name).sort()]).toEqual([0, all.sort()]);
  });

  test('a snapshot has no path, and does not depend on the folder or the language', async () => {
    await suite({ 'deep/er/d.yaml': bundledText('duplicate-900') }, async (run, folder) => {
      expect((await run('deep', '--lang', 'ru', '--filter', '900$')).code).toBe(0);
      const stored = readFileSync(join(root, 'scenarios/__snapshots__/duplicate-900.txt'), 'utf8');
      expect(readFileSync(join(folder, 'deep/er/__snapshots__/duplicate-900.txt'), 'utf8')).toBe(stored);
    });
  });
});

describe('snapshots', () => {
  test('a missing snapshot is created, but is an error in CI', async () => {
    await suite({ 'a.yaml': tiny('a') }, async (run, folder) => {
      const ci = await cli(['test', 'a.yaml'], { cwd: folder, env: inCi });
      expect([ci.code, readdirSync(folder)]).toEqual([1, ['a.yaml']]);
      expect(ci.out).toContain('__snapshots__/a.txt is missing, and snapshots are not written in CI');
      expect(await run('a.yaml')).toMatchObject({
        code: 0,
        out: '✓ a · snapshot written\n\n1 case: 1 passed\nsnapshots: 1 written\n',
      });
      expect((await cli(['test', 'a.yaml'], { cwd: folder, env: inCi })).out).toBe('✓ a\n\n1 case: 1 passed\n');
    });
  });

  test('--full-diff prints the lines that a long diff omits', async () => {
    await suite({ 'a.yaml': tiny('a') }, async (run, folder) => {
      await run('a.yaml');
      writeFileSync(join(folder, 'a.yaml'), tiny('a', '{count: 60}', 'INSERT INTO t SELECT generate_series(1, 60)'));
      expect((await run('a.yaml')).out).toMatch(/\.\.\. \d+ more lines; add --full-diff to see all\n/);
      expect((await run('a.yaml', '--full-diff')).out).toMatch(/\+ 60\n {4}If this run is correct/);
    });
  });

  test("a mismatch is shown with the step's line number, and -u updates the snapshot", async () => {
    await suite({ 'a.yaml': tiny('a') }, async (run, folder) => {
      await run('a.yaml');
      writeFileSync(join(folder, 'a.yaml'), tiny('a', '{count: 1}', 'INSERT INTO t VALUES (2)'));
      const { code, out } = await run('a.yaml');
      expect(code).toBe(1);
      expect(out).toBe(`✗ a · failed

not passed

✗ a · failed
  a.yaml:7
   7 |   - A: "INSERT INTO t VALUES (2)"
    __snapshots__/a.txt does not match (- stored, + this run):
    @@ step 1 @@
    - 1  A · INSERT INTO t VALUES (1)
    + 1  A · INSERT INTO t VALUES (2)
           sql             INSERT 0 1

         shop.t
           id
    -    + 1
    +    + 2
    If this run is correct, update the snapshots:
    $ inbox-sim test a.yaml -u

1 case: 1 failed
`);
      expect((await run('a.yaml', '-u')).out).toBe(
        '✓ a · snapshot updated\n\n1 case: 1 passed\nsnapshots: 1 updated\n',
      );
      expect((await run('a.yaml')).code).toBe(0);
    });
  });

  test('line endings that Git has changed make no difference', async () => {
    await suite({ 'a.yaml': tiny('a') }, async (run, folder) => {
      await run('a.yaml');
      const file = join(folder, '__snapshots__/a.txt');
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll('\n', '\r\n'));
      expect((await run('a.yaml')).out).toBe('✓ a\n\n1 case: 1 passed\n');
    });
  });

  test('merge conflict markers in a snapshot are reported', async () => {
    const conflict = 'a · a\n<<<<<<< HEAD\n1\n=======\n2\n>>>>>>> main\n';
    await suite({ 'a.yaml': tiny('a'), '__snapshots__/a.txt': conflict }, async (run) => {
      const { code, out } = await run('a.yaml');
      expect(code).toBe(1);
      expect(out).toContain('__snapshots__/a.txt:2 has merge conflict markers');
      expect((await run('a.yaml', '-u')).out).toContain('1 updated');
    });
  });

  test('no snapshot is written for a run with unexpected results, even with -u', async () => {
    await suite({ 'a.yaml': tiny('a', '{count: 2}') }, async (run, folder) => {
      expect((await run('a.yaml', '-u')).code).toBe(1);
      expect(readdirSync(folder)).toEqual(['a.yaml']);
    });
  });

  test('unused snapshots are reported, and --prune removes nothing else', async () => {
    const files = {
      'a.yaml': tiny('a'),
      'b.yaml': tiny('b'),
      'broken.yaml': 'id: c\nsteps: [',
      '__snapshots__/gone.txt': 'gone · title\n',
      '__snapshots__/a.inbox.txt': 'a · title\n',
      '__snapshots__/b.txt': 'b · b\n',
      '__snapshots__/c.txt': 'c · c\n',
      '__snapshots__/other.txt': 'somebody else has written this\n',
      '__snapshots__/a.test.ts.snap': 'exports[`a`] = ``',
    };
    await suite(files, async (run, folder) => {
      const told = '2 unused snapshots; --prune removes them:\n  __snapshots__/a.inbox.txt\n  __snapshots__/gone.txt\n';
      const { code, out } = await run('a.yaml');
      expect(code).toBe(0);
      expect(out).toContain(told);
      expect(snapshots(folder)).toHaveLength(7);
      expect((await run('a.yaml', '--prune')).out).toContain('\nremoved 2 unused snapshots:\n');
      expect(snapshots(folder)).toEqual(['a.test.ts.snap', 'a.txt', 'b.txt', 'c.txt', 'other.txt']);
    });
  });

  test('--prune removes the snapshot of a scenario without a title, but not a note that starts like one', async () => {
    const files = {
      'a.yaml': tiny('a'),
      'untitled.yaml': tiny('untitled').replace('title: untitled\n', ''),
      '__snapshots__/notes.txt': 'notes\nsomebody else has written this\n',
    };
    await suite(files, async (run, folder) => {
      await run('.');
      expect(snapshots(folder)).toEqual(['a.txt', 'notes.txt', 'untitled.txt']);
      rmSync(join(folder, 'untitled.yaml'));
      await run('.', '--prune');
      expect(snapshots(folder)).toEqual(['a.txt', 'notes.txt']);
    });
  });

  test('an unwritable location is reported, and the other cases still run', { tags: 'linux' }, async () => {
    await suite({ 'x/a.yaml': tiny('a'), 'y/b.yaml': tiny('b') }, async (run, folder) => {
      // Not even the superuser can create a file there.
      symlinkSync('/sys', join(folder, 'x/__snapshots__'));
      const { code, out } = await run('x', 'y');
      expect(code).toBe(2);
      expect(lines(out)).toEqual(['✗ a · invalid', '✓ b · snapshot written']);
      expect(out.replace(/\s+/g, ' ')).toMatch(
        /x\/__snapshots__\/a\.txt cannot be written: (.*: )?(permission denied|the file system is read-only)/,
      );
    });
  });

  test('an unreadable snapshot is reported', async () => {
    await suite({ 'a.yaml': tiny('a') }, async (run, folder) => {
      mkdirSync(join(folder, '__snapshots__/a.txt'), { recursive: true });
      const { code, out } = await run('a.yaml');
      expect(code).toBe(2);
      expect(out).toContain('__snapshots__/a.txt cannot be read: it is a folder');
    });
  });
});

describe('case selection', () => {
  const files = { 'a.yaml': tiny('a'), 'sub/b.yml': tiny('b'), 'sub/deep/c.yaml': tiny('c'), 'sub/readme.md': 'no' };
  test.each([
    ['a folder', ['sub'], ['✓ b', '✓ c']],
    ['a pattern', ['**/*.yaml'], ['✓ a', '✓ c']],
    ['one that names a file twice', ['sub/*.yml', './sub/b.yml', 'sub'], ['✓ b', '✓ c']],
    ['a bundled one by its id', ['two-events-901', 'a.yaml'], ['✓ two-events-901', '✓ a']],
    ['--filter by a name', ['.', '--filter', '^[ab]$'], ['✓ a', '✓ b']],
    ['--filter by a file', ['.', '--filter', 'sub/'], ['✓ b', '✓ c']],
  ])('%s', async (_, args, expected) => {
    await suite(files, async (run) => {
      await run('.');
      const { code, out } = await run(...args);
      expect([code, lines(out)]).toEqual([0, expected]);
    });
  });

  test('--variant runs that variant of every scenario that has it', async () => {
    await suite({ ...files, 'd.yaml': bundledText('duplicate-900') }, async (run) => {
      const { code, out } = await run('.', '--variant', 'no-inbox');
      expect([code, lines(out)]).toEqual([0, ['✓ duplicate-900.no-inbox · snapshot written']]);
      expect(await run('.', '--variant', 'no-ibox')).toMatchObject({
        code: 2,
        out: '',
        err: 'inbox-sim: none of these scenarios has a program with the variant "no-ibox"\n',
      });
    });
  });

  test('--list names them without running any', async () => {
    await suite(files, async (run, folder) => {
      expect(await run('.', '--list')).toMatchObject({ code: 0, out: 'a  a.yaml\nb  sub/b.yml\nc  sub/deep/c.yaml\n' });
      const json = await run('sub', '--list', '--reporter', 'json');
      expect(JSON.parse(json.out)).toEqual([
        { name: 'b', file: 'sub/b.yml' },
        { name: 'c', file: 'sub/deep/c.yaml' },
      ]);
      expect(readdirSync(folder)).toEqual(['a.yaml', 'sub']);
    });
  });

  test.each([
    ['a pattern that nothing matches', ['*.yaml', 'x/*.yaml'], 'no file matches x/*.yaml'],
    ['a folder without scenarios', ['empty'], 'empty contains no scenarios (.yaml or .yml files)'],
    [
      'a filter that nothing matches',
      ['.', '--filter', 'z'],
      'no case matches --filter z; use --list without --filter to see all cases',
    ],
  ])('%s', async (_, args, message) => {
    await suite({ ...files, 'empty/readme.md': '' }, async (run) => {
      expect(await run(...args)).toEqual({ code: 2, signal: null, out: '', err: `inbox-sim: ${message}\n` });
    });
  });
});

describe('failures', () => {
  test('an invalid file, a missing file and a duplicate id do not stop the other cases', async () => {
    const files = { 'a.yaml': tiny('a'), 'b.yaml': 'id: b\nstep: []\n', 'c.yaml': tiny('c'), 'd.yaml': tiny('a') };
    await suite(files, async (run) => {
      const { code, out } = await run('a.yaml', 'b.yaml', 'missing.yaml', 'c.yaml', 'd.yaml');
      expect(code).toBe(2);
      expect(lines(out)).toEqual([
        '✗ a · invalid',
        '✗ b.yaml · invalid',
        '✗ missing.yaml · invalid',
        '✓ c · snapshot written',
        '✗ d.yaml · invalid',
      ]);
      expect(out).toContain(
        '  b.yaml:2\n   2 | step: []\n     | ^^^^\n    unknown-key: unknown key "step"; did you mean steps? Corrected line:\n      steps: []\n',
      );
      expect(out).toContain('  missing.yaml\n    missing.yaml cannot be read: there is no such file or folder\n');
      expect(out.replace(/\s+/g, ' ')).toContain('d.yaml:1 1 | id: a the id "a" is already used by a.yaml;');
      expect(out).toMatch(/\n\n5 cases: 1 passed, 4 invalid\nsnapshots: 1 written\n$/);
    });
  });

  test('a scenario that reaches a limit is inconclusive, and the next one runs', { tags: 'slow' }, async () => {
    const files = { 'a.yaml': tiny('a'), 'b.yaml': tiny('endless', '{tag: DO}', endless), 'c.yaml': tiny('c') };
    await suite(files, async (run) => {
      const { code, out } = await run('.', '--statement-timeout', '500ms');
      expect(code).toBe(3);
      expect(lines(out)).toEqual(['✓ a · snapshot written', '○ endless · inconclusive', '✓ c · snapshot written']);
      expect(out).toMatch(/ {2}b\.yaml:7\n {3}7 \| .*\n {4}line 7: step 1 .*\n {6}\(--statement-timeout/);
    });
  });

  test('a schema that PostgreSQL rejects, and the message of a failed statement', async () => {
    const files = {
      'a.yaml': tiny('a').replace('float', 'flaot'),
      'b.yaml': tiny('b', '{count: 1}', 'SELECT nope FROM t'),
    };
    await suite(files, async (run) => {
      const { code, out } = await run('.');
      expect(code).toBe(2);
      expect(lines(out)).toEqual(['✗ a · invalid', '✗ b · failed']);
      expect(out).toContain('type "flaot" does not exist');
      expect(out).toContain('step 1: PostgreSQL says: column "nope" does not exist');
    });
  });

  test('--bail stops at the first case that does not pass', async () => {
    const files = { 'a.yaml': tiny('a'), 'b.yaml': tiny('b', '{count: 3}'), 'c.yaml': tiny('c'), 'd.yaml': tiny('d') };
    await suite(files, async (run, folder) => {
      const { code, out } = await run('.', '--bail', '--workers', '2');
      expect([code, lines(out)]).toEqual([1, ['✓ a · snapshot written', '✗ b · failed']]);
      expect(out).toMatch(/\n\n4 cases: 1 passed, 1 failed, 2 not run\nsnapshots: 1 written\nStopped at the first/);
      expect(snapshots(folder)[0]).toBe('a.txt');
    });
  });

  test('output is identical with one or several workers, except for timings', async () => {
    const ids = ['a', 'b', 'c', 'd', 'e', 'f'];
    const files = Object.fromEntries(
      ids.map((id) => [`${id}.yaml`, tiny(id, id === 'd' ? '{count: 2}' : '{count: 1}')]),
    );
    await suite(files, async (run) => {
      await run('.');
      const one = await run('.', '--reporter', 'json');
      const untimed = (end: CliResult) => ({ ...end, out: end.out.replace(/"durationMs": \d+/g, '') });
      expect(untimed(await run('.', '--reporter', 'json', '--workers', '2'))).toEqual(untimed(one));
      expect(JSON.parse(one.out)).toMatchObject({ totals: { passed: 5, failed: 1 } });
    });
  });

  test('--repeat finds a run that is not deterministic, and names the first difference', async () => {
    const files = { 'a.yaml': tiny('a'), 'b.yaml': tiny('b', '{count: 1}', 'INSERT INTO t VALUES (random())') };
    await suite(files, async (run, folder) => {
      const { code, out } = await run('.', '--repeat', '3');
      expect([code, lines(out)]).toEqual([1, ['✓ a · snapshot written', '✗ b · failed']]);
      expect(out).toMatch(
        / {2}b\.yaml:7\n.*\n {4}run 2 differs from the first \(- run 1, \+ run 2\):\n {4}- {4}\+ 0\.\d+\n {4}\+ {4}\+ 0\.\d+\n/,
      );
      expect(snapshots(folder)).toEqual(['a.txt']);
    });
  });

  test('Ctrl-C reports the finished cases, also in files, and exits with 130', {
    tags: ['slow', 'posix'],
  }, async () => {
    await suite({ 'a.yaml': tiny('a'), 'b.yaml': tiny('b', '{tag: DO}', endless) }, async (_, folder) => {
      const args = ['test', '.', '--reporter', 'default', '--reporter', 'tap:out.tap'];
      const child = spawn(process.execPath, [bin, ...args], { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
      const end = ended(child);
      child.stdout.once('data', () => child.kill('SIGINT'));
      expect(await end).toEqual({
        code: 130,
        signal: null,
        out: '✓ a · snapshot written\n\n2 cases: 1 passed, 1 not run\nsnapshots: 1 written\nInterrupted: 1 did not run.\n',
        err: '',
      });
      expect(readFileSync(join(folder, 'out.tap'), 'utf8')).toBe(
        'TAP version 14\n1..2\nok 1 - a\nBail out! Interrupted: 1 did not run.\n',
      );
    });
  });
});

describe('reporters', () => {
  test('each reporter writes to its own destination', async () => {
    await suite({ 'a.yaml': tiny('a'), 'b.yaml': tiny('b', '{count: 2}') }, async (run, folder) => {
      const names = ['default', 'github', 'junit:j.xml', 'json:j.json', 'tap:t.tap', 'default:d.txt'];
      const { code, out } = await run('.', ...names.flatMap((name) => ['--reporter', name]));
      expect(code).toBe(1);
      const annotation = '::error file=b.yaml,line=8,title=b%3A failed::line 8: count: expected 2, found 1\n';
      expect(out).toContain(annotation);
      expect(out.replace(annotation, '')).toBe(readFileSync(join(folder, 'd.txt'), 'utf8'));
      expect(readFileSync(join(folder, 'j.xml'), 'utf8')).toContain(
        '<testsuites name="inbox-sim" tests="2" failures="1" ',
      );
      expect(JSON.parse(readFileSync(join(folder, 'j.json'), 'utf8'))).toMatchObject({
        totals: { passed: 1, failed: 1 },
      });
      expect(readFileSync(join(folder, 't.tap'), 'utf8')).toMatch(/^TAP version 14\n1\.\.2\nok 1 - a\nnot ok 2 - b\n/);
    });
  });

  withPosixRows(test, ['a.yaml/x.xml cannot be written: a part of the path is not a folder']).each([
    [['--reporter', 'xml'], 'Expected one of default, junit, tap, github, json'],
    [['--reporter', 'junit:'], 'or one of them with a file: junit:FILE.'],
    [
      ['--reporter', 'junit', '--reporter', 'default'],
      'junit and default cannot share the standard output; give junit a file: junit:FILE.',
    ],
    [['--reporter', 'junit:x', '--reporter', 'tap:x'], 'Two reporters cannot write to the same file.'],
    [['--repeat', '0'], 'Expected a whole number from 1 to 1000.'],
    [['--workers', 'many'], 'Expected a whole number from 1 to 16.'],
    [['--filter', '('], 'Expected a regular expression.'],
    [['--watch'], '--watch needs a terminal'],
    [
      ['--reporter', 'tap:./a.yaml'],
      './a.yaml is an input of this command and would be overwritten; choose another output file',
    ],
    [['--reporter', 'junit:a.yaml/x.xml'], 'a.yaml/x.xml cannot be written: a part of the path is not a folder'],
    [['--reporter', 'junit:reports/'], 'reports/ is a folder; --reporter needs the name of a file'],
    [['--reporter', 'junit:x', '--reporter', 'tap:./x'], 'Two reporters cannot write to the same file.'],
    [['--no-snapshots', '-u'], '--no-snapshots'],
  ])('%j is a usage error', async (args, message) => {
    await suite({ 'a.yaml': tiny('a') }, async (run) => {
      const { code, out, err } = await run('a.yaml', ...args);
      expect([code, out]).toEqual([2, '']);
      expect(err).toContain(message);
    });
  });

  test('in Russian', async () => {
    await suite({ 'a.yaml': tiny('a'), 'b.yaml': tiny('b', '{count: 2}') }, async (run) => {
      const { out } = await run('.', '--lang', 'ru');
      expect(lines(out)).toEqual(['✓ a · снапшот записан', '✗ b · не прошло']);
      expect(out).toContain('строка 8: count: ожидалось 2, получено 1');
    });
  });
});
