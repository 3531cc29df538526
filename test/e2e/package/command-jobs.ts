// A smoke test for each command of the installed package.

import { cpSync } from 'node:fs';
import { expect } from 'vitest';
import { gradedLessons, testCases } from '../../../src/simulator/catalog/check-lessons.ts';
import { RUN_FORMATS } from '../../../src/simulator/commands/run-flags.ts';
import { pathOf } from '../../compat/stored.ts';
import type { useBrowser } from '../../support/browser/browser.ts';
import { loseReply } from '../../support/browser/small-site.ts';
import { cli } from '../../support/cli.ts';
import { addressIn, clientOf } from '../../support/kafka/served.ts';
import type { User } from '../../support/user.ts';

type Job = (user: User, openPage: ReturnType<typeof useBrowser>) => Promise<void>;

/** The unit tests check the output of the unbundled code, so the package only has to print the same. */
async function expectSameAsCheckout(user: User, ...lines: string[]): Promise<void> {
  for (const line of lines) {
    const [installed, expected] = await Promise.all([
      user.attempt(`inbox-sim ${line}`),
      cli(line.split(' '), { cwd: user.cwd }),
    ]);
    expect(installed, line).toEqual({ ...expected, code: 0 });
  }
}

/** A short check of an installation: a lesson, and the site of a small course. */
export async function expectLessonAndSite(user: User): Promise<void> {
  await expectSameAsCheckout(user, 'run duplicate-900');
  await user.run('inbox-sim new --template course');
  await user.run('inbox-sim site public --course my-course/course.yaml');
  expect(user.read('public/lost-reply.html')).toContain('assets/lab-');
}

export const commandJobs: Readonly<Record<string, Job>> = {
  help: (user) => expectSameAsCheckout(user, 'help run', '--help --lang ru', '--version'),
  list: (user) => expectSameAsCheckout(user, 'list'),
  show: (user) => expectSameAsCheckout(user, 'show duplicate-900'),
  explain: (user) => expectSameAsCheckout(user, 'explain lost-reply', 'explain unknown-key'),
  compare: (user) => expectSameAsCheckout(user, 'compare duplicate-900 inbox no-inbox'),
  validate: (user) => expectSameAsCheckout(user, 'validate duplicate-900'),
  schema: (user) => expectSameAsCheckout(user, 'schema', 'schema service', 'schema course'),

  run: (user) =>
    expectSameAsCheckout(
      user,
      // CSV is only for a class of solutions.
      ...RUN_FORMATS.filter((format) => format !== 'csv').map((format) => `run duplicate-900 --format ${format}`),
      'run duplicate-900 --postgres local',
      'run save-boris',
    ),

  async menu(user) {
    const terminal = user.start();
    await terminal.shown(/Kafka from zero.*↑ ↓/s);
    terminal.choose(3);
    await terminal.shown(/q and Enter/);
    terminal.press('duplicate-900\r');
    await terminal.shown(/↑ ↓/);
    terminal.choose(0);
    await terminal.shown(/How do you want to take it\?.*↑ ↓/s);
    terminal.choose(0);
    expect(await terminal.shown(/event-ticket-900/)).toContain('duplicate-900');
  },

  async play(user) {
    const out = await user.run('inbox-sim play', 'produce event-ticket-1\nrun history\nsave typed.yaml\n');
    expect(out).toMatch(/history_events.*\+ event-ticket-1/s);
    await expectSameAsCheckout(user, 'run typed.yaml');
  },

  async explore(user) {
    await user.run('inbox-sim explore duplicate-900 --variant no-inbox --save found.yaml');
    expect(await user.run('inbox-sim run found.yaml')).toContain('one-row-per-event');
  },

  async test(user) {
    // With CI set, a missing snapshot fails.
    expect(await user.run('CI=true inbox-sim test duplicate-900 save-boris --workers 2')).toMatch(
      /(\d+) cases: \1 passed/,
    );
  },

  async new(user) {
    await user.run('inbox-sim new own --template program');
    const [firstLine] = user.read('own.yaml').split('\n');
    expect(firstLine).toBe('# yaml-language-server: $schema=../node_modules/inbox-sim/dist/scenario.schema.json');
  },

  async results(user) {
    await user.run('inbox-sim run duplicate-900 --predict', '2\n'.repeat(9));
    await user.run('inbox-sim results --save anna.json --name Anna');
    const { students } = JSON.parse(await user.run('inbox-sim results anna.json --format json'));
    expect(students).toMatchObject([{ name: 'Anna', read: 1, answered: 1, right: 1 }]);
  },

  async check(user) {
    cpSync(pathOf('../support/programs'), user.cwd, { recursive: true });
    const { totals } = JSON.parse(await user.run('inbox-sim check "node history.mjs" --workers 2 --reporter json'));
    expect(totals).toMatchObject({ passed: gradedLessons.length + testCases.length, failed: 0 });
  },

  async serve(user) {
    const terminal = user.start('serve', '--topic', 'orders', '--postgres', 'local', '--fault', 'produce: lost-reply');
    const client = clientOf(addressIn(await terminal.shown(/KAFKA_BROKERS=.*\n/)));
    const errors = { first: await client.produce('orders', 'tea'), retry: await client.produce('orders', 'tea') };
    terminal.press('\u0003');
    expect({ ...errors, code: await terminal.ended }).toEqual({ first: 'lost', retry: null, code: 130 });
  },

  async verify(user) {
    user.write('events.jsonl', '{"id": "e1", "product": "tea", "amount": 2}\n');
    const service = `node '${pathOf('../support/services/shop.mjs')}' no-inbox`;
    const flags = '--send orders=events.jsonl --replay 1a --recovery-timeout 1s --yes --format html --out report.html';
    const isolate = process.platform === 'linux' ? '--isolate' : '';
    const { code, err } = await user.attempt(`inbox-sim verify "${service}" ${flags} ${isolate}`);
    expect(code, err).toBe(1);
    expect(user.read('report.html')).toContain('Duplicated');
  },

  async open(user, openPage) {
    const address = /http:\S+(?=\s)/;
    const page = await openPage(address.exec(await user.start('open', '--no-open', '--port', '0').shown(address))![0]);
    await page.getByRole('link', { name: 'Cause a failure yourself' }).click();
    expect(await loseReply(page)).toBe('holds');
  },

  // site.test.ts builds and opens the site of the bundled course.
  site: expectLessonAndSite,
};
