import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { cli, inFolder, plain } from '../../support/cli.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { codeBlocks, commandsOf, readText, translations } from '../../support/pages.ts';
import { smallWorld } from '../../support/play.ts';
import { writeFiles } from '../../support/write-files.ts';

async function expectToRun(command: string, cwd: string): Promise<void> {
  const args = command.replace(/^(?:CI=true )?(?:npx )?inbox-sim /, '').split(' ');
  if (args.includes('--postgres')) args[args.indexOf('--postgres') + 1] = (await sharedServer()).url;
  const env = { XDG_STATE_HOME: plain.XDG_STATE_HOME, ...(command.startsWith('CI=true ') && { CI: 'true' }) };
  const input = /--predict|--answers/.test(command) ? '1\n1\n' : '';
  const { code, err } = await cli(args, { cwd, env, input });
  expect({ code, err }, command).toEqual(expectedEndOf(args));
}

function expectedEndOf(args: readonly string[]): { code: number; err: unknown } {
  const interactive = args.find((arg) => arg === '--watch' || arg === '--step');
  if (interactive) return { code: 2, err: `inbox-sim: ${interactive} needs a terminal\n` };
  // The README's handler has a bug.
  if (args[0] === 'explore' && args.includes('paid-twice.yaml')) return { code: 1, err: '' };
  return { code: 0, err: args.includes('--save') ? expect.stringMatching(/^Saved as /) : '' };
}

function writeSuite(folder: string): void {
  const scenario = smallWorld('  - publisher: {produce: e1}\n    expect: {offsets: {g: {t: {0: 0}}}}');
  mkdirSync(folder);
  writeFileSync(join(folder, 'small.yaml'), scenario.replace('id: small', 'id: outbox'));
}

function writeReadmeScenario(folder: string): void {
  const [scenario = ''] = codeBlocks(readText('README.md'), 'yaml');
  writeFileSync(join(folder, 'paid-twice.yaml'), scenario);
}

const pagesWithCommands = translations.map(({ en }) => en).filter((path) => commandsOf(readText(path)).length > 0);

// A page has up to a dozen commands, which take long on a slow machine.
test.each(pagesWithCommands)('the commands in %s run', { timeout: 300_000 }, async (path) => {
  await inFolder(async (folder) => {
    writeSuite(join(folder, 'lessons'));
    if (path === 'README.md') writeReadmeScenario(folder);
    for (const command of commandsOf(readText(path))) await expectToRun(command, folder);
  });
});

test('the scenario on the PostgreSQL page loads the migrations of its project', async () => {
  const [scenario = ''] = codeBlocks(readText('docs/reference/simulation/postgresql.md'), 'yaml');
  await inFolder(async (cwd) => {
    writeFiles(cwd, {
      'package.json': '{}',
      'db/migrations/1.sql': 'CREATE TABLE orders (id text PRIMARY KEY);',
      'scenarios/orders.yaml': scenario,
    });
    expect(await cli(['run', 'scenarios/orders.yaml'], { cwd })).toMatchObject({ code: 0, err: '' });
  });
});

test('the command in the GitHub workflow runs', async () => {
  const [yaml = ''] = codeBlocks(readText('docs/guide/11-ci.md'), 'yaml');
  const workflow = parse(yaml) as { jobs: { scenarios: { steps: { run?: string }[] } } };
  const commands = workflow.jobs.scenarios.steps.flatMap(({ run }) => (run?.startsWith('npx inbox-sim ') ? [run] : []));
  expect(commands).toHaveLength(1);
  await inFolder(async (folder) => {
    writeSuite(join(folder, 'scenarios'));
    for (const command of commands) await expectToRun(command, folder);
  });
});

/** Each block of output, with the last command that the page names before it. */
const excerpts = translations
  .flatMap(({ en, ru }) => [en, ru])
  .flatMap((path) => {
    const page = readText(path);
    return codeBlocks(page, 'text').map((output) => {
      const commands = page.slice(0, page.indexOf(output)).match(/(?<=`(?:npx )?inbox-sim )[^`]+/g);
      return { path, command: commands?.at(-1) ?? '', output };
    });
  });

test('the pages have excerpts', () => {
  expect(excerpts).toHaveLength(8);
});

test.each(excerpts)('$path shows the output of $command', async ({ command, output }) => {
  let { out } = await cli(command.split(' '));
  for (const part of output.split(/^ *\.\.\.\n/m)) {
    expect(out).toContain(part);
    out = out.slice(out.indexOf(part) + part.length);
  }
});

test('the sandbox accepts the example lines', async () => {
  const [input = ''] = codeBlocks(readText('docs/reference/courses/interactive.md'), '');
  const { code, out, err } = await cli(['play'], { input });
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out.match(/^\d+(?= )/gm)).toEqual(['1', '2', '3', '4', '5']);
});

test('the vitest example is the file that the package test runs', () => {
  expect(codeBlocks(readText('docs/reference/testing/library.md'), 'ts')).toEqual([
    readText('test/e2e/package/example/scenarios.test.ts'),
    readText('test/e2e/package/example/vitest.config.ts'),
  ]);
});
