// Probes of timers, dates, random functions and `process`. They observe only orders that Node guarantees, so the load of
// the machine does not matter.

import crypto from 'node:crypto';
import * as timers from 'node:timers/promises';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { type ProbeGenerator, pick } from './harness.ts';

/** Picks one of the probes, and passes it a number from 1 to 4. */
function oneOf(probes: Readonly<Record<string, (size: number) => unknown>>): ProbeGenerator {
  return (random) => {
    const [name, run] = pick(random, Object.entries(probes));
    const size = 1 + random(4);
    return { name: `${name} ${size}`, run: () => run(size) };
  };
}

const cancellations = {
  keep: () => {},
  clearTimeout: (timer: NodeJS.Timeout) => clearTimeout(timer),
  clearInterval: (timer: NodeJS.Timeout) => clearInterval(timer),
  number: (timer: NodeJS.Timeout) => clearTimeout(Number(timer)),
  string: (timer: NodeJS.Timeout) => clearTimeout(String(Number(timer))),
  dispose: (timer: NodeJS.Timeout) => timer[Symbol.dispose](),
  refresh: (timer: NodeJS.Timeout) => timer.refresh(),
  unref: (timer: NodeJS.Timeout) => timer.unref(),
};

/** Timers with the same delay fire in the order in which they were scheduled. */
const generateTimers: ProbeGenerator = (random) => {
  const delay = pick(random, [0, 1, 2, 3.5]);
  const changes = Array.from({ length: 6 }, () => pick(random, Object.entries(cancellations)));
  async function run() {
    const events: unknown[] = [];
    function record(this: NodeJS.Timeout, index: number) {
      events.push([index, this === handles[index], this.hasRef()]);
    }
    const handles = changes.map((_, index) => setTimeout(record, delay, index));
    for (const [index, handle] of handles.entries()) changes[index]?.[1](handle);
    await timers.setTimeout(delay);
    return events;
  }
  return { name: `timers of ${delay} ms: ${changes.map(([name]) => name)}`, run };
};

const queues: Readonly<Record<string, (callback: () => void) => unknown>> = {
  immediate: (callback) => setImmediate(callback),
  cleared: (callback) => clearImmediate(setImmediate(callback)),
  tick: (callback) => process.nextTick(callback),
  microtask: (callback) => queueMicrotask(callback),
  promise: (callback) => Promise.resolve().then(callback),
  yield: (callback) => timers.scheduler.yield().then(callback),
};

const generateQueues: ProbeGenerator = (random) => {
  const depth = 3;
  const drawChain = () => Array.from({ length: depth }, () => pick(random, Object.keys(queues)));
  const chains = Array.from({ length: 4 }, drawChain);
  async function run() {
    const events: number[] = [];
    const follow = (index: number, [name = '', ...rest]: string[]) => {
      events.push(index);
      queues[name]?.(() => follow(index, rest));
    };
    await timers.setImmediate();
    for (const [index, chain] of chains.entries()) follow(index, chain);
    for (let round = 0; round <= depth; round++) await timers.setImmediate();
    return events.join('');
  }
  return { name: `queues ${chains.join(' ')}`, run };
};

const waits = {
  timeout: (signal: AbortSignal) => timers.setTimeout(2, 'done', { signal }),
  immediate: (signal: AbortSignal) => timers.setImmediate('done', { signal }),
  scheduler: (signal: AbortSignal) => timers.scheduler.wait(2, { signal }),
  'promisified timeout': (signal: AbortSignal) => promisify(setTimeout)(2, 'done', { signal }),
  'promisified immediate': (signal: AbortSignal) => promisify(setImmediate)('done', { signal }),
  async interval(signal: AbortSignal) {
    for await (const value of timers.setInterval(2, 'done', { signal })) return value;
    return null;
  },
};

const generateAbort: ProbeGenerator = (random) => {
  const [name, wait] = pick(random, Object.entries(waits));
  const when = pick(random, ['before', 'during', 'never']);
  function run() {
    const controller = new AbortController();
    if (when === 'before') controller.abort('reason');
    const result = wait(controller.signal);
    if (when === 'during') controller.abort('reason');
    return result.catch((error) => [error.name, error.code, error.cause]);
  }
  return { name: `${name}, aborted ${when}`, run };
};

const generateDate = oneOf({
  constructs: (size) => [new Date().constructor === Date, new (class extends Date {})(size) instanceof Date],
  parts: (size) => [new Date(2026, size, 31), Date.UTC(2026, size), Date.parse(`2026-0${size}-01`), typeof Date()],
  timeOrigin: () => Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 600_000,
  intl() {
    const formatter = new Intl.DateTimeFormat('en');
    const before = formatter.format(new Date());
    const parts = formatter.formatToParts().map(({ value }) => value);
    return [formatter.format(), parts.join('')].map((day) => day === before || day === formatter.format(new Date()));
  },
  async 'interval during slow work'(size) {
    const interval = timers.setInterval(size)[Symbol.asyncIterator]();
    await interval.next();
    await timers.setTimeout(size);
    await timers.setTimeout(size);
    const first = await Promise.race([interval.next().then(() => 'interval'), timers.setImmediate('immediate')]);
    await interval.return?.();
    return first;
  },
});

const generateComputation = oneOf({
  pbkdf2: (size) => crypto.pbkdf2Sync('a', 'b', size, 4, 'sha256'),
  scrypt: (size) => crypto.scryptSync('a', 'b', size, { cost: 2 }),
  hkdf: (size) => crypto.hkdfSync('sha256', 'a', 'b', 'c', size),
  gzip: (size) => zlib.gunzipSync(zlib.gzipSync('a'.repeat(size))),
  clone: (size) => structuredClone({ at: new Date(size) }),
  'fill an ArrayBuffer': () => new Uint8Array(crypto.randomFillSync(new ArrayBuffer(16) as never)).some(Boolean),
  'fill elements': (size) => [...crypto.randomFillSync(new BigUint64Array(5), size, 2)].map(Boolean),
  randomInt: (size) => crypto.randomInt(size, 2),
});

const generateListeners: ProbeGenerator = (random) => {
  const methods = ['on', 'once', 'prependOnceListener', 'off', 'emit', 'emit', 'listenerCount'] as const;
  const calls = Array.from({ length: 10 }, () => ({ method: pick(random, methods), index: random(2) }));
  function run() {
    const events: unknown[] = [];
    const listeners = ['a', 'b'].map((name) => () => events.push(name));
    for (const { method, index } of calls) {
      const result = Reflect.apply(process[method], process, ['probe', listeners[index]]);
      events.push(result === process ? 'process' : result);
    }
    process.removeAllListeners('probe');
    return events;
  }
  return { name: `process ${calls.map(({ method, index }) => `${method} ${index}`)}`, run };
};

export const runtimeGenerators = [
  generateTimers,
  generateQueues,
  generateAbort,
  generateDate,
  generateComputation,
  generateListeners,
];
