// `inbox-sim serve` beside a real Kafka broker, with the same Java client.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadProgram, MissingTool } from '../../support/kafka/clients/builds.mjs';
import { firstAnswer, prepareKafka } from '../../support/kafka/clients/real-kafka.mjs';
import { temporaryFolder } from './checkouts.mjs';
import { bin, pathOf } from './process.mjs';

const folder = temporaryFolder();

/** Its lines go to a file. */
async function startServe(...args) {
  const path = join(folder, 'serve.txt');
  const file = openSync(path, 'w');
  const begun = performance.now();
  const child = spawn(process.execPath, [bin, 'serve', ...args], { stdio: ['ignore', file, 'inherit'] });
  closeSync(file);
  const closed = once(child, 'close');
  process.on('exit', () => child.kill());
  const announced = () => /^KAFKA_BROKERS=(.+)\n/.exec(readFileSync(path, 'utf8'))?.[1];
  while (!announced()) {
    if (child.exitCode !== null) throw new Error(`serve exited with ${child.exitCode}`);
    await sleep(2);
  }
  const brokers = announced();
  await firstAnswer(child, brokers);
  return { brokers, pid: child.pid, milliseconds: performance.now() - begun, stop: () => child.kill() && closed };
}

/** Returns a function that passes records through a new topic of a broker, and gives the milliseconds. */
function startClient() {
  const [java, ...args] = loadProgram();
  const child = spawn(java, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  process.on('exit', () => child.kill());
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  let topics = 0;
  return async ({ brokers }, records) => {
    child.stdin.write(`${brokers} orders-${++topics} ${records}\n`);
    const { done, value } = await answers.next();
    if (done) throw new Error('the Java client has failed');
    return Number(value);
  };
}

/** Only Linux tells the peak of another process. Elsewhere this is its present size. */
function mebibytesOf({ pid }) {
  const status = `/proc/${pid}/status`;
  if (existsSync(status)) return /VmHWM:\s*(\d+)/.exec(readFileSync(status, 'utf8'))[1] / 1024;
  return execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' }) / 1024;
}

async function prepare() {
  try {
    return { startKafka: await prepareKafka(folder), pass: startClient() };
  } catch (error) {
    if (!(error instanceof MissingTool)) throw error;
    console.error(`The figures of serve need Java 25 and Maven 3.10: ${error.message}.`);
    process.exit(1);
  }
}

export async function serveStart({ repeat }) {
  const { startKafka, pass } = await prepare();
  return repeat(async () => {
    const pair = { 'serve-start': [], 'serve-memory': [] };
    for (const start of [startServe, startKafka]) {
      const broker = await start();
      await pass(broker, 10_000);
      pair['serve-start'].push(broker.milliseconds);
      pair['serve-memory'].push(mebibytesOf(broker));
      await broker.stop();
    }
    return pair;
  });
}

export async function serveRecords({ isShort, repeat }) {
  const { startKafka, pass } = await prepare();
  const brokers = [await startServe(pathOf('../../support/kafka/clients/no-delay.yaml')), await startKafka()];
  const takePair = async () => {
    const times = [];
    for (const broker of brokers) times.push(await pass(broker, isShort ? 1000 : 100_000));
    return { 'serve-records': times };
  };
  // The first pair lets all three processes compile their code.
  await takePair();
  const pairs = await repeat(takePair);
  for (const broker of brokers) await broker.stop();
  return pairs;
}
