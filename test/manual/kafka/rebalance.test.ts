// Records what a kafkajs consumer observes on a real broker in the two kinds of rebalance. `-u` rewrites the recordings.

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { type Admin, Kafka, logLevel } from 'kafkajs';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { prepareKafka } from '../../support/kafka/clients/real-kafka.mjs';

const timeout = 60_000;
let broker: string;
let kafka: Kafka;
let admin: Admin;

beforeAll(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-kafka-'));
  // One broker. With several, kafkajs sends heartbeats from its idle fetchers while the handler works.
  const startBroker = await prepareKafka(folder);
  const server = await startBroker();
  broker = server.brokers;
  // kafkajs assigns the only partition to the first member id, so the probe keeps it when "second" joins.
  kafka = new Kafka({ clientId: 'second', brokers: [broker], logLevel: logLevel.NOTHING });
  admin = kafka.admin();
  await admin.connect();
  await createTopic('payments');
  // The first lookup of a group creates the offsets topic, which would crash the probe if it took too long.
  await vi.waitFor(() => admin.describeGroups(['billing']), timeout);
  return async () => {
    await admin.disconnect();
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  };
});

async function createTopic(topic: string): Promise<void> {
  await admin.createTopics({ topics: [{ topic, numPartitions: 1 }], waitForLeaders: false });
  await vi.waitFor(() => admin.fetchTopicOffsets(topic), timeout);
}

async function produceTwoOrders(topic: string): Promise<void> {
  await createTopic(topic);
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages: ['e1', 'e2'].map((id) => ({ value: JSON.stringify({ event_id: id }) })) });
  await producer.disconnect();
}

/** Returns the probe's observations, which grow while it runs. */
function startProbe(env: Record<string, string>): readonly string[] {
  const probe = spawn(process.execPath, [join(import.meta.dirname, 'rebalance/probe.cjs')], {
    env: { KAFKA_BROKERS: broker, ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void probe.kill('SIGKILL'));
  const observations: string[] = [];
  createInterface(probe.stdout).on('line', (line) => observations.push(line.replace('observed: ', '')));
  return observations;
}

async function joinSecondMember(groupId: string, topic: string): Promise<void> {
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  await consumer.connect();
  await consumer.subscribe({ topic });
  await consumer.run({ autoCommit: false, eachBatch: async () => {} });
}

const cases = ['join', 'eviction'].flatMap((cause) =>
  ['swallows', 'propagates', 'resolves'].map((handler) => ({ cause, handler })),
);

test.for(cases)('$cause in the middle of a batch, with a handler that $handler', async ({ cause, handler }) => {
  const name = `${cause}-${handler}`;
  await produceTwoOrders(name);
  // The probe's session timeout is 10 s.
  const firstRecordMs = cause === 'join' ? '5000' : '14000';
  const observations = startProbe({ GROUP: name, TOPIC: name, HANDLER: handler, FIRST_RECORD_MS: firstRecordMs });
  await vi.waitFor(() => expect(observations).toContain('batch 0 1'), timeout);
  if (cause === 'join') await joinSecondMember(name, name);

  // Nothing more can be delivered once the probe has rejoined and the end of the log is committed.
  await vi.waitFor(() => {
    expect(observations.filter((line) => line.startsWith('GROUP_JOIN')).length).toBeGreaterThan(1);
    expect(observations).toContain('COMMIT_OFFSETS 2');
  }, timeout);
  const [offsets] = await admin.fetchOffsets({ groupId: name, topics: [name] });
  const recording = { observations, committedOffset: Number(offsets?.partitions[0]?.offset) };
  await expect(`${JSON.stringify(recording, null, 2)}\n`).toMatchFileSnapshot(`rebalance/${name}.json`);
});
