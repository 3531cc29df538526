import { spawn } from 'node:child_process';
import { parse } from 'node:path';
import { expect, test } from 'vitest';
import { ended } from '../support/cli.ts';
import { sharedServer } from '../support/embedded-server.ts';
import { pathOf, stored } from './stored.ts';
import { parseWithoutWording } from './without-wording.ts';

test.each(['servers.cjs', 'serve.mjs'])('%s prints the same values', { tags: 'posix' }, async (file) => {
  const args = [pathOf(`v0.5.0/programs/${file}`), (await sharedServer()).url];
  const { code, out, err } = await ended(spawn(process.execPath, args, { timeout: 150_000 }));
  expect(code, err).toBe(0);
  const expected = stored(`v0.5.0/programs/${parse(file).name}.json`);
  expect(parseWithoutWording(out, ['message'])).toMatchObject(parseWithoutWording(expected, ['message']));
});
