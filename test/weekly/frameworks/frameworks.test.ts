// Runs the frameworks that the manual names as entries. `BUG=1` turns on the bug of each service.

import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { program } from '../../support/cli.ts';
import { installFlags, userEnv } from '../../support/npm.ts';
import { User } from '../../support/user.ts';

/** Outside the checkout, so that a service cannot find the packages of inbox-sim. */
const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-frameworks-'));

const consumer = (file: string) => ['payments.yaml', '--entry', `billing=${file}`];
const relay = (file: string) => ['outbox.yaml', '--entry', `relay=${file}`];

const services = [
  { name: 'Sequelize with sync()', args: consumer('sequelize.ts'), violates: 'once-per-fact' },
  { name: 'TypeORM with synchronize', args: consumer('typeorm.ts'), violates: 'order-paid' },
  { name: 'Knex', args: consumer('knex.ts'), violates: 'once-per-fact' },
  { name: 'Prisma 7 with adapter-pg', args: consumer('prisma/main.ts'), violates: 'order-paid' },
  { name: 'NestJS', args: consumer('dist/nestjs/main.js'), violates: 'order-paid' },
  { name: 'a kafkajs 1.15 consumer', args: consumer('kafkajs-1.15/consumer.js'), violates: 'once-per-fact' },
  { name: 'a kafkajs 1.15 producer', args: relay('kafkajs-1.15/relay.js'), violates: 'no-lost-event' },
];

beforeAll(async () => {
  cpSync(new URL('services', import.meta.url), folder, { recursive: true });
  const user = new User(folder);
  // Prisma would download its schema engine, in an install script or later. Generating a client does not need it.
  await user.run(`npm install --ignore-scripts ${installFlags}`);
  writeFileSync(user.path('no-engine'), '');
  await user.run(`PRISMA_SCHEMA_ENGINE_BINARY="${user.path('no-engine')}" CHECKPOINT_DISABLE=1 prisma generate`);
  await user.run('tsc -p nestjs');
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function explore(args: readonly string[], variables: NodeJS.ProcessEnv = {}) {
  const command = ['explore', ...args, '--quick', '--faults', 'crash-before', '--format', 'json'];
  const { code, out, err } = await program(command, { cwd: folder, env: { ...userEnv, ...variables } });
  expect(code, out + err).toBeLessThan(2);
  const { complete, ends } = JSON.parse(out);
  const violated = [...new Set(ends.flatMap((end: { violated: string[] }) => end.violated))];
  return code === 0 ? { code, complete, violated } : { code, violated };
}

describe.for(services)('$name', ({ args, violates }) => {
  test('the correct version passes', async () => {
    expect(await explore(args)).toEqual({ code: 0, complete: true, violated: [] });
  });

  test(`the buggy version violates ${violates}`, async () => {
    expect(await explore(args, { BUG: '1' })).toEqual({ code: 1, violated: [violates] });
  });
});
