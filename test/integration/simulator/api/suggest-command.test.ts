import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { launchCommand } from '../../../../src/common/api/launcher.ts';
import { wrap } from '../../../../src/common/text/layout.ts';
import { quoteForPosix } from '../../../../src/common/text/visible.ts';
import { suggestCommand } from '../../../../src/simulator/api/suggest-command.ts';
import { bin } from '../../../support/built.ts';
import { cli, inFolder, shell } from '../../../support/cli.ts';

test.each([
  ['postgres://ann:p@ss@db/shop?password=x&sslmode=require', {}, "'postgres://ann@db/shop?sslmode=require'"],
  ['postgres://ann@db:5432/shop', {}, 'postgres://ann@db:5432/shop'],
  ['postgres://ann:x@[::1]:5432/shop', {}, "'postgres://ann@[::1]:5432/shop'"],
  ['postgres:///shop?host=/tmp&user=ann&p%61ssword=x', {}, "'postgres:///shop?host=/tmp&user=ann'"],
  ['postgres://ann:x@db/shop', { DATABASE_URL: 'postgres://ann:x@db/shop' }, '"$DATABASE_URL"'],
  ['postgres://ann:x@db/shop', { npm_config_db: 'postgres://ann:x@db/shop' }, 'postgres://ann@db/shop'],
  ['local', { STAGE: 'local' }, 'local'],
])('a suggested command repeats --postgres %s without the password', { tags: 'posix' }, (postgres, env, word) => {
  expect(suggestCommand('test', { postgres }, env)).toBe(`inbox-sim test --postgres ${word}`);
});

test("a command suggested from a package script runs in the package folder without changing the shell's directory", {
  tags: 'posix',
}, () => {
  const env = { INIT_CWD: join(process.cwd(), 'test'), npm_config_user_agent: 'pnpm/10.1.0' };
  expect(suggestCommand('test', {}, env)).toBe('(cd .. && pnpm exec inbox-sim test)');
});

test(
  'a suggested command uses the bare program name only if PATH resolves to this installation',
  { tags: 'posix' },
  () =>
    inFolder(async (folder) => {
      for (const name of ['link', 'other', 'wrapper']) mkdirSync(join(folder, name));
      const link = join(folder, 'link/inbox-sim');
      symlinkSync(bin, link);
      writeFileSync(join(folder, 'inbox-sim.js'), '');
      symlinkSync('../inbox-sim.js', join(folder, 'other/inbox-sim'));
      writeFileSync(join(folder, 'wrapper/inbox-sim'), '#!/bin/sh');
      const started = (script: string, ...path: string[]) =>
        launchCommand({ PATH: path.map((name) => join(folder, name)).join(':') }, script);
      expect([started(link, 'link'), started(bin, 'wrapper'), started(bin), started(bin, 'other', 'link')]).toEqual([
        'inbox-sim',
        'inbox-sim',
        'node bin/inbox-sim.js',
        'node bin/inbox-sim.js',
      ]);
      expect(started(link)).toMatch(/\/link\/inbox-sim$/);
      expect(launchCommand({ npm_config_user_agent: 'pnpm/10' }, '/cache/pnpm/dlx/1/bin.js')).toBe(
        'pnpm dlx inbox-sim',
      );
    }),
);

test('a suggested command works when inbox-sim is not on PATH', { tags: ['slow', 'posix'] }, () =>
  inFolder(async (folder) => {
    symlinkSync(process.execPath, join(folder, 'node'));
    const inShell = (command: string) => shell(`PATH=$PWD && ${command}`, folder);
    const { out } = await inShell(`node ${quoteForPosix(bin)} explain no-lost-event`);
    const command = /Watch it: (.*)/.exec(out)?.[1] ?? '';
    expect(await inShell(command)).toMatchObject({ code: 0, out: expect.stringMatching(/inbox-sim\.js'? run/) });
  }),
);

test.each([
  ['--help', 'npx inbox-sim list'],
  ['run nothing-like-it', '"npx inbox-sim list"'],
  ['run bad.yaml', 'examples: npx inbox-sim explain unknown-key'],
  ['validate bad.yaml', 'examples: npx inbox-sim explain unknown-key'],
  ['validate bad.yaml', '2 | stpes: inbox-sim run it'],
  ['compare sql.yaml a b', ': npx inbox-sim run sql.yaml\n'],
  [
    'explore duplicate-900 --quick --variant no-inbox --max-faults 0 --statement-timeout 9s',
    ' --statement-timeout 9s\n',
  ],
])('under npx, "%s" prints %j', (line, text) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'bad.yaml'), 'id: bad\nstpes: inbox-sim run it\n');
    writeFileSync(join(cwd, 'sql.yaml'), 'id: other\nsteps: [say: hello]\n');
    const { out, err } = await cli(line.split(' '), { cwd, env: { npm_config_user_agent: 'npm/10.9.0' } });
    expect(out + err).toContain(text);
  }),
);

test('a line does not break between a flag and its value', () => {
  expect(wrap('Run it on a real server: --postgres local.', 36)).toEqual([
    'Run it on a real server:',
    '--postgres local.',
  ]);
});
