// @module-tag slow

// The engine while it runs. engine-start.test.ts covers its download and start.

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { limits } from '../../../src/common/base/limits.ts';
import { extensionBundles } from '../../../src/servers/postgres/sql/extensions.ts';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { codeScenario } from '../../support/inline-code.ts';
import {
  allowConsoleErrors,
  expectPlays,
  expectSays,
  failure,
  patiently,
  report,
  serveEngine,
  sessionsRun,
  sqlRun,
  statusOf,
} from './engine-page.ts';

const open = useBrowser();
const runaway = sqlRun(['DO $$ BEGIN LOOP END LOOP; END $$']);

async function started() {
  const host = await serveEngine();
  const page = await open(host.address);
  await expectPlays(page);
  return { page, host };
}

/** Starts a call, and returns once a statement containing `word` is sent to PostgreSQL. */
async function begin(page: Page, run: typeof runaway, word = 'END LOOP') {
  const simulator = page.workers()[0]!;
  await simulator.evaluate(`void (self.sent = new Promise((resolve) => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (data) {
      if (JSON.stringify(data.message)?.includes('${word}')) resolve();
      post.call(this, data);
    };
  }))`);
  await page.evaluate(`window.controller = new AbortController();
    void (window.result = client.call('report', ${JSON.stringify(run)}, { lang: 'en', signal: controller.signal })
      .catch(({ kind, message }) => ({ kind, message })))`);
  await simulator.evaluate('sent');
  return { simulator, result: () => page.evaluate('result') };
}

it('downloads each extension on demand, and produces the same report as the CLI', async () => {
  const { page, host } = await started();
  expect(host.requests).not.toContain('pgcrypto.tar.gz');
  const sql = "SELECT 'A'::citext = 'a', encode(digest('a', 'sha1'), 'hex'), uuid_generate_v4(), 'a=>1'::hstore -> 'a'";
  const create = (names: string[]) => names.map((name) => `CREATE EXTENSION "${name}";`).join('\n');
  const run = sqlRun([sql], create(['citext', 'pgcrypto', 'uuid-ossp', 'hstore']));
  host.replies.set('citext.tar.gz', (response) => response.end());
  expect(await report(page, run)).toEqual(failure('download'));
  host.replies.delete('citext.tar.gz');
  expect(await expectPlays(page, run)).toContain('86f7e437faa5a7fce15d1ddcb9eaeaea377667b8');
  await expectPlays(page, sqlRun(['SELECT count(*) FROM pg_extension'], create([...extensionBundles.keys()])));
});

it('types the parameters of inline code, also under a table lock', async () => {
  const { page } = await started();
  const text = codeScenario('BEGIN; LOCK accounts; UPDATE accounts SET balance = :amount * :rate; COMMIT');
  expect(await expectPlays(page, { source: { text }, variant: null })).toContain('750');
});

it('ends endless recursion with the same error as the command line', async () => {
  const { page } = await started();
  const schema = 'CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN f() + 1; END $$;';
  expect(await expectPlays(page, sqlRun(['SELECT f()'], schema))).toContain('54001');
});

it('runs 16 writing transactions, and a wait in a statement that needs 100 MB', async () => {
  const { page } = await started();
  const writers = Array.from({ length: 16 }, (_, number) => `W${number}`);
  const large = `WITH big AS MATERIALIZED (SELECT array_agg(repeat('x', 1000000)) AS texts FROM generate_series(1, 100))
    SELECT pg_advisory_lock(1), cardinality(texts) + 4200 AS total FROM big`;
  const run = sessionsRun([
    ...writers.flatMap((name) => [[name, 'BEGIN'] as const, [name, `INSERT INTO t VALUES ('${name}')`] as const]),
    ['W0', 'SELECT pg_advisory_xact_lock(1)'],
    ['B', large],
    ...writers.map((name) => [name, 'COMMIT'] as const),
  ]);
  expect(await expectPlays(page, run)).toContain('4300');
});

it('does not present CLI flags as options of the page', async () => {
  const { page } = await started();
  expect(await report(page, sqlRun(['SELECT generate_series(1, 100001)']))).toMatch(/more than \d+ rows\n/);
  const run = sessionsRun(Array.from({ length: limits.backends + 1 }, (_, number) => [`A${number}`, 'BEGIN']));
  expect(JSON.stringify(await report(page, run, 'ru'))).toContain('«inbox-sim run ФАЙЛ --postgres local» в терминале.');
});

it('stops a runaway statement, and answers other calls meanwhile', async () => {
  const { page } = await started();
  const { result } = await begin(page, runaway);
  const text = "client.call('sourceText', { source: { text: 'a' } }, { lang: 'en' })";
  expect(await page.evaluate(`Promise.race([result, ${text}])`)).toBe('a');
  expect(await result()).toContain('a statement took longer than 15s\n');
  await expectSays(page, 'time-limit');
  await expectPlays(page);
  await expect.poll(() => page.workers().length).toBe(2);
});

it('offers Stop during a long call, and starts again without the network', async () => {
  const { page, host } = await started();
  await page.clock.install();
  const { result } = await begin(page, runaway);
  await page.clock.runFor(3000);
  await page.getByRole('button', { name: 'Stop' }).press('Enter');
  expect(await result()).toEqual(failure('stopped'));
  await expectSays(page, 'stopped');
  await expect.poll(() => page.workers()).toEqual([]);
  expect(await axeFindings(page)).toEqual([]);
  host.requests.length = 0;
  await page.keyboard.press('Enter');
  await expect.poll(() => statusOf(page), patiently).toEqual({ kind: 'ready' });
  await expectPlays(page);
  expect(host.requests).toEqual([]);
});

it('silently drops an aborted runaway call, and runs the next queued call', async () => {
  const { page } = await started();
  const { result } = await begin(page, runaway);
  await Promise.all([page.evaluate('controller.abort()'), expectPlays(page)]);
  expect(await result()).toEqual(failure('cancelled'));
  expect(await page.evaluate('statuses.filter(({ kind }) => kind === "ended")')).toEqual([]);
});

it('stops statements that fill the heap or the files', async () => {
  const { page } = await started();
  const heap = sqlRun(["SELECT length(repeat('x', 900000000))"]);
  expect(await report(page, heap, 'ru')).toEqual(failure('memory-limit', 'ru'));
  await expectSays(page, 'memory-limit');
  // Each cursor keeps its 20 MB in a temporary file.
  const cursors = Array.from({ length: 30 }, (_, index) => [
    `DECLARE c${index} SCROLL CURSOR FOR SELECT repeat(repeat('x', 1000), 100), generate_series(1, 200)`,
    `MOVE ALL c${index}`,
  ]);
  const files = sqlRun(['BEGIN', ...cursors.flat()]);
  expect(await report(page, files)).toEqual(failure('memory-limit'));
  await expectPlays(page);
});

it('does not count the time in which the tab slept', async () => {
  const host = await serveEngine();
  const page = await open(host.address);
  await page.clock.install();
  await expectPlays(page);
  // All SQL time functions use the virtual clock, so only computation takes real time.
  const slow = sqlRun(['DO $$ DECLARE n int := 0; BEGIN WHILE n < 10000000 LOOP n := n + 1; END LOOP; END $$']);
  const { simulator, result } = await begin(page, slow);
  await simulator.evaluate(
    '{ const now = performance.now.bind(performance); performance.now = () => now() + 3.6e6; 0 }',
  );
  await page.clock.fastForward('01:00:00');
  expect(await result()).toBe(await expectPlays(page, slow));
  expect(await page.evaluate('statuses.filter(({ kind }) => kind === "ended")')).toEqual([]);
});

it('replaces a worker that has died without an event, or with an error', async () => {
  const page = await open((await serveEngine()).address);
  await page.clock.install();
  await expectPlays(page);
  await page.workers()[0]!.evaluate('void setTimeout(close)');
  await expect.poll(() => page.workers()).toEqual([]);
  await page.clock.runFor(61_000);
  await expectSays(page, 'stuck');
  await expectPlays(page);
  await page.workers()[1]!.evaluate('void setTimeout(() => reportError(new Error("on purpose")))');
  await expectSays(page, 'crashed');
  await expectPlays(page);
});

it('gives each tab its own PostgreSQL, which ends with the tab', async () => {
  const { page, host } = await started();
  const second = await page.context().newPage();
  await second.goto(host.address);
  await expectPlays(second);
  await begin(page, runaway);
  await expectPlays(second);
  await page.close();
  const browser = await second.context().browser()!.newBrowserCDPSession();
  const workers = async () =>
    (await browser.send('Target.getTargets')).targetInfos.filter(({ type }) => type === 'worker');
  await expect.poll(workers).toHaveLength(2);
  await expectPlays(second);
});

it('denies scenarios access to files, and workers access to storage and other hosts', async () => {
  const { page, host } = await started();
  const other = await serveEngine();
  allowConsoleErrors(page);
  host.requests.length = 0;
  for (const name of ['scenarios/duplicate-900.yaml', '../index.html', other.address]) {
    const text = `${sqlRun(['SELECT 1']).source.text}include: ${name}\n`;
    for (const source of [{ text }, { lesson: name }])
      expect(await report(page, { source, variant: null })).toMatchObject({ kind: 'scenario' });
  }
  expect(await report(page, sqlRun(["SELECT pg_read_file('PG_VERSION')"]))).toMatchObject({ kind: 'scenario' });

  const attempts = [
    "indexedDB.open('a')",
    'caches.keys()',
    'navigator.storage.getDirectory()',
    'new XMLHttpRequest()',
    `import('${other.address}')`,
    `fetch('${host.address}').then(({ ok }) => ok || Promise.reject())`,
  ];
  const [simulator, postgres] = page.workers();
  for (const worker of [simulator!, postgres!]) {
    const results = `Promise.allSettled([${attempts.map((code) => `(async () => ${code})()`)}])`;
    expect(await worker.evaluate(`${results}.then((all) => [origin, ...all.map(({ status }) => status)])`)).toEqual([
      'null',
      ...attempts.map(() => 'rejected'),
    ]);
  }
  // A new worker has its own `fetch`, but inherits the page's policy.
  const script = `fetch('${other.address}', { mode: 'no-cors' }).then(() => 'sent', () => 'blocked').then(postMessage)`;
  const nested = `new Promise((resolve) => { new Worker("data:text/javascript,${script}").onmessage = ({ data }) => resolve(data) })`;
  expect(await simulator!.evaluate(nested)).toBe('blocked');
  await simulator!.evaluate("postMessage({ kind: 'download', id: 0, names: ['../../index.html'] })");
  await expectPlays(page);
  expect([host.requests, other.requests]).toEqual([[], []]);
});
