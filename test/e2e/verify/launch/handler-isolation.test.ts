// @module-tag linux

// `check` and `--program` have the defaults of `verify`. The outside addresses are reserved for documentation.

import { once } from 'node:events';
import { chmodSync, chownSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { skipWithoutNamespaces } from '../../../support/namespaces.ts';
import { timeout } from '../own-server.ts';
import { users, withUserFiles } from './user-files.ts';

const node = `"${process.execPath}"`;
const historyPath = fileURLToPath(new URL('../../../support/programs/history.mjs', import.meta.url));
const history = `${node} "${historyPath}"`;
const token = 'sample-7f3a9c01';
const careless = 'rm -f notes.txt ~/notes.txt; echo "TOKEN=$TOKEN" >&2; exit 1';
const notes = { 'project/notes.txt': 'mine', 'home/notes.txt': 'mine' };
const discarded = "Your handler's changes to these files were discarded: ~/notes.txt, notes.txt\n";

async function startServer() {
  const seen = { port: 0, connections: 0 };
  const server = createServer((socket) => {
    seen.connections++;
    socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  seen.port = (server.address() as AddressInfo).port;
  return seen;
}

describe('with namespaces', { timeout }, () => {
  beforeEach(skipWithoutNamespaces);

  test.each(users)('check keeps the files and the variables of $user from a handler', ({ ids }) =>
    withUserFiles(notes, ids, async ({ run, read }) => {
      const { code, text, err } = await run(['check', careless, 'duplicate-900'], { TOKEN: token });
      expect([code, err, read()]).toEqual([1, discarded, notes]);
      expect(text).toMatch(/add --env TOKEN\..*output: TOKEN= \$/);
    }),
  );

  test.each([['run'], ['test'], ['explore'], ['compare', 'inbox']])(
    '%s --program does too',
    { tags: 'slow' },
    (command, ...rest) =>
      withUserFiles(notes, {}, async ({ run, read }) => {
        const { text, err } = await run([command, 'duplicate-900', ...rest, '--program', careless], { TOKEN: token });
        expect([text.includes(token), err, read()]).toEqual([false, discarded, notes]);
      }),
  );

  test('a correct handler passes without a note, and keeps its files across restarts', () =>
    withUserFiles({ 'project/starts': '' }, {}, async ({ run, read }) => {
      const buildOnce = 'test -e $TMPDIR/built || { touch $TMPDIR/built; echo build >> starts; }';
      const { code, err } = await run([
        'check',
        `${buildOnce}; ${history}`,
        'commit-lost-in-network',
        '--keep-writes',
        'starts',
      ]);
      expect([code, err, read()]).toEqual([0, '', { 'project/starts': 'build\n' }]);
    }));

  test('a build that needs the network is told to build first', () =>
    withUserFiles({}, {}, async ({ run }) => {
      const { text, err } = await run([
        'check',
        `${node} -e "fetch('https://modules.example.invalid')"`,
        'duplicate-900',
      ]);
      expect([text, err]).toEqual([
        expect.stringMatching(/isolation blocked that: modules\.example\.invalid\..*build the program first/),
        '',
      ]);
    }));

  test('only --no-isolate lets a handler reach a server and change files', { tags: 'slow' }, () =>
    withUserFiles(notes, {}, async ({ run, read }) => {
      const server = await startServer();
      const connect = `${node} -e "net.connect(${server.port}, '127.0.0.1').on('error', () => {}).resume()"`;
      const args = ['run', 'duplicate-900', '--program', `rm -f notes.txt; ${connect}; test -z "$TOKEN" && ${history}`];
      const isolated = await run(args, { TOKEN: token });
      expect([isolated.code, server.connections, read()]).toEqual([0, 0, notes]);
      expect(isolated.err).toMatch(/^Isolation blocked .*a localhost port.*--no-isolate\.\n.*discarded: notes.txt\n$/);
      const open = await run([...args, '--no-isolate'], { TOKEN: token });
      expect([open.code, open.err, server.connections > 0, read()]).toEqual([
        0,
        '',
        true,
        { 'home/notes.txt': 'mine' },
      ]);
    }),
  );

  test.each([
    ['exits', `${node} -e "fs.renameSync('data', 'old')"`],
    ['replaces a kept folder', `${node} -e "fs.renameSync('kept', 'old')"`],
    ['answers unknown', 'while read r; do echo "unknown: rename data old: invalid cross-device link"; done'],
  ])('a handler that %s is not blamed for a refused rename', (_, command) =>
    withUserFiles({ 'project/data/a': '', 'project/kept/a': '' }, {}, async ({ run }) => {
      const { code, text } = await run(['check', command, 'duplicate-900', '--keep-writes', 'kept']);
      expect([code, text]).toEqual([
        2,
        expect.stringMatching(/(?:cross-device link|EBUSY).*not a bug in your code.*--keep-writes/),
      ]);
    }),
  );

  test('a handler that recovers from such an error passes, with a note', () =>
    withUserFiles({}, {}, async ({ run }) => {
      const { code, err } = await run(['check', `echo 'EXDEV, so copying' >&2; ${history}`, 'commit-lost-in-network']);
      expect([code, err]).toEqual([
        0,
        'Your program printed an error that file protection may have caused: EXDEV, so copying\n',
      ]);
    }));

  test('the name of a discarded file shows no secret', () =>
    withUserFiles({}, {}, async ({ run }) => {
      const { err } = await run(['check', 'touch $TOKEN.log', 'duplicate-900', '--env', 'TOKEN'], { TOKEN: token });
      expect(err).toBe("Your handler's changes to these files were discarded: $TOKEN.log\n");
    }));

  test.runIf(process.getuid?.() === 0)("nor is a handler that cannot write another owner's file", () =>
    withUserFiles({ 'project/shared.log': '' }, { uid: 21_000, gid: 21_000 }, async ({ root, run }) => {
      chownSync(join(root, 'project/shared.log'), 0, 0);
      chmodSync(join(root, 'project/shared.log'), 0o666);
      const { code, err } = await run(['run', 'duplicate-900', '--program', 'echo started >> shared.log']);
      expect([code, err]).toEqual([2, expect.stringMatching(/Value too large.*not a bug in your code/s)]);
    }),
  );
});

test('without namespaces, check says so once, asks nothing, and passes no variable', { timeout }, () =>
  withUserFiles({ 'project/unshare': '#!/bin/sh\necho "Operation not permitted" >&2; exit 1\n' }, {}, async (user) => {
    chmodSync(join(user.root, 'project/unshare'), 0o755);
    const env = { PATH: `${user.root}/project:${user.env.PATH}`, TOKEN: token };
    const { code, err } = await user.run(['check', `test -z "$TOKEN" && ${history}`, 'commit-lost-in-network'], env);
    expect([code, err]).toEqual([0, 'Isolation is unavailable: your handler can change files and use the network.\n']);
  }),
);

describe('--env', { timeout }, () => {
  test('passes a variable, which no report shows and a suggested command repeats', () =>
    withUserFiles({}, {}, async ({ run, read }) => {
      const reporters = ['default', 'junit:report.xml', 'json:report.json'].flatMap((name) => ['--reporter', name]);
      const args = ['check', 'echo "token=$TOKEN" >&2; exit 1', 'duplicate-900', '--env', 'TOKEN', '--no-isolate'];
      const { text } = await run([...args, ...reporters], { TOKEN: token });
      const reports = [text, ...Object.values(read())];
      expect(reports.map((report) => [report.includes(token), report.includes('--env TOKEN --no-isolate')])).toEqual(
        Array(3).fill([false, true]),
      );
      expect(text).toContain('output: token=$TOKEN');
    }));

  test.each(['text', 'json', 'markdown'])(
    'masks a value in the SQL and the rows of a %s report',
    { tags: 'slow' },
    (format) => {
      const source = readFileSync(historyPath, 'utf8')
        .replace("'pg'", JSON.stringify(import.meta.resolve('pg')))
        .replace("if (mistake === 'swapped-statuses')", 'row[2] = process.env.TOKEN; if (false)');
      return withUserFiles({ 'project/leaky.mjs': source }, {}, async ({ run }) => {
        const args = [
          'run',
          'duplicate-900',
          '--program',
          `${node} leaky.mjs`,
          '--env',
          'TOKEN',
          '--sql',
          '--format',
          format,
        ];
        const { code, text } = await run(args, { TOKEN: token });
        expect([code, text.includes(token), text.includes('$TOKEN')]).toEqual([1, false, true]);
      });
    },
  );

  test('does not change a verdict if a value is a word of the contract or the scenario', { tags: 'slow' }, () =>
    withUserFiles({}, {}, async ({ run }) => {
      const env = { A: 'applied', B: 'tickets.status.v1', C: 'history_events', D: 'commit', E: 'event-ticket-900' };
      const flags = Object.keys(env).flatMap((name) => ['--env', name]);
      for (const args of [
        ['check', history],
        ['run', '--program', history],
      ])
        expect(await run([...args, 'commit-lost-in-network', ...flags], env)).toMatchObject({ code: 0 });
    }),
  );

  test.each([
    [`TOKEN=${token}`, 'Expected only a name'],
    ['MISSING', 'This variable is not set'],
  ])('refuses %s', (argument, message) =>
    withUserFiles({}, {}, async ({ run }) => {
      const { code, err } = await run(['check', 'true', '--env', argument]);
      expect([code, err.includes(message), err.includes(token)]).toEqual([2, true, false]);
    }),
  );
});
