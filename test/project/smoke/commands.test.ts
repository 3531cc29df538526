// Each command does one small piece of real work. Its full tests are in test/integration/cli.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bin } from '../../support/built.ts';
import { type CliOptions, cli, inFolder, program } from '../../support/cli.ts';
import { commandNames } from '../../support/command-names.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { clientOf, served } from '../../support/kafka/served.ts';
import { root } from '../../support/pages.ts';
import { withPosixRows } from '../../support/tagged-rows.ts';
import { SimulatedTerminal } from '../../support/terminal.ts';

async function expectOutput(args: string | string[], pattern: RegExp, options: CliOptions = {}): Promise<void> {
  const { code, out, err } = await cli(typeof args === 'string' ? args.split(' ') : args, options);
  expect({ code, out }, err).toEqual({ code: 0, out: expect.stringMatching(pattern) });
}

const smokeTests: Readonly<Record<string, (cwd: string) => Promise<void>>> = {
  help: () => expectOutput('help run', /--variant/),
  list: () => expectOutput('list', /duplicate-900/),
  show: () => expectOutput('show duplicate-900', /event-ticket-900/),
  explain: () => expectOutput('explain lost-reply', /lost-reply/),
  compare: () => expectOutput('compare duplicate-900 inbox no-inbox', /one-row-per-event/),
  validate: () => expectOutput('validate duplicate-900', /1 scenario, 0 with errors/),
  schema: () => expectOutput('schema', /"\$schema"/),
  test: () => expectOutput('test duplicate-900', /(\d+) cases: \1 passed/),
  explore: () => expectOutput('explore duplicate-900 --variant no-inbox', /one-row-per-event/),
  check: () => expectOutput(['check', 'node test/support/programs/history.mjs', 'duplicate-900'], /✓ duplicate-900/),
  play: () => expectOutput('play', /\+ event-ticket-1/, { input: 'produce event-ticket-1\nrun history\n' }),

  async run() {
    const result = await program(['run', 'duplicate-900']);
    expect(result).toMatchObject({ code: 0, out: expect.stringContaining('+ event-ticket-900'), err: '' });
  },

  async menu(cwd) {
    expect(await new SimulatedTerminal(['menu'], { cwd }).shown(/↑ ↓/)).toContain('Kafka from zero');
  },

  async new(cwd) {
    await expectOutput('new own --template program', /own\.yaml/, { cwd });
    await expectOutput('run own.yaml', /✓/, { cwd });
  },

  async results(cwd) {
    const options = { cwd, env: { XDG_STATE_HOME: cwd } };
    await cli(['run', 'duplicate-900', '--predict'], { ...options, input: '2\n'.repeat(9) });
    await cli(['results', '--save', 'anna.json', '--name', 'Anna'], options);
    const { out } = await cli(['results', 'anna.json', '--format', 'json'], options);
    expect(JSON.parse(out).students).toMatchObject([{ name: 'Anna', read: 1, answered: 1, right: 1 }]);
  },

  async site(cwd) {
    await expectOutput('new --template course', /course\.yaml/, { cwd });
    await expectOutput('site public --course my-course/course.yaml', /public/, { cwd });
    expect(readFileSync(join(cwd, 'public/index.html'), 'utf8')).toContain('lost-reply.html');
  },

  async open() {
    const child = spawn(process.execPath, [bin, 'open', '--no-open', '--port', '0']);
    onTestFinished(() => void child.kill());
    const [address = ''] = /http:\S+/.exec(String(await once(child.stdout, 'data'))) ?? [];
    expect(await (await fetch(address)).text()).toContain('duplicate-900');
  },

  async serve() {
    const { produce } = clientOf((await served(['--topic', 'orders', '--fault', 'produce: lost-reply'])).address);
    expect([await produce('orders', 'tea'), await produce('orders', 'tea')]).toEqual(['lost', null]);
  },

  async verify(cwd) {
    writeFileSync(join(cwd, 'events.jsonl'), '{"id": "e1", "product": "tea", "amount": 2}\n');
    const service = `node '${join(root, 'test/support/services/shop.mjs')}' no-inbox`;
    const flags = '--send orders=events.jsonl --replay 1a --recovery-timeout 1s --yes'.split(' ');
    const { url } = await sharedServer();
    const { code, out, err } = await program(['verify', service, ...flags, '--postgres', url], { cwd });
    expect({ code, out }, err).toEqual({ code: 1, out: expect.stringContaining('Duplicated') });
  },
};

withPosixRows(test, ['verify']).each(commandNames)('inbox-sim %s', async (name) => {
  const smokeTest = smokeTests[name];
  expect(smokeTest, `add ${name} to test/project/smoke/commands.test.ts`).toBeDefined();
  await inFolder(smokeTest!);
});
