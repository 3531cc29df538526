// Drives `serve --format json`, and prints the events that it waited for. The argument is the URL of a PostgreSQL server.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import kafkajs from 'kafkajs';
import pg from 'pg';

const bin = fileURLToPath(new URL('bin/inbox-sim.js', import.meta.resolve('inbox-sim/package.json')));
const args = ['serve', '--format', 'json', '--topic', 'orders', '--postgres', process.argv[2], '--fault', 'leave: delay'];
const child = spawn(process.execPath, [bin, ...args], { stdio: ['pipe', 'pipe', 'inherit'], timeout: 120_000 });
process.on('exit', () => child.kill());
const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
const events = [];

async function waitFor(type) {
  while (true) {
    const { done, value } = await lines.next();
    if (done) throw new Error(`serve exited before a ${type} event`);
    const event = JSON.parse(value);
    if (event.type !== type) continue;
    events.push(event);
    return event;
  }
}

function send(command) {
  child.stdin.write(`${command}\n`);
  return waitFor('confirmation');
}

const { brokers, databaseUrl } = await waitFor('ready');
await send('nonsense');
await send('produce to orders: delay');
const kafka = new kafkajs.Kafka({ brokers, clientId: 'shop', logLevel: 0 });
const producer = kafka.producer({ transactionalId: 'shop-1', createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
await producer.connect();
const transaction = await producer.transaction();
const sending = transaction.send({ topic: 'orders', messages: [{ key: 'a', value: 'paid', headers: { id: 'e1' } }] });
await waitFor('fault');
await send('release');
await sending;
await waitFor('record');
await waitFor('released');
await transaction.commit();
await waitFor('transaction');
await producer.disconnect();

const client = new pg.Client(databaseUrl);
await client.connect();
await client.query('CREATE TABLE payments (id int)');
await send('commit to payments: error 40001');
const insert = () => client.query('INSERT INTO payments VALUES (1)');
await insert().catch(insert);
await waitFor('fault');
await waitFor('commit');
await client.end();

child.kill();
await waitFor('unfired');
console.log(JSON.stringify(events, null, 2).replaceAll(/(?<=127\.0\.0\.1:)\d+/g, 'PORT'));
