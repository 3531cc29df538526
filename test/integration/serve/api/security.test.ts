import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Kafka, type KafkaConfig, logLevel } from 'kafkajs';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { type KafkaServer, startKafka, startPostgres } from '../../../../src/servers.ts';
import { sharedServer } from '../../../support/embedded-server.ts';

async function listTopics({ brokers }: KafkaServer, config: Partial<KafkaConfig>): Promise<string[]> {
  const admin = new Kafka({ brokers, logLevel: logLevel.NOTHING, retry: { retries: 0 }, ...config }).admin();
  onTestFinished(() => admin.disconnect());
  await admin.connect();
  return admin.listTopics();
}

test.each(['scram-sha-256', 'scram-sha-512'] as const)('a client logs in with %s over TLS', async (mechanism) => {
  await using kafka = await startKafka({ topics: { orders: {} }, username: 'a,b=c', password: 'пароль' });
  const { username, password } = kafka;
  const ssl = { ca: readFileSync(await kafka.caFile()) };
  const sasl = { mechanism, username, password } as KafkaConfig['sasl'] & {};
  expect([username, await listTopics(kafka, { ssl, sasl })]).toEqual(['a,b=c', ['orders']]);
});

test('a wait that times out says what a client must change', async () => {
  await using kafka = await startKafka({ topics: { orders: {} } });
  const sasl = { mechanism: 'scram-sha-512', username: kafka.username, password: 'wrong' } as const;
  await expect(listTopics(kafka, { sasl })).rejects.toThrow('invalid credentials with SASL mechanism SCRAM-SHA-512');
  await expect(kafka.waitForRecords('orders', 1, { timeout: 1 })).rejects.toThrow(
    /the SCRAM password of inbox_sim is wrong\. Set sasl\.username .* to the broker's username and password/,
  );
});

test('both servers have one authority, and remove their files', { tags: 'posix' }, async () => {
  await using kafka = await startKafka();
  await using postgres = await startPostgres({ server: (await sharedServer()).url });
  const files = [await kafka.caFile(), await postgres.caFile()];
  const url = new URL(postgres.url);
  url.search = new URLSearchParams({ sslmode: 'verify-full', sslrootcert: files[0]! }).toString();
  const client = new pg.Client(url.href);
  await client.connect();
  expect(client.connection.stream).toMatchObject({ authorized: true });
  await client.end();
  await Promise.all([kafka.close(), postgres.close()]);
  expect(files.map((file) => existsSync(dirname(file)))).toEqual([false, false]);
  await expect(kafka.caFile()).rejects.toThrow('caFile');
});

test.each([
  [{ username: '' }, 'username must have 1 to 1000 characters, and no control characters'],
  [{ password: 'secret\n' }, 'password must have 1 to 1000 characters, and no control characters'],
])('%o is rejected', async (options, message) => {
  await expect(startKafka(options)).rejects.toEqual(new RangeError(message));
});
