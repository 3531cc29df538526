// Runs every command of the packed package with Node for Windows.
// Needs Wine 10, as in Debian 13: apt-get install wine wine64.

import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { createCommandLine } from '../../../src/cli/program.ts';
import { pathOf } from '../../compat/stored.ts';
import { cli } from '../../support/cli.ts';
import { writeFiles } from '../../support/write-files.ts';
import { installPackages, simpleShim, Wine } from './wine.ts';

const wine = new Wine();
const sim = 'node node_modules\\inbox-sim\\bin\\inbox-sim.js';
const lesson = 'уроки 1\\a,b.yaml';
const inProject = (path: string) => join(wine.project, path);
const read = (path: string) => readFileSync(inProject(path), 'utf8');
const onHost = async (...args: string[]) => (await cli(args, { cwd: wine.project })).out;

beforeAll(async () => {
  await wine.install();
  writeFiles(wine.project, {
    'уроки 1/a,b.yaml': read('node_modules/inbox-sim/scenarios/duplicate-900.yaml'),
    'мой код/history.mjs': readFileSync(new URL('../../support/programs/history.mjs', import.meta.url)),
  });
});
afterEach(() => wine.stop());
afterAll(() => wine.remove());

/** Pastes the line into cmd, checks its exit code and a part of its output, and returns the output. */
async function expectRun(line: string, text = '', { code = 0, input = '', folder = '.' } = {}): Promise<string> {
  const result = await wine.paste(line, { input, folder });
  const output = result.out + result.err;
  expect({ code: result.code, output }, `${line}\n${output}`).toEqual({ code, output: expect.stringContaining(text) });
  return output;
}

function findMatch(output: string, pattern: RegExp): string {
  expect(output).toMatch(pattern);
  return pattern.exec(output)![0];
}

/** The first printed command that contains `part`. */
function findCommand(output: string, part: string): string {
  return findMatch(output, new RegExp(`(?:cmd /c |npx\\.cmd |node node_modules).*${part}.*`));
}

function waitForOutput(running: { output(): string }, pattern: RegExp): Promise<string> {
  return vi.waitFor(() => findMatch(running.output(), pattern), { timeout: 120_000, interval: 200 });
}

const jobs: Record<string, () => Promise<unknown>> = {
  menu: async () => {
    const menu = wine.startOnConsole(`${sim} menu --no-progress`);
    await waitForOutput(menu, /next\s*lesson/);
    menu.type('\r');
    await waitForOutput(menu, /run\s*kafka-from-zero.*Anna/s);
  },
  run: async () => {
    const report = await expectRun(`npx inbox-sim run "${lesson}"`, 'invariants hold');
    await expectRun(findCommand(report, 'compare'), 'no-inbox');
    await expectRun(`${sim} run "${lesson}" --format json --out трасса.json`);
    expect(read('трасса.json')).toBe(await onHost('run', 'уроки 1/a,b.yaml', '--format', 'json'));
  },
  open: async () => {
    const address = await waitForOutput(wine.start(`${sim} open duplicate-900 --port 0 --no-open`), /http:.*(?=\n)/);
    const response = await fetch(address, { signal: AbortSignal.timeout(120_000) });
    expect({ status: response.status, page: await response.text() }).toEqual({
      status: 200,
      page: expect.stringContaining('history_events'),
    });
  },
  list: () => expectRun(`${sim} list homework --lang ru`, `${sim} check "go run ./history"`),
  show: async () => expectRun(`${sim} show duplicate-900`, await onHost('show', 'duplicate-900')),
  explain: async () => expectRun(findCommand(await expectRun(`${sim} explain no-lost-event`), 'run'), 'no-lost-event'),
  compare: async () => {
    const args = ['compare', 'duplicate-900', 'inbox', 'no-inbox', '--format', 'json'];
    await expectRun(`${sim} ${args.join(' ')}`, await onHost(...args));
  },
  play: () => expectRun(`${sim} play`, '4242', { input: 'SELECT 4200 + 42\r\n' }),
  site: async () => {
    const steps = await expectRun(`${sim} new --template course --dir "мой код"`);
    await expectRun(findCommand(steps, 'test'), 'lost-reply');
    const site = `${sim} site сайт --course "мой код\\my-course\\course.yaml"`;
    await expectRun(site);
    // The second run replaces existing files.
    await expectRun(site);
    expect(readdirSync(inProject('сайт'))).toEqual(
      expect.arrayContaining(['index.html', 'lost-reply.html', 'inbox-sim.tgz']),
    );
  },
  results: async () => {
    await expectRun(`${sim} run duplicate-900 --predict`, '', { input: '1\r\n'.repeat(9) });
    const save = findCommand(await expectRun(`${sim} results --lang ru`), '--save');
    await expectRun(save);
    await expectRun(`${sim} results .\\*.json --out класс.csv`);
    expect(read('класс.csv')).toContain(findMatch(save, /(?<=--name ")[^"]+/));
  },
  validate: () => expectRun(`${sim} validate "C:\\Мой проект\\уроки 1\\*.yaml" --format json`, 'a,b.yaml'),
  new: async () => {
    const steps = await expectRun(`${sim} new --template typescript --dir "мой код"`);
    const [install = '', build = '', unitTest = '', check = ''] = steps.match(/(?<=^ {2})\S.*/gm) ?? [];
    // npm under Wine is offline.
    await installPackages(inProject('мой код/history'), '--include=dev', '--os=win32');
    await expectRun('npm rebuild', '', { folder: 'мой код/history' });
    await expectRun(install, 'up to date');
    writeFiles(wine.project, { 'мой код/history/node_modules/.bin/tsc.cmd': simpleShim('..\\typescript\\bin\\tsc') });
    await expectRun(build);
    await expectRun(unitTest);
    await expectRun(`${check} commit-lost-in-network`, 'Passed 1 of 1');
  },
  schema: async () => expectRun(`${sim} schema`, await onHost('schema')),
  check: async () => {
    const unquoted = `npx inbox-sim check node "мой код\\history.mjs" no-rows-is-error duplicate-900`;
    const advice = await expectRun(unquoted, '', { code: 2 });
    const report = await expectRun(findCommand(advice, 'check'), 'An empty result treated as an error', { code: 1 });
    await expectRun(findCommand(report, '--program'), 'no rows in result set', { code: 1 });
  },
  verify: () => expectRun(`${sim} verify service.yaml`, 'on Windows, run it in WSL', { code: 2 }),
  serve: async () => {
    const example = findCommand(await expectRun(`${sim} serve --help`), 'produce to orders');
    const server = wine.start(`${example} --topic orders:1 --kafka-port 0`);
    const broker = await waitForOutput(server, /(?<=KAFKA_BROKERS=).*(?=\n)/);
    const producer = new Kafka({ brokers: [broker], logLevel: logLevel.NOTHING }).producer();
    await producer.connect();
    await producer.send({ topic: 'orders', messages: [{ value: 'hello' }] }).finally(() => producer.disconnect());
    await waitForOutput(server, /the client gets NOT_ENOUGH_REPLICAS.*value hello/s);
  },
  explore: async () => {
    const report = await expectRun(`${sim} explore "${lesson}" --variant no-inbox`);
    await expectRun(findCommand(report, '--replay'), 'one-row-per-event');
  },
  test: async () => {
    const obsolete = 'уроки 1/__snapshots__/duplicate-900.old.txt';
    await onHost('test', 'уроки 1');
    await expectRun(`set CI=true&& ${sim} test "уроки 1\\*.yaml"`, 'duplicate-900');
    writeFiles(wine.project, { [obsolete]: read('уроки 1/__snapshots__/duplicate-900.txt') });
    await expectRun(findCommand(await expectRun(`${sim} test "уроки 1"`), '--prune'));
    expect({ hasObsolete: existsSync(inProject(obsolete)) }).toEqual({ hasObsolete: false });
  },
};

test.each(createCommandLine(() => {}).commands.map((command) => command.name()))('%s works', async (name) => {
  expect(jobs).toHaveProperty(name);
  await jobs[name]?.();
});

test.each(['duplicate-900', `"${lesson}"`])(
  'a package script that runs %s suggests a command for its folder',
  async (target) => {
    const manifest = { ...JSON.parse(read('package.json')), scripts: { lesson: `inbox-sim run ${target}` } };
    writeFiles(wine.project, { 'package.json': JSON.stringify(manifest) });
    const report = await expectRun('npm run lesson', 'cmd /c', { folder: 'мой код' });
    await expectRun(findCommand(report, 'compare'), 'no-inbox', { folder: 'мой код' });
  },
);

test.each([
  ['v0.9.0/entries', 'payments.yaml', '--entry "billing=мой сервис\\no-inbox.cjs"', 'no-inbox.cjs:11'],
  ['v0.8.0/modules', 'two-records.yaml', '--module "мой сервис\\offset-first.mjs"', 'offset-first.mjs:'],
])('explore finds and replays a bug in the code of %s', async (samples, scenario, flag, location) => {
  cpSync(pathOf(samples), inProject('мой сервис'), { recursive: true });
  await installPackages(inProject('мой сервис'), 'pg@8', 'kafkajs@2');
  const search = `${sim} explore "мой сервис\\${scenario}" ${flag} --faults crash-after`;
  const report = await expectRun(search, location, { code: 1 });
  await expectRun(findCommand(report, '--replay'), 'once-per-fact');
});

test('check exits even if the handler ignores its input and taskkill fails', async () => {
  writeFiles(wine.project, { 'hang.js': 'setInterval(() => {}, 1000);' });
  await expectRun(`${sim} check "node hang.js" duplicate-900 --program-timeout 2s`, 'did not answer within 2s', {
    code: 1,
  });
});
