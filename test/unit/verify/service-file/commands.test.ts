import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { UsageError } from '../../../../src/common/model/errors.ts';
import { loadServiceOrFail, type ServiceArguments } from '../../../../src/verify/api/load-service.ts';
import { serviceSchema } from '../../../../src/verify/service-file/schema.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { smallWorld } from '../../../support/play.ts';
import { replaceRoot, serviceAround } from '../../../support/verify/service-file.ts';
import { writeFiles } from '../../../support/write-files.ts';

const scenario = smallWorld('  - publisher: {produce: e1}\n    expect: {offsets: {g: {t: {0: 0}}}}');
const files = {
  'service.yaml': serviceAround('setup: {run: touch ran}\nenv: {A: "${env.INBOX_SIM_UNSET}"}'),
  'small.yaml': scenario,
  'events.jsonl': '{"id": 1}\n',
  'db/1.sql': 'SELECT 1',
};

function inProject<T>(use: (cwd: string) => Promise<T>, more: Readonly<Record<string, string>> = {}): Promise<T> {
  return inFolder((cwd) => {
    writeFiles(cwd, { ...files, ...more });
    return use(cwd);
  });
}

function loadIn(given: ServiceArguments, more: Readonly<Record<string, string>> = {}) {
  return inProject(async (cwd) => {
    const before = process.cwd();
    process.chdir(cwd);
    try {
      let warnings = '';
      const service = loadServiceOrFail(given, {
        onWarnings: (text) => {
          warnings = text;
        },
      });
      return replaceRoot({ ...service, warnings }, process.cwd());
    } catch (error) {
      if (error instanceof UsageError) return error.message;
      throw error;
    } finally {
      process.chdir(before);
    }
  }, more);
}

test('a command line describes a single-process service', async () => {
  const target = './stock --config app.yaml';
  expect(
    await loadIn(
      { target, send: ['orders=events.jsonl'], setup: ['db'], recoveryTimeout: '3s' },
      { 'db/2_rollback.sql': 'DROP TABLE t' },
    ),
  ).toEqual({
    file: null,
    folder: '/root',
    sources: ['/root/db/1.sql', '/root/db/2_rollback.sql', '/root/events.jsonl'],
    setup: [{ kind: 'sql', files: [{ path: '/root/db/1.sql', text: 'SELECT 1' }] }],
    topics: [],
    env: {},
    files: [],
    processes: [{ name: 'service', run: target, cwd: '.', env: {}, port: null }],
    helpers: [],
    stubs: [],
    input: [{ kind: 'send', topic: 'orders', partition: null, key: null, value: '{"id": 1}', headers: [] }],
    ignore: [],
    compare: [],
    ordered: [],
    elsewhere: { relay: false, offsets: false },
    allowsMultipleInstances: true,
    poison: null,
    known: [],
    isolate: null,
    postgres: { port: null, connects: 'at-start' },
    kafka: { port: null },
    recoveryTimeout: 3000,
    startTimeout: 60_000,
    parallel: true,
    warnings: expect.stringContaining('warning skipped-migration: db/2_rollback.sql is skipped'),
  });
});

test('a command-line error is reported at its location', async () => {
  expect(await loadIn({ target: './stock', send: ['orders=event.jsonl'] })).toBe(
    `the command line does not describe a valid service (1 error):

command line:1:23 error unusable-file: cannot use event.jsonl: there is no such file; check the path
 1 | ./stock --send orders=event.jsonl
   |                       ^^^^^^^^^^^

More about it, with examples: inbox-sim explain unusable-file`,
  );
});

test.each<[ServiceArguments, string]>([
  [{ target: 'small.yaml' }, 'small.yaml is a scenario, not a service; run it with "inbox-sim run small.yaml"'],
  [{ target: 'duplicate-900' }, 'run it with "inbox-sim run duplicate-900"'],
  [{ target: 'other.yml' }, 'other.yml cannot be read: there is no such file'],
  [{ target: 'service.yaml' }, 'service.yaml is not a valid service file (1 error):'],
  [{ target: 'service.yaml', send: ['t=events.jsonl'] }, '--send applies only when you verify a command'],
  [{ target: './stock' }, 'the service needs input; add --send'],
  [{ target: './stock', send: ['events.jsonl'] }, '--send needs a topic and a file'],
  [{ target: './stock', send: ['a b=events.jsonl'] }, 'expected a topic name'],
  [{ target: ' ', send: ['t=events.jsonl'] }, 'expected a command'],
  [{ target: './stock', recoveryTimeout: '70' }, '--recovery-timeout needs a duration'],
])('rejects %j', async (given, message) => {
  expect(await loadIn(given)).toContain(message);
});

test('validate checks a service file beside scenarios, and runs nothing', async () => {
  await inProject(async (cwd) => {
    expect(await cli(['validate', 'service.yaml'], { cwd })).toMatchObject({
      code: 0,
      out: '1 file, 0 with errors, 0 warnings\n',
    });
    writeFiles(cwd, { 'wrong.yaml': 'processes: {api: {run: ./api}}\n' });
    const { code, out } = await cli(['validate', '.'], { cwd });
    expect([code, out.match(/^\S+ error .*/gm), out.match(/^\d+ files, \d+ with errors/m)?.[0]]).toEqual([
      2,
      ['wrong.yaml:1:1 error missing-key: "input" is required here; add it'],
      '3 files, 1 with errors',
    ]);
    expect(existsSync(join(cwd, 'ran'))).toBe(false);
  });
});

test('test skips a service file in a folder, and does not count it as using a snapshot', async () => {
  await inProject(
    async (cwd) => {
      expect(await cli(['test', '.', '-u', '--prune'], { cwd })).toMatchObject({ code: 0 });
      expect([readdirSync(join(cwd, '__snapshots__')), existsSync(join(cwd, 'ran'))]).toEqual([['small.txt'], false]);
    },
    { '__snapshots__/gone.txt': 'gone · old\n' },
  );
});

test.each(['run', 'test', 'show', 'explore', 'play'])('%s points to verify', async (command) => {
  expect(await inProject((cwd) => cli([command, 'service.yaml'], { cwd }))).toMatchObject({
    code: 2,
    err: 'inbox-sim: service.yaml is a service file, not a scenario; run it with "inbox-sim verify service.yaml"\n',
  });
});

test('a scenario that tries to start a program is rejected, not skipped', async () => {
  const more = { 'small.yaml': 'id: small\nprocesses: {api: {run: touch ran}}\ninput: []\n' };
  await inProject(async (cwd) => {
    const { code, out } = await cli(['test', '.'], { cwd });
    expect([code, out.includes('unknown key "run"'), existsSync(join(cwd, 'ran'))]).toEqual([2, true, false]);
  }, more);
});

test('the schema command prints the service file schema', async () => {
  expect(JSON.parse((await cli(['schema', 'service'])).out)).toEqual(serviceSchema());
});
