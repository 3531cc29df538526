import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { startTwice, withService } from '../../../support/modules/started-service.ts';

const places = [
  `require('cache').value`,
  'process.env.SERVICE_VALUE',
  'globalThis.serviceValue',
  `globalThis[Symbol.for('service')]`,
  'globalThis.fetch',
  'process.serviceValue',
  'BigInt.prototype.toJSON',
  `require('http').Server.prototype.serviceValue`,
];

test.each(places)('two instances and a restart each have their own %s', (place) => {
  const files = {
    'main.js': `process.on('turn', (value) => { report(typeof ${place} === 'string' && ${place}); ${place} = value; });`,
    'node_modules/cache/index.js': `module.exports = new (class {
      #value; get value() { return this.#value; } set value(value) { this.#value = value; } })();`,
  };
  const readHost = () => [{ ...process.env }, fetch, 'serviceValue' in globalThis, 'toJSON' in BigInt.prototype];
  return withService(files, async (start) => {
    const host = readHost();
    const first = await start();
    const second = await start();
    await first.runTurn('a');
    await second.runTurn('b');
    const third = await start();
    for (const service of [first, second, third]) await service.runTurn('c');
    expect([first.reports, second.reports, third.reports]).toEqual([[false, 'a'], [false, 'b'], [false]]);
    expect(readHost()).toEqual(host);
  });
});

test('a global or a polyfill that appears only after many turns belongs to its start', () => {
  const files = {
    'main.js': `report(typeof late, typeof Math.late);
      process.on('turn', (turn) => { if (turn === 60) late = 1; if (turn === 61) require('polyfill'); });`,
    'node_modules/polyfill/index.js': 'Math.late = 1;',
  };
  return withService(files, async (start) => {
    const first = await start();
    for (let turn = 0; turn < 62; turn++) await first.runTurn(turn);
    expect((await start()).reports).toEqual(['undefined', 'undefined']);
  });
});

test('the side effects of a package happen at every start', async () => {
  const reports = await startTwice({
    'main.js': `const { env } = process; report(env.SERVICE_PORT, env.SERVICE_NAME);
      require('setup'); process.loadEnvFile(__dirname + '/.env');
      report(env.SERVICE_PORT, env.SERVICE_NAME, env.SERVICE_DEFAULT, Reflect.registry.push(1));`,
    '.env': 'SERVICE_NAME=billing\nSERVICE_DEFAULT=other',
    'node_modules/setup/index.js': `process.env.SERVICE_PORT = 80; Object.defineProperty(Reflect, 'registry', { value: [] });`,
  });
  expect(reports).toEqual(Array(2).fill([undefined, undefined, '80', 'billing', 'default', 1]));
});

test('a package loads under the guards, and saves simulated timers', async () => {
  const withPackage = (code: string) => ({ 'main.js': `require('lib')();`, 'node_modules/lib/index.js': code });
  const writer = withPackage(`require('fs').writeFileSync(__dirname + '/trace', '');`);
  await expect(startTwice(writer)).rejects.toBe('fs.writeFileSync');
  const sleeper = withPackage('const saved = setTimeout; module.exports = () => saved(() => {}, 50);');
  const { timers } = await withService(sleeper, (start) => start());
  expect(timers.pending.map(({ delay }) => delay)).toEqual([50]);
});

test('the long timers of a pool and the network timers of kafkajs are housekeeping', async () => {
  const timer = 'module.exports = (delay) => setTimeout(() => {}, delay);';
  const files = {
    'main.js': `require('kafkajs/src/network')(1); require('orm-pool')(2); require('orm-pool')(1000); require('cron')(2000);`,
    'node_modules/kafkajs/src/network/index.js': timer,
    'node_modules/orm-pool/index.js': timer,
    'node_modules/cron/index.js': timer,
  };
  const { timers } = await withService(files, (start) => start());
  expect(timers.pending.map(({ origin }) => origin === null)).toEqual([true, false, true, false]);
});

test('a store of AsyncLocalStorage lasts across turns', () => {
  const main = `const storage = new (require('async_hooks').AsyncLocalStorage)();
    storage.run('kept', async () => {
      await new Promise((resolve) => process.on('turn', resolve));
      await null;
      report(storage.getStore());
    });`;
  return withService({ 'main.js': main }, async (start) => {
    const service = await start();
    await service.runTurn();
    expect(service.reports).toEqual(['kept']);
  });
});

test('finished starts are freed', () => {
  setFlagsFromString('--expose-gc');
  const main = `const { AsyncLocalStorage, createHook } = require('async_hooks');
    const fs = require('fs'); const { close } = fs; const state = {};
    fs.close = () => close(state);
    Object.assign(new AsyncLocalStorage(), { state }).run(1, () => {});
    createHook({ init: () => state }).enable();
    process.stdout.on('error', () => state);
    report(new WeakRef(globalThis.state = state));`;
  return withService({ 'main.js': main }, async (start) => {
    const states: WeakRef<object>[] = [];
    for (let count = 0; count < 30; count++) states.push((await start()).reports[0] as WeakRef<object>);
    runInNewContext('gc')();
    // The caches of V8 may hold a few.
    expect(states.filter((state) => state.deref()).length).toBeLessThan(10);
  });
});
