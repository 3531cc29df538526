import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test, vi } from 'vitest';
import { bin } from '../../../support/built.ts';
import { cli } from '../../../support/cli.ts';
import { Running } from '../../../support/kafka/clients/running.ts';
import { rawClient } from '../../../support/kafka/scripted-cluster.ts';

const start = (...flags: string[]) => new Running('serve', [process.execPath, bin, 'serve', '--lang', 'en', ...flags]);

test.each(['SIGINT', 'SIGKILL'] as const)(
  '--tls prints a file to trust, which %s removes',
  { tags: 'posix' },
  async (signal) => {
    const serve = start('--tls', '--format', 'json');
    const { brokers, tlsCa } = JSON.parse(await serve.line(/"ready"/));
    const address = { host: '127.0.0.1', port: Number(brokers[0].split(':')[1]) };
    const client = await rawClient(address, 'app', { ca: readFileSync(tlsCa) });
    expect(await client.ask('ListGroups', {})).toMatchObject({ errorCode: 0 });
    await serve.kill(signal);
    await vi.waitFor(() => expect(existsSync(dirname(tlsCa))).toBe(false), 20_000);
  },
);

test("the user's own password is not printed", async () => {
  const serve = start('--kafka-username', 'billing', '--kafka-password', 'hunter2');
  await serve.line(/^A simulated/);
  expect(serve.lines.slice(1, -1)).toEqual(['KAFKA_USERNAME=billing']);
  expect(await cli(['serve', '--kafka-password', 'hunter2\r'])).toMatchObject({
    code: 2,
    err: 'inbox-sim: --kafka-password needs 1 to 1000 characters, without control characters\n',
  });
});
