import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { bin } from '../../../support/built.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { startPendingFetch } from '../../../support/kafka/scripted-cluster.ts';
import { clientOf } from '../../../support/kafka/served.ts';

async function serveJson(...args: string[]) {
  const child = spawn(process.execPath, [bin, 'serve', '--format', 'json', '--topic', 'orders', ...args], { env: {} });
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const ready = JSON.parse((await lines.next()).value!);
  const events: Record<string, unknown>[] = [];
  /** Without a type, reads to the end. Omits the messages, whose wording may change. */
  async function readUntil(type?: string): Promise<void> {
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      const { message: _, ...event } = JSON.parse(line.value);
      if (event.type !== 'log') events.push(event);
      if (event.type === type) return;
    }
  }
  function send(command: string): Promise<void> {
    child.stdin.write(`${command}\n`);
    return readUntil('confirmation');
  }
  return { child, ready, events, readUntil, send };
}

test('prints the addresses, the events, and one confirmation for each command', { tags: 'posix' }, async () => {
  const args = ['--postgres', (await sharedServer()).url, '--fault', 'commit: error 40001', '--fault', 'leave: delay'];
  const { child, ready, events, readUntil, send } = await serveJson(...args);
  const client = clientOf({ host: '127.0.0.1', port: Number(ready.brokers[0].split(':')[1]) });
  for (const command of ['nonsense', 'stop 2', 'expire nobody', 'produce topic orders : delay']) await send(command);
  const held = client.produce('orders', 'a\n##[error]');
  await readUntil('fault');
  await send('release');
  await held;
  await client.commit('billing', 'orders', 1);
  const database = new pg.Client(ready.databaseUrl);
  await database.connect();
  await database.query('CREATE TABLE t (id int)');
  await expect(database.query('INSERT INTO t VALUES (1)')).rejects.toMatchObject({ code: '40001' });
  await database.query('INSERT INTO t VALUES (1)');
  await database.query('CREATE DATABASE w1');
  await database.end();
  child.kill();
  await readUntil();
  const text = [ready, ...events].map((event) => `${JSON.stringify(event)}\n`).join('');
  await expect(text.replaceAll(/(?<=127\.0\.0\.1:)\d+/g, 'PORT')).toMatchFileSnapshot('json-events.txt');
});

test('the pending fetch of a closed consumer does not use up a fault', { tags: 'posix' }, async () => {
  const rule = 'fetch from orders: lost-reply';
  const { child, ready, events, readUntil } = await serveJson('--fault', rule);
  const address = { host: '127.0.0.1', port: Number(ready.brokers[0].split(':')[1]) };
  (await startPendingFetch(address, 'orders')).socket.destroy();
  await clientOf(address).produce('orders', 'a');
  await clientOf(address).produce('orders', 'b');
  child.kill();
  await readUntil();
  expect(events.map(({ type }) => type)).toEqual(['record', 'record', 'unfired']);
});

test('prints every record in full, however many arrive', async () => {
  const { ready, events, readUntil } = await serveJson();
  const kafka = new Kafka({ brokers: ready.brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ transactionalId: 't', createPartitioner: Partitioners.DefaultPartitioner });
  const messages = Array.from({ length: 2000 }, (_, index) => ({ value: String(index).padEnd(200) }));
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'orders', messages });
  await transaction.commit();
  await producer.disconnect();
  await readUntil('transaction');
  expect(events).toMatchObject([...messages, { type: 'transaction', transactionalId: 't', outcome: 'commit' }]);
});
