import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { ended } from '../../../support/cli.ts';

async function expectNothingLeft(args: readonly string[], packages: readonly string[]): Promise<void> {
  const script = fileURLToPath(new URL('footprint.mjs', import.meta.url));
  const out = `${JSON.stringify({ handles: [], signals: [], listeners: [], packages })}\n`;
  expect(await ended(spawn(process.execPath, [script, ...args]))).toMatchObject({ code: 0, out, err: '' });
}

test.each(['import', 'require'])(
  'after %s, a broker prints nothing, leaves nothing and loads no PostgreSQL',
  (loader) => expectNothingLeft([loader], []),
);

test('a temporary PostgreSQL prints nothing, leaves nothing and loads no PGlite', { tags: ['slow', 'posix'] }, () =>
  expectNothingLeft(['import', 'postgres'], ['pg']),
);
