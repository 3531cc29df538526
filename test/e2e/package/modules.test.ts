// @module-tag slow

// Runs real libraries as modules, in projects whose version of pg differs from ours.

import { cpSync } from 'node:fs';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { installFlags } from '../../support/npm.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { User } from '../../support/user.ts';

const commonPackages = 'pg@8.16.3 drizzle-orm@0.44.2 vitest@5';
const libraries = 'kysely@0.28 knex@3 pg-boss@10 pino@9 winston@3 nanoid@5 uuid@9 kafkajs@2 esbuild@0.28';

const installCommands = {
  npm: `npm install ${installFlags} ${commonPackages} ${libraries}`,
  pnpm: `npx --yes --prefer-offline pnpm@10 add --prefer-offline ${commonPackages}`,
};
const projectOf = (manager: string) => new User(`${inject('emptyProject')} with ${manager}`);

beforeAll(async () => {
  const installs = Object.entries(installCommands).map(([manager, command]) => {
    const user = projectOf(manager);
    cpSync(new URL('modules', import.meta.url), user.cwd, { recursive: true });
    user.write('package.json', '{ "type": "module" }');
    return user.run(`${command} "${inject('tarball').path}"`);
  });
  await Promise.all(installs);
}, 10 * 60_000);

/** The output must be one JSON document, whatever the module logs. */
async function explore(user: User, args: string, env = '') {
  const { code, out, err } = await user.attempt(`${env} inbox-sim explore ${args} --format json`);
  expect(out, err).not.toBe('');
  const { complete, ends } = JSON.parse(out);
  const violated = ends.flatMap((end: { violated: string[] }) => end.violated);
  return code === 0 ? { code, complete, violated } : { code, violated };
}

const typeScriptService = `import { type EachMessagePayload, Kafka } from 'kafkajs';
  import { Pool } from 'pg';
  const pool = new Pool({ connectionString: process.env.DATABASE_URL });
  const consumer = new Kafka({ brokers: [process.env.KAFKA_BROKERS!] }).consumer({ groupId: 'billing' });
  const once = \`WITH fresh AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id)
    INSERT INTO payments SELECT event_id FROM fresh\`;
  async function eachMessage({ message }: EachMessagePayload): Promise<void> {
    const { event_id } = JSON.parse(String(message.value));
    await pool.query(process.env.BUG ? 'INSERT INTO payments VALUES ($1)' : once, [event_id]);
  }
  consumer.subscribe({ topic: 'orders' }).then(() => consumer.run({ eachMessage }));`;

const passed = { code: 0, complete: true, violated: [] };
const paidTwice = { code: 1, violated: ['once-per-fact'] };

describe.each(Object.keys(installCommands))("with %s, the pool comes from the project's pg", (manager) => {
  const user = projectOf(manager);

  test('on the command line', async () => {
    expect(await explore(user, 'payments.yaml --module own-pg.mjs')).toEqual(passed);
    expect(await explore(user, 'payments.yaml --module drizzle.mjs', 'BUG=1')).toEqual(paidTwice);
  });

  test('in vitest', async () => {
    user.write('own-pg.test.js', user.read('own-pg-cases.mjs'));
    const report = await user.runVitest('own-pg');
    expect(report).toMatchObject({ success: true, numPassedTests: 3 });
  });
});

test('an esbuild that is too old gets its version and the command that upgrades it', async () => {
  const user = new User(inject('emptyProject')).inFolder('old esbuild');
  cpSync(new URL('modules/payments.yaml', import.meta.url), user.path('payments.yaml'));
  user.write('package.json', '{}');
  user.write('main.ts', '');
  await user.run(`npm install ${installFlags} esbuild@0.17.19`);
  expect(await user.attempt('inbox-sim run payments.yaml --entry billing=main.ts')).toMatchObject({
    code: 2,
    err: `inbox-sim: main.ts: needs esbuild 0.18 or later, but 0.17.19 is installed. Upgrade it:
  npm install --save-dev esbuild@latest
`,
  });

  user.write('main.ts', "import './package.json' with { type: 'json' };");
  await user.run(`npm install ${installFlags} esbuild@0.18.0`);
  expect(await user.attempt('inbox-sim run payments.yaml --entry billing=main.ts')).toMatchObject({
    code: 2,
    err: `inbox-sim: main.ts:1: syntax error:
  Expected ";" but found "with"
If the code is valid, esbuild 0.18.0 is too old for it. Upgrade it:
  npm install --save-dev esbuild@latest
`,
  });
});

describe('in an npm project', () => {
  const user = projectOf('npm');

  test('Kysely, Knex, loggers and id generators work in vitest', async () => {
    user.write('libraries.test.js', user.read('library-cases.mjs'));
    const report = await user.runVitest('libraries');
    expect(report).toMatchObject({ success: true, numPassedTests: 5 });
  });

  test('loggers and id generators work on the command line', async () => {
    expect(await explore(user, 'payments.yaml --module utilities.mjs')).toEqual(passed);
    const { code, out, err } = await user.attempt('inbox-sim run payments.yaml --module utilities.mjs --format json');
    const result = { code, trace: typeof JSON.parse(out), logLines: err.match(/"trace /g)?.length };
    expect(result).toEqual({ code: 0, trace: 'object', logLines: 2 });
  });

  test('a TypeScript entry runs with the esbuild and the kafkajs of the project', async () => {
    const service = user.inFolder('service');
    service.write('package.json', '{}');
    service.write('tsconfig.json', '{ "compilerOptions": { "module": "nodenext" } }');
    service.write('main.ts', typeScriptService);
    const args = '../payments.yaml --entry billing=main.ts --faults crash-before';
    expect([await explore(service, args), await explore(service, args, 'BUG=1')]).toEqual([passed, paidTwice]);
  });

  test("the manual's pg-boss worker needs its idempotency key", async () => {
    const examples = codeBlocks(readText('docs/reference/testing/modules.md'), 'js');
    const worker = examples.find((example) => example.includes('new PgBoss')) ?? '';
    user.write('queue.sql', await user.run('node queue-schema.mjs'));
    user.write('worker.mjs', worker);
    user.write('no-key.mjs', worker.replace(', { key: job.id }', ''));
    await user.run('inbox-sim run emails.yaml --module worker.mjs');
    const { code, out } = await user.attempt('inbox-sim run emails.yaml --module no-key.mjs');
    expect({ code, out }).toEqual({ code: 1, out: expect.stringMatching(/effect-once is violated/) });
  });

  test('a function that wraps another package gets the pg of that package, unless it has its own too', async () => {
    cpSync(user.path('node_modules/pg'), user.path('billing/node_modules/pg'), { recursive: true });
    user.write('billing/index.mjs', user.read('own-pg.mjs'));
    const wrapper = `import * as inner from './billing/index.mjs';
      export const billing = (context) => inner.billing(context);`;
    user.write('wrapper.mjs', wrapper);
    await user.run('inbox-sim run payments.yaml --module wrapper.mjs');
    user.write('wrapper.mjs', `import 'pg'; ${wrapper}`);
    const { code, err } = await user.attempt('inbox-sim run payments.yaml --module wrapper.mjs');
    expect({ code, err }).toEqual({ code: 3, err: expect.stringContaining('has several copies of the package pg') });
  });
});
