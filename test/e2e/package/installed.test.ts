// Tests the package as users get it: installed outside the checkout, without development dependencies.

import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { TEMPLATES, type TemplateName } from '../../../src/cli/commands/new/templates/template.js';
import { createCommandLine } from '../../../src/cli/program.js';
import { root } from '../../project/docs/pages.js';
import { cli } from '../../support/cli.js';
import { pack } from '../../support/npm.js';
import { useBrowser } from '../browser/browser.js';
import { commandJobs, expectLessonAndSite } from './commands.js';
import { templateJobs } from './templates.js';
import { User } from './user.js';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'inbox-sim-installed-')));
const openPage = useBrowser();
let user: User;

beforeAll(async () => {
  user = await User.install(join(folder, 'мой проект'), (await pack(folder)).tarball);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const program = createCommandLine(() => {});
const commands = new Set(
  [...program.commands, ...program.createHelp().visibleCommands(program)].map((each) => each.name()),
);

test.each([...commands])('the command %s does its job', async (name) => {
  const job = commandJobs[name];
  expect(job, `add ${name} to test/e2e/package/commands.ts`).toBeDefined();
  await job!(user.inFolder(name), openPage);
});

async function useTemplate(name: TemplateName): Promise<void> {
  const author = user.inFolder(`template-${name}`);
  await templateJobs[name](author, await author.run(`inbox-sim new mine --template ${name}`));
}

// `verify` must not run in parallel with other tests.
test('the template service does its job', () => useTemplate('service'));

describe.concurrent('builds', () => {
  test('the git URL installs a package that runs a lesson and writes a site', async () => {
    // A repository of the working tree, so that the test sees uncommitted changes.
    const maintainer = new User(join(folder, 'repository'));
    const files = await maintainer.run(`git -C "${root}" ls-files -z --cached --others --exclude-standard`);
    for (const file of files.split('\0'))
      if (file !== '' && existsSync(join(root, file)))
        cpSync(join(root, file), maintainer.path(file), { verbatimSymlinks: true });
    const settings = '-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false';
    await maintainer.run(`git init -q && git add -A && git ${settings} commit -qm test`);
    await expectLessonAndSite(await User.install(join(folder, 'from git'), `git+${pathToFileURL(maintainer.cwd)}`));
  });

  test.each(TEMPLATES.filter((name) => name !== 'service'))('the template %s does its job', useTemplate);
});

test('wide characters are measured, also where Node cannot require an ES module', async () => {
  user.write(
    'wide.yaml',
    `id: wide
databases: { d: { schema: CREATE TABLE t (v text) } }
actors: { A: { database: d } }
steps:
  - A: SELECT '日本' AS v, 1 AS n
    expect: { count: 1 }
`,
  );
  const report = await user.run('inbox-sim run wide.yaml');
  expect(report).toBe((await cli(['run', 'wide.yaml'], { cwd: user.cwd })).out);
  expect(await user.run('NODE_OPTIONS=--no-experimental-require-module inbox-sim run wide.yaml')).toBe(report);
  user.write('wide.mjs', `console.log((await (await import('inbox-sim')).runScenario('wide.yaml')).text);`);
  expect(await user.run('node --no-experimental-require-module wide.mjs')).toBe(await user.run('node wide.mjs'));
});

test('a stack trace names the functions, and with source maps their files', async () => {
  user.write('fail.mjs', `(await import('inbox-sim')).runScenario('missing.yaml').catch((e) => console.log(e.stack));`);
  expect(await user.run('node fail.mjs')).toMatch(/at .*runScenario \(/);
  expect(await user.run('node --enable-source-maps fail.mjs')).toMatch(/src\/index\.ts:\d+/);
});
