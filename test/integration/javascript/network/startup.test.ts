import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../../src/index.ts';
import { notes, runService, withService } from './service.ts';

const imports = "const fs = require('fs'); const { promisify } = require('util'); const file = __dirname + '/data';";

test('a service reads files and compresses asynchronously', async () => {
  const code = `${imports}
    const zlib = require('zlib');
    await note(await fs.promises.readFile(file, 'utf8'));
    await note((await promisify(fs.stat)(file)).size);
    await note(await fs.promises.access(file + '2').catch((error) => error.code));
    await note(await fs.createReadStream(file, 'utf8').toArray());
    await note(String(await promisify(zlib.unzip)(await promisify(zlib.gzip)('packed'))));`;
  expect(await runService(code, { data: 'text' })).toEqual(['text', 4, 'ENOENT', ['text'], 'packed']);
});

test('WebAssembly compiles inside the simulation', async () => {
  const code = `const bytes = Buffer.from('0061736d01000000', 'hex');
    await note((await WebAssembly.instantiate(await WebAssembly.compile(bytes))).exports);
    await note(Object.keys(await WebAssembly.instantiate(bytes)));`;
  expect(await runService(code)).toEqual([{}, ['module', 'instance']]);
});

test('a log file is not written', async () => {
  const code = `${imports}
    fs.mkdirSync(__dirname + '/logs');
    fs.appendFileSync(file, ' ');
    fs.writeFileSync(file, ' ', { flag: 'a' });
    await fs.promises.appendFile(file, ' ');
    await new Promise((resolve) => fs.appendFile(file, ' ', resolve));
    const log = fs.createWriteStream(file, { flags: 'a' });
    log.write(' ');
    log.end(' ', () => note('closed'));`;
  const result = await withService(code, {}, async (entries) => {
    const { trace } = await runScenario({ yaml: notes }, { entries });
    return [trace.final.tables.app?.notes?.length, readdirSync(dirname(entries.worker ?? ''))];
  });
  expect(result).toEqual([1, ['main.cjs']]);
});

test.each(['fs.existsSync(file)', 'await fs.promises.readFile(file)', 'fs.readdirSync(__dirname)'])(
  'a log file cannot be read with %s',
  async (read) => {
    expect(await runService(`${imports} fs.openSync(file, 'a');\n${read}`)).toContain(
      '(main.cjs:2) reads a file that it also appends to (data)',
    );
  },
);

test.each([
  ['fs.openSync', "fs.open(file, 'w', () => {})"],
  ['fs.appendFileSync', "fs.appendFileSync(file, '', { flag: 'w' })"],
  ['fs.writeFileSync', "await fs.promises.writeFile(file, '')"],
  ['process.chdir', 'process.chdir(__dirname)'],
])('%s stops the run', async (resource, code) => {
  expect(await runService(`${imports} try {\n${code} } catch {}`)).toContain(
    `(main.cjs:2) does real I/O (${resource})`,
  );
});

test('a native addon may be imported, but not called', async () => {
  const files = {
    'node_modules/native/index.js': "exports.Client = require('./addon.node').Client; exports.Client.prototype.id = 1;",
    'node_modules/native/addon.node': 'Loading this file would fail.',
  };
  expect(await runService("require('native'); await note(1)", files)).toEqual([1]);
  expect(await runService("try {\nnew (require('native').Client)() } catch {}", files)).toMatch(
    /\(main.cjs:2\) calls a native addon \(native\).*inbox-sim verify/,
  );
});

test('signals, the exit code and metrics stay inside the service', async () => {
  const { exitCode } = process;
  const code = `const hooks = require('perf_hooks');
    hooks.monitorEventLoopDelay().enable();
    new hooks.PerformanceObserver(() => {}).observe({ entryTypes: ['gc'] });
    process.stdin.resume();
    process.exitCode = 7;
    process.once('SIGWINCH', (signal) => note([signal, process.exitCode]));
    process.kill(process.pid, 'SIGWINCH');`;
  expect([await runService(code), process.exitCode]).toEqual([[['SIGWINCH', 7]], exitCode]);
  expect(await runService('process.kill(process.pid)')).toContain('(main.cjs:1) ended its own process');
});

test('a migration may find its table, but not change it', async () => {
  const create = "await notePool.query('CREATE TABLE IF NOT EXISTS notes (id int)');\n";
  expect(await runService(`${create} await note(1)`)).toEqual([1]);
  expect(await runService(`${create} await notePool.query('ALTER TABLE notes ADD size int')`)).toMatch(
    /\(main.cjs:2\) sent ALTER TABLE.*skip the migration/,
  );
});

test('a migration may add a column that exists', async () => {
  const migrate = (column: string) =>
    runService(`const client = await notePool.connect();
      client.on('notice', ({ message }) => note(message));
      await client.query('SELECT 1; ALTER TABLE notes ADD COLUMN IF NOT EXISTS ${column} text');
      client.release();`);
  expect(await migrate('note')).toEqual(['column "note" of relation "notes" already exists, skipping']);
  expect(await migrate('size')).toMatch(/\(main.cjs:3\) sent ALTER TABLE notes ADD COLUMN size,.*skip the migration/);
});

test.each([
  ['held', "INSERT INTO notes VALUES (1, 'a') ON CONFLICT DO NOTHING"],
  ['violated', "INSERT INTO notes (note) VALUES ('a')"],
])('after an uncaught error, the invariants give the verdict %s', { tags: 'slow' }, async (verdict, sql) => {
  const yaml = `${notes}invariants:
  - { name: one-note, database: app, when: eventually, message: wrong rows, sql: SELECT 1 FROM notes HAVING count(*) <> 1 }`;
  const result = await withService(`await (await notePool.connect()).query("${sql}")`, {}, (entries) =>
    exploreScenario({ yaml }, { entries, faults: ['lost-reply'], quick: true }),
  );
  expect(result.verdict).toBe(verdict);
});

test.each([
  ['CREATE EXTENSION IF NOT EXISTS citext', 'Create the extension in the "schema" of the database'],
  ['SELECT FROM missing', 'add "expected-errors: 42P01" to the process'],
])('the advice for %s, whose error the service catches', async (sql, advice) => {
  const code = `await notePool.query('${sql}').catch(() => {});`;
  const yaml = `${notes}invariants: [drained]\n`;
  const search = withService(code, {}, (entries) => exploreScenario({ yaml }, { entries, quick: true }));
  expect(await search.catch(({ message }: Error) => message.replace(/\s+/g, ' '))).toContain(advice);
});
