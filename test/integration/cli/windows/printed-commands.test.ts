import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { toCmdSyntax } from '../../../../src/common/text/windows-shell.ts';
import { suggestCommand } from '../../../../src/simulator/api/suggest-command.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { usePlatform } from './use-platform.ts';

test.each([
  [{ course: 'курс\\a.yaml' }, '--course курс\\a.yaml'],
  [{ course: "Ann's course.yaml" }, `--course "Ann's course.yaml"`],
  [{ course: 'a,b' }, '--course "a,b"'],
  [{ course: '@a' }, '--course "@a"'],
  [{ course: 'a b\\' }, '--course "a b\\\\"'],
  [{ course: '$(a)$' }, '--course "`$(a)$"'],
  [{ program: ['node "a b\\main.js"'] }, `--program "node 'a b\\main.js'"`],
  [{ program: ['history="a b\\main.exe"'] }, `--program "history='a b\\main.exe'"`],
  [{ program: [`node "Ann's main.js"`] }, `--program "node ""Ann's main.js"""`],
  [{ postgres: 'postgres://ann:x@db/shop' }, '--postgres "postgres://ann@db/shop"'],
])('on Windows, a suggestion repeats %j as %s', (flags, printed) => {
  usePlatform('win32');
  expect(suggestCommand('test', flags, { DATABASE_URL: 'postgres://ann:x@db/shop' })).toBe(`inbox-sim test ${printed}`);
});

test('a suggestion from a package script changes the folder in a child cmd', () => {
  usePlatform('win32');
  const env = { INIT_CWD: join(process.cwd(), 'test') };
  expect({ plain: suggestCommand('test', {}, env), quoted: suggestCommand('test "a b"', {}, env) }).toEqual({
    plain: 'cmd /c "cd /d .. && inbox-sim test"',
    quoted: 'cmd /c start "inbox-sim command" /b /wait /d .. cmd /c inbox-sim test "a b"',
  });
});

test('a suggestion avoids the .ps1 shims, which the default execution policy blocks', () =>
  inFolder(async (Path) => {
    writeFiles(Path, { 'npx.ps1': '', 'npx.cmd': '', 'inbox-sim.ps1': '', 'inbox-sim.cmd': '', 'pnpm.exe': '' });
    usePlatform('win32');
    const under = (agent?: string) => suggestCommand('list', {}, { Path, npm_config_user_agent: agent });
    expect({ global: under(), npm: under('npm/10'), pnpm: under('pnpm/10') }).toEqual({
      global: 'inbox-sim.cmd list',
      npm: 'npx.cmd inbox-sim list',
      pnpm: 'pnpm exec inbox-sim list',
    });
  }));

test.each([
  ['go', '.', ['go build -o NUL ./history', 'go test ./history', 'inbox-sim check "go run ./history"']],
  [
    'go',
    'a b',
    ['go build -C "a b" -o NUL ./history', 'go test -C "a b" ./history', `inbox-sim check "go run -C 'a b' ./history"`],
  ],
  [
    'typescript',
    '.',
    [
      'cmd /c "cd /d history && npm install"',
      'npm run build --prefix history',
      'node --test history/dist/process.test.js',
      'inbox-sim check "node history/dist/main.js"',
    ],
  ],
  [
    'python',
    '.',
    [
      'python -m venv history/.venv',
      'python -m pip --python history/.venv install -r history/requirements.txt',
      'python history/test_process.py',
      'inbox-sim check "history/.venv/Scripts/python history/main.py"',
    ],
  ],
  [
    'java',
    'a b',
    [
      'mvn -q -f "a b/history" package -DskipTests',
      'mvn -q -f "a b/history" test',
      `inbox-sim check "java -jar 'a b/history/target/history.jar'"`,
    ],
  ],
])('on Windows, the next steps of the %s template in "%s"', (template, dir, commands) =>
  inFolder(async (cwd) => {
    mkdirSync(join(cwd, 'a b'));
    usePlatform('win32');
    const { code, out } = await cli(['new', '--template', template, '--dir', dir], { cwd, env: {} });
    expect({ code, commands: out.replaceAll('\\', '/').match(/(?<=^ {2})\S.*/gm) }).toEqual({ code: 0, commands });
  }),
);

test.each([
  ['serve --help', 'serve --fault "fetch from orders: delay 5s"'],
  ['list homework', 'go build -o NUL ./history\n       go test ./history\n       inbox-sim check "go run ./history"'],
  ['check go run ./history', 'check "go run ./history"'],
  ['check duplicate-900', 'check "go run ./history"'],
  ['check duplicate-900 --lang ru', 'check "go run ./history"'],
  ['run duplicate-900 --program -', '"go run ./history"'],
  ['run duplicate-900 --program a --program b', '--program "process=command"'],
  ['compare a,b.yaml a b', 'run "a,b.yaml"'],
  ['run a,b.yaml', 'run "a,b.yaml" --step'],
  ['new --template service', 'on Windows, run it in WSL'],
  ['verify service.yaml', 'on Windows, run it in WSL'],
])('on Windows, "%s" prints %j', (line, text) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'a,b.yaml': 'id: a\nsteps: [say: hello]\n' });
    usePlatform('win32');
    const { out, err } = await cli(line.split(' '), { cwd, env: {} });
    expect(out + err).toContain(text);
  }),
);

test('a JSON trace is the same on Windows', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'a b.yaml': 'id: a\nsteps: [say: hello]\n' });
    const trace = () => cli(['run', 'a b.yaml', '--format', 'json'], { cwd });
    const expected = await trace();
    usePlatform('win32');
    expect(await trace()).toEqual(expected);
    expect(expected.out).toContain("run 'a b.yaml' --step");
  }));

test.each([
  ["node 'a b/main.js'", 'node "a b/main.js"'],
  ['./bin/history a/b', '.\\bin\\history a/b'],
  ["node Ann's.js Bob's.json", "node Ann's.js Bob's.json"],
  [`node -e "a = 'b'"`, `node -e "a = 'b'"`],
])('cmd runs the handler %s as %s', (given, started) => {
  expect(toCmdSyntax(given)).toBe(started);
});
