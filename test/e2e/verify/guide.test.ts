// Follows docs/guide/08-verify.md as a reader does. To save time, each command runs only its first schedule.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../support/cli.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { codeBlocks, proseOf, readText, root } from '../../support/pages.ts';
import { timeout } from './own-server.ts';
import { runProgram } from './run-program.ts';

const pages = { en: readText('docs/guide/08-verify.md'), ru: readText('docs/ru/guide/08-verify.md') };

const schema = `CREATE TABLE stock (product text PRIMARY KEY, reserved int NOT NULL);
CREATE TABLE payments (id text PRIMARY KEY, amount int NOT NULL);
CREATE TABLE orders (id uuid PRIMARY KEY, customer text NOT NULL);
CREATE TABLE outbox (id uuid PRIMARY KEY, payload jsonb NOT NULL, sent_at timestamptz);
INSERT INTO stock VALUES ('tea', 0);`;

function commandsIn(page: string): string[] {
  return codeBlocks(page, '').flatMap((code) => code.match(/^inbox-sim .*/gm) ?? []);
}

/** Writes a project with the records and the service file from the guide. */
function writeProject(folder: string, page: string): void {
  const service = join(root, 'test/support/services/guide.mjs');
  const starter = (name: string) => `#!/bin/sh\nexec "${process.execPath}" "${service}" ${name}\n`;
  const files = {
    'events.jsonl': codeBlocks(page, 'json')[0] ?? '',
    'service.yaml': codeBlocks(page, 'yaml')[0] ?? '',
    'migrations/1.sql': schema,
    'seed.sql': "INSERT INTO stock VALUES ('coffee', 0);",
    stock: starter('stock'),
    'bin/api': starter('api'),
    'bin/relay': starter('relay'),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  }
}

/** Runs a command from the guide, and removes the added `--lang` and `--postgres` flags from its output. */
function follow(lang: keyof typeof pages, at: number, ...flags: string[]) {
  const [, ...args] = (commandsIn(pages[lang])[at] ?? '').replaceAll('"', '').split(' ');
  return inFolder(async (cwd) => {
    writeProject(cwd, pages[lang]);
    const more = ['--shard', '1/1000', '--yes', '--lang', lang, '--postgres', (await sharedServer()).url];
    const { code, out, err } = await runProgram([...args, ...more, ...flags], { cwd });
    return { code, out: out.replaceAll(/ --(?:postgres|lang) \S+/g, ''), err };
  });
}

test.each(Object.entries(pages))('the %s guide has only the two commands that are tested here', (_, page) => {
  expect(commandsIn(page)).toHaveLength(2);
});

const pagesWithFlags = ['docs', 'docs/ru'].flatMap((folder) => [
  `${folder}/guide/08-verify.md`,
  `${folder}/reference/verify/README.md`,
]);

test.each(pagesWithFlags)('every flag in %s is in the help', async (path) => {
  const known: readonly string[] = (await cli(['verify', '--help'])).out.match(/--[a-z-]+/g) ?? [];
  const flags = proseOf(readText(path)).match(/(?<=`)--[a-z-]+/g) ?? [];
  expect(flags.filter((flag) => !known.includes(flag))).toEqual([]);
});

test('the command that writes an example works', () =>
  inFolder(async (cwd) => {
    const [command = ''] = pages.en.match(/(?<=`inbox-sim )new [^`]+/) ?? [];
    expect(await cli(command.split(' '), { cwd })).toMatchObject({ code: 0, err: '' });
  }));

// The translation has the same service file, as structure.test.ts checks.
test('the first command prints the documented bug in both languages, and the service file passes', {
  tags: 'posix',
  timeout,
}, async () => {
  // The stress schedule depends on timing. If it hits the bug too, the report lists it beside the documented schedule.
  const showBug = (lang: keyof typeof pages) => follow(lang, 0, '--stress', '0');
  const [en, ru, withFile] = await Promise.all([showBug('en'), showBug('ru'), follow('en', 1)]);
  expect.soft(en.out).toContain(codeBlocks(pages.en, 'console')[0]);
  expect.soft(ru.out).toContain(codeBlocks(pages.ru, 'console')[0]);
  expect([en.code, ru.code, withFile.code], [en.err, withFile.out, withFile.err].join('\n')).toEqual([1, 1, 0]);
});
