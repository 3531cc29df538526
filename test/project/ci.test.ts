import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { allParts, gateParts, installBudget, listFiles, selectParts, slowParts } from '../../.ci/parts.mjs';
import { ended, inFolder } from '../support/cli.ts';
import { readText, root } from '../support/pages.ts';
import { writeFiles } from '../support/write-files.ts';

const partNames = allParts.map(({ name }) => name);

describe('the parts of CI', () => {
  test('are the gate by default, and run once each, in a fixed order', () => {
    expect(selectParts([])).toEqual(gateParts);
    expect(selectParts(['all', 'lint'])).toEqual([...gateParts, ...slowParts]);
    expect(selectParts(['slow-verify', 'unit']).map(({ name }) => name)).toEqual(['unit', 'slow-verify']);
  });

  test('have budgets of 30 minutes for the gate, and at most 20 each', () => {
    expect(gateParts.reduce((sum, { budget }) => sum + budget, installBudget)).toBe(30);
    expect(allParts.filter(({ budget }) => budget > 20)).toEqual([]);
  });

  test('run every vitest project in both tiers', () => {
    const projects = readText('vitest.config.ts').match(/(?<=^ {4}name: ')\w+/gm);
    expect(gateParts.flatMap((part) => part.projects ?? [])).toEqual(projects);
    expect([...new Set(slowParts.flatMap((part) => part.projects))]).toEqual(projects);
  });

  test('give each unit and integration test file to one slow part', () => {
    const files = globSync('test/**/*.test.ts', { cwd: root, ignore: 'test/{e2e,weekly,manual}/**' }).sort();
    expect(slowParts.flatMap(listFiles).sort()).toEqual(files);
    const paths = slowParts.flatMap((part) => part.paths ?? []);
    expect(paths.filter((path) => !files.some((file) => file.startsWith(path)))).toEqual([]);
  });

  test('each have a GitHub job', () => {
    expect(parse(readText('.github/workflows/ci.yml')).jobs.part.strategy.matrix.part).toEqual(partNames);
  });

  test('are all in the tables of CONTRIBUTING.md', () => {
    const [section] = /^## CI$.*?^### GitHub/ms.exec(readText('CONTRIBUTING.md'))!;
    expect(section.match(/(?<=^\| `)[a-z-]+/gm)).toEqual(partNames);
  });
});

/** The only `npm` in `PATH` prints its arguments, and fails for those that start with `failingWord`. */
function runCi(failingWord: string, ...args: string[]) {
  return inFolder(async (folder) => {
    writeFileSync(join(folder, 'npm'), `#!/bin/sh\necho "npm $*"\n[ "$1" != ${failingWord} ]\n`, { mode: 0o755 });
    const child = spawn(process.execPath, [join(root, '.ci/main.mjs'), ...args], { env: { PATH: folder } });
    const { code, out, err } = await ended(child);
    return { code, err, lines: out.split('\n').filter((line) => /^npm|passed|exit code/.test(line)) };
  });
}

describe('.ci/run', { tags: 'posix' }, () => {
  const install = 'npm ci --no-audit --no-fund';

  test('installs, and runs the chosen part', async () => {
    const lines = [install, 'npm run --silent types', 'npm run --silent lint', '0 passed, 0 failed'];
    expect(await runCi('none', 'lint')).toEqual({ code: 0, err: '', lines });
  });

  test('stops a part at its first failed command', async () => {
    const lines = [install, 'npm run --silent types', 'lint: exit code 1', '0 passed, 1 failed'];
    expect(await runCi('run', 'lint')).toEqual({ code: 1, err: '', lines });
  });

  test('runs no part after a failed install', async () => {
    const lines = [install, 'install: exit code 1', '0 passed, 1 failed'];
    expect(await runCi('ci', 'lint')).toEqual({ code: 1, err: '', lines });
  });

  test('rejects an unknown part before it installs', async () => {
    const err = expect.stringMatching(/^Unknown part "lnit"\.\n\nUsage: /);
    expect(await runCi('none', 'lnit')).toEqual({ code: 2, err, lines: [] });
  });
});

test('the weekly workflow runs every suite of .ci/weekly, and each is an npm script', () => {
  const suites = readText('.ci/weekly').match(/(?<=^ {2})[a-z]+(?= {2})/gm)!;
  const jobs: string[] = parse(readText('.github/workflows/weekly.yml')).jobs.suite.strategy.matrix.suite;
  expect([...new Set(jobs.map((job) => job.split(' ')[0]))]).toEqual(suites);
  const { scripts } = JSON.parse(readText('package.json'));
  expect(suites.filter((suite) => !scripts[`test:${suite}`])).toEqual([]);
});

/** The only `npm` in `PATH` prints its arguments. */
function publish(files: Record<string, string>, ...args: string[]) {
  return inFolder((cwd) => {
    writeFiles(cwd, files);
    writeFileSync(join(cwd, 'npm'), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
    return ended(spawn(process.execPath, [join(root, '.ci/publish.mjs'), ...args], { cwd, env: { PATH: cwd } }));
  });
}

test('a complete release is staged with provenance', { tags: 'posix' }, async () => {
  const files = {
    'package.json': '{ "version": "1.2.0", "repository": "https://example.com/a.git" }',
    'CHANGELOG.md': '# Changelog\n\n## 1.2.0 (2027-03-04)\n',
    'inbox-sim-1.2.0.tgz': '',
  };
  const out = 'stage publish ./inbox-sim-1.2.0.tgz --provenance --access public --dry-run\n';
  expect(await publish(files, 'v1.2.0', '--dry-run')).toMatchObject({ code: 0, out, err: '' });
  expect(await publish(files, 'v1.2.0', '--dryrun')).toMatchObject({ code: 2, out: '' });
});

test.each([
  ['1.2.0-rc.1', ' --tag next'],
  ['1.2.0+build-5', ''],
])('only a prerelease gets a tag of its own: %s', { tags: 'posix' }, async (version, tag) => {
  const files = {
    'package.json': `{ "version": "${version}", "repository": "https://example.com/a.git" }`,
    'CHANGELOG.md': `## ${version} (2027-03-04)\n`,
    [`inbox-sim-${version}.tgz`]: '',
  };
  const out = `stage publish ./inbox-sim-${version}.tgz --provenance --access public${tag}\n`;
  expect(await publish(files, `v${version}`)).toMatchObject({ code: 0, out, err: '' });
});

test('an incomplete release gets all its problems, and is not published', async () => {
  const files = { 'package.json': '{ "version": "1.2.0" }', 'CHANGELOG.md': '## Unreleased\n## 1.2.0 (2027-03-04)\n' };
  const { code, out, err } = await publish(files, 'v1.3.0');
  expect({ code, out, problems: err.trimEnd().split('\n') }).toEqual({
    code: 1,
    out: '',
    problems: [
      'The tag is v1.3.0, but package.json has the version 1.2.0.',
      'CHANGELOG.md must start with the release "## 1.2.0 (YYYY-MM-DD)".',
      'package.json has no "repository", which provenance needs.',
      'There is no ./inbox-sim-1.2.0.tgz. Run "npm pack" first.',
    ],
  });
});
