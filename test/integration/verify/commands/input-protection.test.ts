// @module-tag posix

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';

const files = {
  'shop/service.yaml': `setup: [db]
files: {app.ini: {from: app.ini.in}}
env: {SETTINGS: settings.txt}
processes: {api: cd api && ./missing main.txt}
input: [{send: {topic: orders, file: events.jsonl}}]\n`,
  'shop/events.jsonl': '{}\n',
  'shop/db/1_a.up.sql': 'SELECT 1',
  'shop/db/1_a.down.sql': 'SELECT 2',
  'shop/app.ini.in': 'a',
  'shop/settings.txt': 'b',
  'shop/api/main.txt': 'c',
};

test.each(Object.entries(files))('no report replaces %s, not even with --force', (path, text) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, files);
    for (const flag of [`--reporter=json:${path}`, `--reporter=default:${path}`, `--out=${path}`]) {
      const { code, out, err } = await cli(['verify', 'shop/service.yaml', '--yes', '--force', flag], { cwd });
      expect({ code, out, err }).toEqual({ code: 2, out: '', err: expect.stringContaining(path) });
    }
    expect(readFileSync(join(cwd, path), 'utf8')).toBe(text);
  }),
);
