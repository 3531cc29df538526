// @module-tag linux

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { ServiceInstance } from '../../../../src/verify/launch/service-instance.ts';
import { openServiceLauncher } from '../../../../src/verify/launch/service-launcher.ts';
import type { Service } from '../../../../src/verify/service-file/service.ts';
import { bin } from '../../../support/built.ts';
import { ended } from '../../../support/cli.ts';
import { skipWithoutNamespaces } from '../../../support/namespaces.ts';
import { addresses, ports, processOf, serviceWith } from '../../../support/verify/launch.ts';
import { timeout } from '../own-server.ts';
import { type UserFiles, users, withUserFiles } from './user-files.ts';

beforeEach(skipWithoutNamespaces);

const node = `"${process.execPath}"`;

/** Returns a function that prepares an isolated instance in the user's project. */
async function openInstances({ root, env }: UserFiles, parts: Partial<Service> = {}) {
  const launcher = await openServiceLauncher({ ports, env });
  onTestFinished(() => launcher.close());
  const service = serviceWith({ isolate: true, folder: join(root, 'project'), ...parts });
  return (first?: ServiceInstance) => launcher.prepare(service, addresses, { onExit() {} }, first);
}

/** Returns the last line that the command prints. */
async function runIn(instance: ServiceInstance, command: string): Promise<string | undefined> {
  await instance.runSetup(processOf('', command), new AbortController().signal);
  return instance.log(1)[0];
}

test('the instances of a schedule share their changes, and the next schedule starts from the real files', () =>
  withUserFiles({ 'project/state': 'real', 'home/state': 'real' }, {}, async (user) => {
    const prepare = await openInstances(user);
    const append = (word: string) =>
      `echo -n +${word} | tee -a state ~/state >/dev/null; echo $(cat state) $(cat ~/state)`;
    const first = await prepare();
    const seen = [await runIn(first, append('first'))];
    const second = await prepare(first);
    seen.push(await runIn(second, append('second')));
    await second.close();
    seen.push(await runIn(first, append('again')), await runIn(await prepare(), append('next')));
    expect([seen, user.read()]).toEqual([
      ['real+first', 'real+first+second', 'real+first+second+again', 'real+next'].map((text) => `${text} ${text}`),
      { 'project/state': 'real', 'home/state': 'real' },
    ]);
  }));

test('every kind of change is discarded and listed', () => {
  const names = ['deleted', 'edited', 'moved', 'opened', 'gone/a', 'gone/b', 'replaced/old', 'a,b:c \\d/file'];
  const files = Object.fromEntries(names.map((name) => [`project/${name}`, 'real']));
  return withUserFiles(files, {}, async (user) => {
    const instance = await (await openInstances(user))();
    const changes = [
      'rm -r deleted gone replaced a,*/file; echo >> edited; mv moved renamed; : >> opened',
      'mkdir -p replaced new/deep; touch new/deep/file brief $TMPDIR/ours; rm brief',
    ];
    const before = instance.files?.fingerprint();
    await runIn(instance, changes.join('; '));
    const changed = ['a,b:c \\d/file', 'deleted', 'edited', 'gone', 'moved', 'new', 'renamed', 'replaced/old'];
    expect([instance.files?.listChangedPaths(), user.read()]).toEqual([
      changed.map((name) => join(user.root, 'project', name)),
      files,
    ]);
    const after = instance.files?.fingerprint();
    await runIn(instance, 'cat edited; touch $TMPDIR/more');
    const afterReading = instance.files?.fingerprint();
    await runIn(instance, 'echo > new/deep/file');
    expect([before === after, afterReading === after, instance.files?.fingerprint() === after]).toEqual([
      false,
      true,
      false,
    ]);
  });
});

test("kept paths and the compilers' caches are real", () => {
  const files = { 'project/logs/old': '', 'project/one.log': '', 'project/Cargo.toml': '', 'project/pkg/a.py': '' };
  return withUserFiles(files, {}, async (user) => {
    const keptPaths = ['logs', 'one.log'].map((name) => join(user.root, 'project', name));
    const processes = [processOf('one', 'go run . && cargo run')];
    const instance = await (await openInstances(user, { keptPaths, processes }))();
    const kept = [
      'project/logs/new',
      'project/one.log',
      'project/target/a',
      'home/.cache/go-build/a',
      'project/pkg/__pycache__/a.pyc',
    ];
    await runIn(instance, `mkdir pkg/__pycache__; cd ..; echo new | tee ${kept.join(' ')} home/.cache/other`);
    instance.files?.savePythonCaches();
    expect([instance.files?.listChangedPaths(), user.read()]).toEqual([
      [join(user.root, 'home/.cache/other')],
      { ...files, ...Object.fromEntries(kept.map((path) => [path, 'new\n'])) },
    ]);
  });
});

/** Calls the stub once for each request. */
const api = (atStart: string, onRequest = '') => `import fs from 'node:fs';
import { createServer } from 'node:http';
${atStart}
createServer(async (_, response) => {
  ${onRequest}
  await fetch(process.env.BILLING + '/charges', { method: 'POST', body: '{}' }).catch(() => {});
  response.end('{}');
}).listen(process.env.PORT, '127.0.0.1');`;

const serviceFile = (moreKeys = '') => `postgres: none
recovery-timeout: 1s
watch-time: 1s
stubs: { billing: {} }
env: { BILLING: '\${stubs.billing.url}' }
processes: { api: '${node} api.mjs' }
input: [{ http: { post: /orders, json: {} } }]
${moreKeys}`;

describe('verify', { timeout }, () => {
  test.each(users)('keeps the files of $user, and says which ones the baseline changed', ({ ids }) => {
    const files = {
      'project/api.mjs': api("for (const path of ['notes.txt', process.env.HOME + '/notes.txt']) fs.rmSync(path);"),
      'project/service.yaml': serviceFile(),
      'project/notes.txt': 'mine',
      'home/notes.txt': 'mine',
    };
    return withUserFiles(files, ids, async ({ root, run, read }) => {
      const { code, text, err } = await run(['verify', 'service.yaml', '--list']);
      expect([code, err, text.match(/changed these files: .*?\. /g), read(), readdirSync(join(root, 'tmp'))]).toEqual([
        0,
        '',
        ['changed these files: ~/notes.txt, notes.txt. '],
        files,
        [],
      ]);
    });
  });

  test.each([
    ['at startup', "fs.renameSync('data', 'old');"],
    ['after a kill', "if (fs.existsSync('started')) fs.renameSync('data', 'old'); fs.writeFileSync('started', '');"],
  ])('does not blame the service for a folder that it cannot rename %s', { tags: 'slow' }, (_, atStart) => {
    const files = { 'project/api.mjs': api(atStart), 'project/service.yaml': serviceFile(), 'project/data/a': '' };
    return withUserFiles(files, {}, async ({ run }) => {
      const { code, text } = await run(['verify', 'service.yaml', '--replay', '1a']);
      expect([code, text.includes('Stuck')]).toEqual([2, false]);
      expect(text).toMatch(/file protection made an operation fail.*EXDEV.*not a bug in your code.*--keep-writes/);
    });
  });

  test('passes a service that recovers from such an error, with a note', { tags: 'slow' }, () => {
    const atStart = "try { fs.renameSync('data', 'old'); } catch ({ message }) { console.log(message); }";
    const files = { 'project/api.mjs': api(atStart), 'project/service.yaml': serviceFile(), 'project/data/a': '' };
    return withUserFiles(files, {}, async ({ run }) => {
      expect(await run(['verify', 'service.yaml', '--replay', '1a'])).toMatchObject({
        code: 0,
        text: expect.stringContaining('may have caused: EXDEV'),
      });
    });
  });

  test('keeps the paths of the service file and of the flag, which must exist', { tags: 'slow' }, () => {
    const files = {
      'project/api.mjs': api(
        "for (const path of ['a', 'b', 'c', process.env.HOME + '/d']) fs.writeFileSync(path, 'new');",
      ),
      'project/service.yaml': serviceFile('keep-writes: [a, ~/d]'),
      'project/wrong.yaml': serviceFile('keep-writes: missing'),
      ...Object.fromEntries(['project/a', 'project/b', 'project/c', 'home/d'].map((path) => [path, ''])),
    };
    return withUserFiles(files, {}, async ({ run, read }) => {
      for (const args of [['wrong.yaml'], ['service.yaml', '--keep-writes', 'missing']])
        expect(await run(['verify', ...args])).toMatchObject({
          code: 2,
          err: expect.stringContaining('does not exist'),
        });
      await run(['verify', 'service.yaml', '--list', '--keep-writes', 'b']);
      expect(read()).toEqual({ ...files, 'project/a': 'new', 'project/b': 'new', 'home/d': 'new' });
    });
  });
});

test.each([
  { command: 'check', args: ['check', 'sh careless.sh', 'duplicate-900'] },
  { command: 'verify', args: ['verify', 'service.yaml'] },
])('$command names a folder with a mount below it, and protects the rest', { timeout }, ({ args }) => {
  const files = {
    'home/project/careless.sh':
      'rm notes.txt ~/notes.txt; tail -n +3 /proc/net/dev | cut -d: -f1 | grep -c eth; exit 1',
    'home/project/service.yaml': serviceFile('setup: [{ run: sh careless.sh }]'),
    'home/project/notes.txt': 'mine',
  };
  return withUserFiles({ ...files, 'home/notes.txt': '' }, {}, async ({ root, env, read }) => {
    const script = 'mkdir ~/disk && mount -t tmpfs tmpfs ~/disk && exec "$@"';
    const inNamespace = ['--map-root-user', '--mount', 'sh', '-c', script, 'sh', process.execPath, bin, ...args];
    const { out, err } = await ended(spawn('unshare', inNamespace, { cwd: join(root, 'home/project'), env }));
    expect([err.match(/Cannot protect.*/g), /^\W*0$/m.test(out), read()]).toEqual([
      ['Cannot protect ~: what your program changes there is real.'],
      true,
      files,
    ]);
  });
});

test('a run folder inside a protected folder stays real, even on a file system that cannot hold an overlay', () =>
  withUserFiles({ 'project/notes.txt': 'mine' }, {}, async ({ root, env, read }) => {
    // As in a container, the temporary folder is itself on an overlay.
    const mountOverlay = 'mount -t overlay -o userxattr,lowerdir=project,upperdir=upper,workdir=work overlay merged';
    const script = `mkdir upper work merged && ${mountOverlay} && cd merged && TMPDIR=$PWD "$@"; cat notes.txt`;
    const args = [process.execPath, bin, 'run', 'duplicate-900', '--program', 'rm notes.txt && touch $TMPDIR/a'];
    const inNamespace = ['--map-root-user', '--mount', 'sh', '-c', script, 'sh', ...args];
    const { out, err } = await ended(spawn('unshare', inNamespace, { cwd: root, env }));
    execFileSync('chmod', ['-R', 'u+rwx', join(root, 'work')]);
    expect([out.slice(-4), err, read()['project/notes.txt'], existsSync(join(root, 'upper/notes.txt'))]).toEqual([
      'mine',
      "Your handler's changes to these files were discarded: notes.txt\n",
      'mine',
      false,
    ]);
  }));
