import { expect, inject, test } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { cli } from '../../support/cli.ts';
import { commandNames } from '../../support/command-names.ts';
import { User } from '../../support/user.ts';
import { commandJobs } from './command-jobs.ts';

const user = new User(inject('emptyProject'));
const openPage = useBrowser();

test.each(commandNames)('the command %s does its job', async (name) => {
  const job = commandJobs[name];
  expect(job, `add ${name} to test/e2e/package/command-jobs.ts`).toBeDefined();
  await job!(user.inFolder(name), openPage);
});

test('wide characters are measured, also where the library cannot require an ES module', async () => {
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
  user.write('wide.mjs', `console.log((await (await import('inbox-sim')).runScenario('wide.yaml')).text);`);
  expect(await user.run('node --no-experimental-require-module wide.mjs')).toBe(await user.run('node wide.mjs'));
});

test('a stack trace names the functions, and with source maps their files', async () => {
  user.write('fail.mjs', `(await import('inbox-sim')).runScenario('missing.yaml').catch((e) => console.log(e.stack));`);
  expect(await user.run('node fail.mjs')).toMatch(/at .*runScenario \(/);
  expect(await user.run('node --enable-source-maps fail.mjs')).toMatch(/src\/index\.ts:\d+/);
});
