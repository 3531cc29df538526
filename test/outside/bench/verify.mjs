// `inbox-sim verify` on the Go example, beside the same service alone on a real PostgreSQL and a real Kafka.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import pg from 'pg';
import { parse } from 'yaml';
import { startOnThisMachine } from '../../../dist/cli/local-postgres/this-machine.js';
import { freePorts, prepareKafka } from '../clients/kafka/real-kafka.mjs';
import { temporaryFolder } from './checkouts.mjs';
import { measureCommand, median, pathOf, timed } from './process.mjs';

const folder = temporaryFolder();
cpSync(pathOf('../../../examples/service-go'), folder, { recursive: true });
execFileSync('go', ['build', '-o', 'bin/shop'], { cwd: folder });
const file = join(folder, 'service.yaml');
const { topics, input } = parse(readFileSync(file, 'utf8'));

const verify = (...flags) => measureCommand(['verify', file, '--yes', ...flags]);

async function until(isTrue) {
  const signal = AbortSignal.timeout(30_000);
  while (!(await isTrue().catch(() => false))) await sleep(5, null, { signal });
}

/** The milliseconds until the service is up, and those in which it handles the input, one item after another. */
async function playAlone(url, brokers) {
  const kafka = new Kafka({ brokers: [brokers], logLevel: logLevel.NOTHING });
  const [admin, producer] = [kafka.admin(), kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })];
  const db = new pg.Client(url);
  await Promise.all([admin.connect(), producer.connect(), db.connect()]);
  await db.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public');
  await db.query(readFileSync(join(folder, 'migrations/001_shop.sql'), 'utf8'));
  const named = Object.entries(topics).map(([topic, { partitions }]) => ({ topic, numPartitions: partitions }));
  await until(() => admin.createTopics({ topics: named }).then(() => true));
  const [port] = await freePorts(1);
  const env = { DATABASE_URL: url, KAFKA_BROKERS: brokers, PORT: String(port) };
  const child = spawn(join(folder, 'bin/shop'), { env, stdio: 'ignore' });
  const closed = once(child, 'close');
  process.on('exit', () => child.kill());
  const start = await timed(() =>
    until(async () => (await admin.describeGroups(['shop'])).groups[0].state === 'Stable'),
  );
  const work = await timed(async () => {
    for (const { http, send } of input) {
      if (http) {
        await fetch(`http://127.0.0.1:${port}${http.post}`, { method: 'POST', body: JSON.stringify(http.json) });
        await until(async () => (await db.query('SELECT FROM outbox WHERE sent_at IS NULL')).rowCount === 0);
        continue;
      }
      const messages = [{ key: send.key, value: JSON.stringify(send.value) }];
      const [{ partition, baseOffset }] = await producer.send({ topic: send.topic, messages });
      const isCommitted = (each) => each.partition === partition && Number(each.offset) > Number(baseOffset);
      await until(async () => (await admin.fetchOffsets({ groupId: 'shop' }))[0].partitions.some(isCommitted));
    }
  });
  child.kill();
  await closed;
  await admin.deleteTopics({ topics: Object.keys(topics) });
  await Promise.all([admin.disconnect(), producer.disconnect(), db.end()]);
  return { start, work };
}

async function timesAlone() {
  const postgres = await startOnThisMachine(20);
  const broker = await (await prepareKafka(folder))();
  const plays = [];
  for (let round = 0; round < 4; round++)
    plays.push(await playAlone(`${postgres.url}?sslmode=disable`, broker.brokers));
  await Promise.all([broker.stop(), postgres.stop()]);
  // The first round warms the broker.
  const of = (key) => median(plays.slice(1).map((play) => play[key]));
  return { start: of('start'), work: of('work') };
}

export async function verifySchedule({ repeat }) {
  const { start, work } = await timesAlone();
  return repeat(async () => {
    const { printed } = await verify('--workers', '1', '--shard', '1/5', '--reporter', 'json');
    const singles = JSON.parse(printed).cases.filter(({ name }) => /^\d+[a-d]:/.test(name));
    const mean = (of) => singles.reduce((sum, each) => sum + of(each), 0) / singles.length;
    const floorOf = ({ name }) => work + start * (/^\d+a/.test(name) ? 2 : 1);
    return { 'verify-schedule': [mean(({ durationMs }) => durationMs), mean(floorOf)] };
  });
}

export function verifyWhole({ repeat }) {
  return repeat(async () => ({ verify: [(await verify()).milliseconds] }));
}
