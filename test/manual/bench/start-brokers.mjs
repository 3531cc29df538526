// Starts and closes brokers, and prints one pair for servers.mjs.
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { startKafka } from '../../../dist/node/servers.js';
import { firstAnswer } from '../../support/kafka/clients/real-kafka.mjs';
import { median } from './process.mjs';

const startBroker = () => startKafka({ topics: { orders: { partitions: 3 } } });

async function startEcho() {
  const server = createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { brokers: [`127.0.0.1:${server.address().port}`], close: () => server.close() };
}

/** Returns the median time to the first reply. */
async function timeStarts(start, count) {
  const times = [];
  while (times.length < count) {
    const begun = performance.now();
    const server = await start();
    await firstAnswer({ exitCode: null }, server.brokers[0]);
    times.push(performance.now() - begun);
    await server.produce?.('orders', { value: new Uint8Array(100_000) });
    await server.close();
  }
  return median(times);
}

async function measureMebibytes() {
  // Buffers are freed in the background after a collection.
  for (let round = 0; round < 3; round++) {
    globalThis.gc();
    await sleep(20);
  }
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 2 ** 20;
}

// The floor runs first, so that the broker's time does not include loading the client's code.
const floor = await timeStarts(startEcho, 20);
const first = await timeStarts(startBroker, 1);
await timeStarts(startBroker, 19);
const before = await measureMebibytes();
const later = await timeStarts(startBroker, 200);
const memory = [await measureMebibytes(), before];
console.log(
  JSON.stringify({ 'broker-first': [first, floor], 'broker-start': [later, floor], 'broker-memory': memory }),
);
