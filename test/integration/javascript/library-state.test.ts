import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Handler } from '../../../src/index.ts';
import { inFolder } from '../../support/cli.ts';
import { held, search, violated } from '../../support/modules/scenarios.ts';
import { writeFiles } from '../../support/write-files.ts';

const yaml = `
id: mail
databases:
  app: { schema: "CREATE TABLE unused (id int)" }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  mailer: { topic: orders, reset: earliest }
processes:
  mailer: { program: handler, database: app, group: mailer }
invariants: [effect-once]
steps:
  - run: { process: mailer, until: idle }
`;

function install(code: string): Promise<() => string> {
  return inFolder(async (folder) => {
    writeFiles(folder, { 'node_modules/ids/index.js': `const crypto = require('node:crypto');\n${code}` });
    return createRequire(join(folder, 'main.js'))('ids');
  });
}

/** A new idempotency key for each attempt is a bug, which shows only if each start gets different ids. */
function searchWith(createId: () => string, isKey = false) {
  const mailer: Handler =
    ({ pool, effect }) =>
    async ({ commitOffset }) => {
      const id = createId();
      await pool.query('SELECT $1::text, $2::float', [id, Math.random()]);
      await effect('email', 'e1', { key: isKey ? id : 'e1' });
      await commitOffset();
    };
  return search(yaml, { mailer }, { faults: ['crash-after'] });
}

const pool = `
  const bytes = Buffer.alloc(4096);
  let used = bytes.length;
  module.exports = () => {
    if (used === bytes.length) {
      crypto.randomFillSync(bytes);
      used = 0;
    }
    return bytes.toString('hex', used, (used += 8));
  };`;

test.each([
  ['a pool of random bytes', pool],
  ['a pool that was filled before the search', `${pool} module.exports();`],
  ['a saved random function', 'const saved = { create: crypto.randomUUID }; module.exports = () => saved.create();'],
  [
    'a sequence within one millisecond',
    `const latest = {};
    let sequence = 0;
    module.exports = () => {
      sequence = Date.now() === latest.time ? sequence + 1 : Math.random();
      latest.time = Date.now();
      return latest.time + '-' + sequence;
    };`,
  ],
])('%s in a package changes no verdict', async (_, code) => {
  const createId = await install(code);
  expect([await searchWith(createId), await searchWith(createId, true)]).toEqual([held, violated(1, 'effect-once')]);
});

test.each(['calls++ === 1', 'calls++ % 3 === 0'])('a package may log with the time if %s', async (condition) => {
  const warn = await install(`let calls = 1; module.exports = () => { if (${condition}) console.warn(new Date()); };`);
  expect(await searchWith(warn)).toEqual(held);
});

test('state that cannot be reset is blamed on its package', async () => {
  const createId = await install('let next = Math.random(); module.exports = () => String(next++);');
  await expect(searchWith(createId)).rejects.toThrow('cannot reset: ids. This is not a bug in your code. Create');
});

test("a random value that the user's code keeps is blamed on its variable", async () => {
  let cached: string | undefined;
  await expect(searchWith(() => (cached ??= crypto.randomUUID()), true)).rejects.toThrow(
    'survives a simulated crash: cached (library-state.test.ts). Create it',
  );
});

test('two long statements are quoted where they differ', async () => {
  let count = 0;
  const message = await searchWith(() => `${'x'.repeat(200)}${Math.min(count++, 1)}${'y'.repeat(200)}`).catch(String);
  expect(String(message).split('\n').slice(1, 3)).toEqual([
    `  first: Math.random(); SELECT … ${'x'.repeat(12)}0${'y'.repeat(27)} …`,
    `  later: Math.random(); SELECT … ${'x'.repeat(12)}1${'y'.repeat(27)} …`,
  ]);
});
