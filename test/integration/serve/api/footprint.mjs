// Uses the servers, and prints what they left in this process: `node footprint.mjs import|require [postgres]`.
import { once } from 'node:events';
import { Session } from 'node:inspector';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { setImmediate } from 'node:timers/promises';

const [loader, postgres] = process.argv.slice(2);
// Node opens stderr when any socket closes.
process.stderr.unref?.();
const listeners = () => process.eventNames().map((name) => `${String(name)} ${process.listenerCount(name)}`);
const before = listeners();
const { startKafka, startPostgres } =
  loader === 'import' ? await import('inbox-sim/servers') : createRequire(import.meta.url)('inbox-sim/servers');

const kafka = await startKafka();
const database = postgres && (await startPostgres());
const socket = connect(Number(kafka.brokers[0].split(':')[1]), '127.0.0.1').on('error', () => {});
await once(socket, 'connect');
const disconnected = new Promise((resolve) => socket.on('close', resolve));
await kafka.produce('orders', { value: 'a' });
const waiting = kafka.waitForRecords('orders', 2, { timeout: 600_000 }).catch(() => {});
const signals = process.eventNames().filter((name) => String(name).startsWith('SIG'));
await Promise.all([kafka[Symbol.asyncDispose](), database?.[Symbol.asyncDispose](), waiting, disconnected]);
// Node releases a closed handle at the end of the event loop iteration.
await setImmediate();
await setImmediate();
const handles = process.getActiveResourcesInfo();

const session = new Session();
const scripts = [];
session.connect();
session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params.url));
session.post('Debugger.enable');
session.disconnect();
const packages = ['pg', 'pglite'].filter((name) => scripts.some((url) => url.includes(`/${name}/`)));
const added = listeners().filter((listener) => !before.includes(listener));
console.log(JSON.stringify({ handles, signals, listeners: added, packages }));
