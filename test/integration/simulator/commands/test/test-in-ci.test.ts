import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundledText } from '../../../../support/bundled.ts';
import { cli, inFolder, plain, program } from '../../../../support/cli.ts';
import { toForwardSlashes } from '../../../../support/paths.ts';

const head = `id: a
title: a
databases: {shop: {schema: "CREATE TABLE t(id int)"}, bank: {schema: "CREATE TABLE u(id int)"}}
actors: {A: {database: shop}, B: {database: bank}}
steps:
`;
const tiny = `${head}  - {A: INSERT INTO t VALUES (1), expect: {count: 1}}\n`;
const failing = tiny.replace('count: 1', 'count: 2');

function project(files: Record<string, string>, use: (cwd: string) => Promise<void>): Promise<void> {
  return inFolder(async (cwd) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
    }
    await use(cwd);
  });
}

async function annotations(cwd: string, env = {}): Promise<string[]> {
  const { out } = await cli(['test', '.', '--reporter', 'github'], { cwd, env });
  return out.trimEnd().split('\n').map(decodeURIComponent);
}

test('a misspelled table is reported first with the errors it causes, and unrelated causes are listed separately', async () => {
  const text = `${head}  - {A: SELECT 1, expect: {count: 2}}
  - A: BEGIN
  - A: INSERT INTO tt VALUES (1)
  - {B: SELECT * FROM u, expect: {count: 3}}
  - B: SELECT 1/0
  - A: INSERT INTO t VALUES (2)
branches:
  one: {steps: [{A: COMMIT}], end: {tables: {shop.t: [[1], [2]]}}}
  two: {steps: [{A: ROLLBACK}, {A: SELECT * FROM tt}]}
`;
  await project({ 'a.yaml': text, '__snapshots__/a.txt': 'a · a\n' }, async (cwd) => {
    const reporters = ['default', 'github:r/github', 'junit:r/deep/junit', 'json:r/json', 'tap:r/tap'];
    const { out } = await cli(['test', '.', ...reporters.flatMap((reporter) => ['--reporter', reporter])], { cwd });
    const read = (name: string) => readFileSync(join(cwd, 'r', name), 'utf8');
    await expect(`${out}\n${decodeURIComponent(read('github'))}`).toMatchFileSnapshot('test-causes.txt');
    const first = { code: 'postgres', line: 8, text: 'step 3: PostgreSQL says: relation "tt" does not exist' };
    expect(JSON.parse(read('json')).cases[0].findings[0]).toEqual(first);
    expect(read('tap')).toContain(`findings: [${JSON.stringify(first)}`);
    expect(read('deep/junit')).toMatch(
      /time="\d+\.\d{3}" line="8">\n<failure type="failed" message="step 3: PostgreSQL/,
    );
  });
});

test('the variants of a file share one annotation, ahead of other files', async () => {
  const text = bundledText('duplicate-900').replace(
    /^steps:\n/m,
    'actors: {X: {database: history}}\n$&  - X: SELECT tiket FROM history_events\n',
  );
  const stored = { '__snapshots__/duplicate-900.no-inbox.txt': 'duplicate-900 · old' };
  await project({ 'a.yaml': failing, 'd.yaml': text, ...stored }, async (cwd) => {
    expect(await annotations(cwd)).toEqual([
      expect.stringMatching(/^::error file=d.yaml,.*title=duplicate-900, duplicate-900\..*says: column "tiket"/),
      '::error file=a.yaml,line=6,title=a: failed::line 6: count: expected 2, found 1',
      '::warning file=a.yaml,line=4::warning unused-actor: no step is taken by "B"; leave it out',
    ]);
  });
});

test('annotation paths start at the workspace, or else at the nearest .git', async () => {
  await project({ 'repo/.git': '', 'repo/pay/a.yaml': failing, 'other/x': '' }, async (root) => {
    const fileWith = async (GITHUB_WORKSPACE?: string) =>
      (await annotations(join(root, 'repo/pay'), { GITHUB_WORKSPACE }))[0]?.match(/file=([^,]*)/)?.[1];
    expect([await fileWith(root), await fileWith(), await fileWith(join(root, 'other'))]).toEqual([
      'repo/pay/a.yaml',
      'pay/a.yaml',
      'pay/a.yaml',
    ]);
  });
});

test.each([
  ['missing', {}],
  ['different', { "Ann's cases/__snapshots__/a.txt": 'a · old\n' }],
  ['conflicting', { "Ann's cases/__snapshots__/a.txt": '<<<<<<< a\n>>>>>>> b\n' }],
])('the advice for a %s and an unused snapshot works in a shell', { tags: 'posix' }, async (_, stored) => {
  const files = {
    "Ann's cases/a.yaml": tiny,
    "Ann's cases/b.yaml": 'id: b',
    "Ann's cases/__snapshots__/x.txt": 'x · x',
  };
  await project({ ...files, ...stored }, async (cwd) => {
    const options = { cwd, env: { CI: 'true', npm_config_user_agent: 'npm/10.9.0 node/v22' } };
    const args = ['test', "Ann's cases", '--filter', '^(a|z z)$', '--statement-timeout', '90s'];
    const commands = (await cli(args, options)).out.match(/(?<=^ *\$ ).*/gm) ?? [];
    expect(commands).toHaveLength(2);
    const exitCodes = [];
    for (const command of commands) {
      const words = execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' })
        .trimEnd()
        .split('\n');
      expect(words.toSpliced(4, 1)).toEqual(['npx', 'inbox-sim', ...args]);
      exitCodes.push((await cli(words.slice(2), options)).code);
    }
    // The unused snapshot still fails the run that updates the other one.
    expect(exitCodes).toEqual([1, 0]);
    expect((await cli(args, options)).out).toBe('✓ a\n\n1 case: 1 passed\n');
  });
});

test('--no-snapshots reads and writes none, and still checks expectations', async () => {
  const stored = { 'old/__snapshots__/a.txt': 'a · old', 'old/__snapshots__/x.txt': 'x · x' };
  await project({ 'old/a.yaml': tiny, 'new/a.yaml': tiny, 'bad/a.yaml': failing, ...stored }, async (cwd) => {
    const run = (folder: string) => cli(['test', folder, '--no-snapshots'], { cwd });
    for (const folder of ['old', 'new']) expect((await run(folder)).out).toBe('✓ a\n\n1 case: 1 passed\n');
    expect([(await run('bad')).code, readdirSync(join(cwd, 'new'))]).toEqual([1, ['a.yaml']]);
  });
});

test.each([
  ['scenaros', 'there is no folder "scenaros"; did you mean scenarios?'],
  ['scenaros/pay/', 'there is no folder "scenaros/pay/"; did you mean scenarios/pay?'],
  ['./xyz', 'there is no folder "./xyz"'],
  ['xyz', 'there is no folder or lesson "xyz"'],
  ['duplicate-90', 'there is no scenario "duplicate-90"; did you mean duplicate-900?'],
])('the mistyped target %s', async (target, message) => {
  await project({ 'scenarios/pay/a.yaml': tiny }, async (cwd) => {
    const { code, out } = await cli(['test', target], { cwd });
    expect([code, toForwardSlashes(out)]).toEqual([2, expect.stringContaining(`    ${message}\n`)]);
  });
});

test.each([
  [{ TF_BUILD: 'True' }, 1],
  [{ JENKINS_URL: 'http://jenkins', BUILD_ID: '7' }, 1],
  [{ TEAMCITY_VERSION: '2026.1' }, 1],
  [{ TF_BUILD: 'True', CI: 'false' }, 0],
])('with %j, a missing snapshot gives the exit code %i', (env, code) =>
  project({ 'a.yaml': tiny }, async (cwd) => {
    const result = await cli(['test', 'a.yaml'], { cwd, env });
    expect([result.code, readdirSync(cwd)]).toEqual([code, code === 0 ? ['__snapshots__', 'a.yaml'] : ['a.yaml']]);
  }),
);

test('a new process recognizes Azure Pipelines too', { tags: 'slow' }, () =>
  project({ 'a.yaml': tiny }, async (cwd) => {
    const { code } = await program(['test', 'a.yaml'], { cwd, env: { ...plain, TF_BUILD: 'True' } });
    expect([code, readdirSync(cwd)]).toEqual([1, ['a.yaml']]);
  }),
);

describe('a scenario that has dropped out', () => {
  const files = {
    's/a.yaml': tiny,
    's/shared.yaml': 'actors: {}',
    's/__snapshots__/b.txt': 'b · b',
    's/pay/c.yam': tiny,
    's/pay/__snapshots__/c.txt': 'c · c',
  };
  const both = ['s/__snapshots__/b.txt', 's/pay/__snapshots__/c.txt'];

  test.each<[string[], string[]]>([
    [['s'], both],
    [[], both],
    [['s', '--filter', '^a$'], both],
    [['s/**/*.yaml'], both],
    [['s/*.yaml'], ['s/__snapshots__/b.txt']],
    [['s/a.yaml'], []],
    [['s', '--no-snapshots'], []],
    [['s', '--prune'], []],
  ])('in CI, test %j fails %j', (args, failed) =>
    project(files, async (cwd) => {
      expect((await cli(['test', 's'], { cwd })).code).toBe(0);
      const { code, out } = await cli(['test', ...args, '--reporter', 'json'], { cwd, env: { CI: 'true' } });
      const cases: { name: string; status: string }[] = JSON.parse(out).cases;
      expect([code, cases.map(({ name, status }) => `${name} ${status}`)]).toEqual([
        failed.length > 0 ? 1 : 0,
        ['a passed', ...failed.map((name) => `${name} failed`)],
      ]);
    }),
  );

  test('JUnit and TAP count it', () =>
    project(files, async (cwd) => {
      await cli(['test', 's'], { cwd });
      const report = async (reporter: string) =>
        (await cli(['test', 's', '--reporter', reporter], { cwd, env: { CI: 'true' } })).out;
      expect(await report('junit')).toContain('<testsuites name="inbox-sim" tests="3" failures="2"');
      expect((await report('tap')).match(/^(?:1\.\.|ok|not ok).*/gm)).toEqual([
        '1..3',
        'ok 1 - a',
        `not ok 2 - ${both[0]}`,
        `not ok 3 - ${both[1]}`,
      ]);
    }));
});

test('a folder behind a link is tested, and a loop of links ends', { tags: 'posix' }, () =>
  project({ 's/a.yaml': tiny, 'other/b.yaml': failing.replace('id: a', 'id: b') }, async (cwd) => {
    symlinkSync('../other', join(cwd, 's/linked'));
    symlinkSync('../s', join(cwd, 'other/back'));
    const { code, out } = await cli(['test', 's'], { cwd });
    expect([code, out.split('\n\n')[0]]).toEqual([1, '✓ a · snapshot written\n✗ b · failed']);
  }),
);

test.each(['test', 'validate'])('without arguments, %s takes the scenarios in the current folder', async (command) => {
  const otherYaml = { 'pnpm-lock.yaml': 'lockfileVersion: 9', 'node_modules/x/b.yaml': 'id: b' };
  await project(otherYaml, async (cwd) => {
    const { code, err } = await cli([command], { cwd });
    expect([code, err]).toEqual([2, expect.stringContaining('the current folder contains no scenarios')]);
  });
  await project({ ...otherYaml, 'deep/a.yaml': tiny }, async (cwd) => {
    const { code, out } = await cli([command], { cwd });
    expect([code, out]).toEqual([0, expect.stringMatching(/^1 (?:case: 1 passed|scenario, 0 with errors)/m)]);
  });
});
