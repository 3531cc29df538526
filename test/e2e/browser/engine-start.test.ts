// @module-tag slow

import { writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { buildSync } from 'esbuild';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { tempFolder } from '../../support/browser/files.ts';
import {
  allowConsoleErrors,
  type EngineHost,
  engineScript,
  expectPlays,
  expectSays,
  failure,
  patiently,
  report,
  serveEngine,
  sqlRun,
  statusOf,
} from './engine-page.ts';

const run = sqlRun(['SELECT 1']);
const wasm = 'pglite.wasm.gz';

/** Starts PostgreSQL, but the host sends only the start of one file. Returns a function that sends the rest. */
async function loadPartly(page: Page, host: EngineHost): Promise<() => void> {
  const held = new Promise<() => void>((resolve) =>
    host.replies.set(wasm, (response, body) => {
      host.replies.delete(wasm);
      response.write(body.subarray(0, 1_000_000));
      resolve(() => response.end(body.subarray(1_000_000)));
    }),
  );
  await expect.poll(() => statusOf(page)).toBeDefined();
  await page.evaluate('client.start()');
  await expect.poll(() => page.evaluate('client.status.percent'), patiently).toBeGreaterThan(70);
  return held;
}

describe('in a browser with default settings', () => {
  const open = useBrowser();

  it('shows the progress of the download, and answers calls that need no PostgreSQL', async () => {
    const host = await serveEngine();
    // Some hosts let the browser unzip such a file.
    host.replies.set('data.tar.gz', (response, body) => response.setHeader('Content-Encoding', 'gzip').end(body));
    const page = await open(host.address);
    const sendRest = await loadPartly(page, host);
    expect(await page.getByRole('status').allTextContents()).toEqual(['Loading PostgreSQL…', 'Загружаем PostgreSQL…']);
    expect(await page.getByRole('progressbar').first().getAttribute('value')).toMatch(/^[78]\d$/);
    expect(await axeFindings(page)).toEqual([]);
    const text = "client.call('sourceText', { source: { lesson: 'duplicate-900' } }, { lang: 'en' })";
    expect(await page.evaluate(text)).toContain('id: duplicate-900');
    const waiting = `client.call('report', ${JSON.stringify(run)}, { lang: 'en', signal: AbortSignal.timeout(100) })`;
    expect(await page.evaluate(`${waiting}.catch(({ kind }) => kind)`)).toBe('cancelled');
    sendRest();
    await expectPlays(page);
    const percents = await page.evaluate<number[]>('statuses.flatMap(({ percent }) => percent ?? [])');
    expect(percents).toEqual([0, ...percents.slice(1, -1).sort((a, b) => a - b), 100]);
  });

  it('can be terminated at any point during startup', async () => {
    const page = await open((await serveEngine()).address);
    await expect.poll(() => statusOf(page)).toEqual({ kind: 'idle' });
    const endless = JSON.stringify(sqlRun(['DO $$ BEGIN LOOP END LOOP; END $$']));
    for (const delay of [0, 5, 20, 50, 100, 200, 400, 800, 1600]) {
      const call = `client.call('report', ${endless}, { lang: 'en' }).catch(({ kind }) => kind)`;
      expect(await page.evaluate(`setTimeout(() => client.end(), ${delay}), ${call}`)).toBe('stopped');
    }
    await expect.poll(() => page.workers()).toEqual([]);
    await expectPlays(page);
  });

  it('loads in a new tab after one was closed in the middle of the download', async () => {
    const host = await serveEngine();
    const page = await open(host.address);
    await loadPartly(page, host);
    const next = await page.context().newPage();
    await page.close();
    await next.goto(host.address);
    await expectPlays(next);
  });

  it('reports a failed or stalled download, and then fetches only the missing files', async () => {
    const host = await serveEngine();
    const page = await open(host.address);
    allowConsoleErrors(page);
    await page.clock.install();
    const faults: [string, (response: ServerResponse, body: Buffer) => void][] = [
      ['files.json.gz', (response) => response.writeHead(404).end()],
      [wasm, (response) => response.setHeader('Content-Type', 'text/html').end('<h1>Log in to the Wi-Fi</h1>')],
      [wasm, (response, body) => response.end(body.subarray(0, 9999))],
      [wasm, (response, body) => response.write(body.subarray(0, 9999), () => response.destroy())],
    ];
    for (const [name, reply] of faults) {
      host.replies.set(name, reply);
      expect(await report(page, run, 'ru')).toEqual(failure('download', 'ru'));
      await expectSays(page, 'download');
      host.replies.delete(name);
    }
    await loadPartly(page, host);
    const later = () => page.clock.runFor(10_000).then(() => statusOf(page));
    await expect.poll(later, patiently).toEqual({ kind: 'ended', reason: 'download' });
    await expectPlays(page);
    expect(host.requests.filter((name) => name === 'data.tar.gz')).toHaveLength(1);
  });

  it('says why it cannot run from a file, in a sandboxed frame, or under a policy without workers', async () => {
    const html = `<!doctype html><link rel="icon" href="data:,"><body><script>${engineScript}</script>`;
    const file = join(tempFolder(), 'engine.html');
    writeFileSync(file, html);
    const fromDisk = await open(pathToFileURL(file).href);
    expect(await report(fromDisk, run)).toEqual(failure('file'));
    await expectSays(fromDisk, 'file');

    const host = await serveEngine();
    host.replies.set('inner.html', (response) => response.end(html));
    host.replies.set('outer.html', (response) =>
      response.end('<iframe sandbox="allow-scripts" src="inner.html"></iframe>'),
    );
    const page = await open(new URL('outer.html', host.address).href);
    expect(await report(page.frames()[1]!, run)).toEqual(failure('unsupported'));
    await expectSays(page.frames()[1]!, 'unsupported');

    allowConsoleErrors(page);
    for (const policy of [
      "worker-src 'none'",
      "script-src 'self' 'unsafe-inline' data:",
      "script-src 'self' 'unsafe-inline' data: blob:",
    ]) {
      host.replies.set('duplicate-900.html', (response, body) =>
        response.setHeader('Content-Security-Policy', policy).end(body),
      );
      await page.goto(host.address);
      expect(await report(page, run), policy).toEqual(failure('unsupported'));
      await expectSays(page, 'unsupported');
    }
  });

  it.each(['Intl.Segmenter', 'RegExp.prototype.unicodeSets', 'Map.groupBy'])(
    'asks for a newer browser without %s',
    async (feature) => {
      const page = await open((await serveEngine()).address);
      await page.addInitScript(`delete ${feature}`);
      await page.reload();
      expect(await report(page, run)).toEqual(failure('unsupported'));
      await expectSays(page, 'unsupported');
    },
  );

  it('lays out a report without the features that Firefox 125 and Safari 17.4 lack', async () => {
    const host = await serveEngine();
    const older =
      'delete RegExp.escape; delete Promise.try; delete Set.prototype.union; delete Iterator.prototype.map;';
    for (const name of ['simulator.js', 'postgres.js'])
      host.replies.set(name, (response, body) => response.end(older + body));
    const sql = "SELECT v, 1 AS n FROM unnest(ARRAY['ёж', 'и\u0306', '日本語', '👍🏽', '🇩🇪', '❤️', repeat('я', 200)]) v";
    expect(await expectPlays(await open(host.address), sqlRun([sql]), 'ru')).toContain('日本語');
  });

  it('inflates a text only up to its limit', async () => {
    const entry = fileURLToPath(new URL('../../../src/page/playground/worker/deflate.ts', import.meta.url));
    const code = buildSync({ entryPoints: [entry], bundle: true, write: false, globalName: 'zip' }).outputFiles[0]!
      .text;
    const page = await open((await serveEngine()).address);
    const inflate = (bytes: Buffer) => page.evaluate(`${code}; zip.inflate('${bytes.toString('base64url')}', 1000)`);
    expect(await inflate(deflateRawSync('я'.repeat(500)))).toBe('я'.repeat(500));
    // The end is missing, so a reader that expands everything first would fail with another error.
    await expect(inflate(deflateRawSync(Buffer.alloc(20_000_000)).subarray(0, -9))).rejects.toThrow('larger than 1000');
  });
});

describe('in a browser that gives WebAssembly 64 MiB', () => {
  const open = useBrowser('--js-flags=--wasm-max-mem-pages=1024');

  it('reports insufficient memory at startup', async () => {
    const page = await open((await serveEngine()).address);
    expect(await report(page, run)).toEqual(failure('memory'));
    await expectSays(page, 'memory');
    await expect.poll(() => page.workers().length).toBe(1);
  });
});

describe('in a browser that gives WebAssembly 256 MiB', () => {
  const open = useBrowser('--js-flags=--wasm-max-mem-pages=4096');

  it('reports insufficient memory for a statement, and runs the next scenario', async () => {
    const page = await open((await serveEngine()).address);
    expect(await report(page, sqlRun(["SELECT length(repeat('x', 300000000))"]))).toEqual(failure('memory'));
    await expectSays(page, 'memory');
    await expectPlays(page);
  });
});
