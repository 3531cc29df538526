// @module-tag slow

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { serve, startHost, startOpen, tempFolder } from '../../support/browser/files.ts';
import { loseReply, writeSmallSite } from '../../support/browser/small-site.ts';

const open = useBrowser();
const lesson = 'duplicate-900.html';
const foreignPage = '<!doctype html><link rel="icon" href="data:,"><title>Mine</title>';
const slowly = { timeout: 120_000 };

const cacheNames = (page: Page) =>
  page.evaluate(async () => (await caches.keys()).map((name) => name.replace(/ \w{16}$/, '')));
const workers = (page: Page) =>
  page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map(({ active }) => active?.scriptURL));

async function loaded(page: Page): Promise<Page> {
  await page.locator('html[data-offline=ready] [data-status=ready]').waitFor({ state: 'attached', ...slowly });
  return page;
}

const visit = (address: string) => open(address, { serviceWorkers: 'allow' });

it('loads assets from the cache on the next visit, and serves every lesson and panel offline', async () => {
  const host = await startHost(await writeSmallSite(tempFolder()));
  const page = await loaded(await visit(`${host.address}two-events-901.html`));
  host.requests.length = 0;
  await page.reload();
  await loaded(page);
  expect(new Set(host.requests)).toEqual(new Set(['two-events-901.html', 'inbox-sim-offline.js']));

  host.isDown = true;
  await page.goto(host.address);
  await page.getByRole('link', { name: 'Cause a failure yourself' }).click();
  await page.locator('.break').waitFor();
  await page.reload();
  expect(await loseReply(page)).toBe('holds');
  await page.locator('[data-panel=write]').click();
  await page.locator('.cm-content').waitFor();
  await page.goto(`${host.address}${lesson}?embed`);
  await page.locator('.playground .place').waitFor();
});

it('shows a new release immediately, evicts the old one, and does not shadow another app at its address', async () => {
  const folder = await writeSmallSite(tempFolder());
  writeFileSync(join(folder, 'mine.html'), foreignPage);
  const address = await serve(folder);
  const page = await loaded(await visit(address + lesson));
  await page.evaluate('caches.open("mine")');
  expect((await page.goto(`${address}mine.html`))?.fromServiceWorker()).toBe(false);

  await writeSmallSite(folder, 2, 'ru');
  await page.goto(address + lesson);
  expect(await page.locator('html').getAttribute('lang')).toBe('ru');
  await loaded(page);
  await expect.poll(() => cacheNames(page)).toEqual(['mine', `inbox-sim ${address} assets/lab-2/`]);

  rmSync(join(folder, 'inbox-sim-offline.js'));
  writeFileSync(join(folder, 'index.html'), foreignPage);
  await page.goto(address);
  expect(await page.title()).toBe('Mine');
  await expect.poll(() => workers(page)).toEqual([]);
  expect(await cacheNames(page)).toEqual(['mine']);
});

it('still works offline if the reader has seen only the index of a new release', async () => {
  const folder = await writeSmallSite(tempFolder());
  const host = await startHost(folder);
  const page = await loaded(await visit(host.address + lesson));
  await writeSmallSite(folder, 2, 'ru');
  await page.goto(host.address);
  await expect.poll(() => cacheNames(page), slowly).toEqual([`inbox-sim ${host.address} assets/lab-2/`]);
  host.isDown = true;
  await page.goto(host.address + lesson);
  expect(await (await loaded(page)).locator('html').getAttribute('lang')).toBe('ru');
});

it('shows the stored page while the host is overloaded or silent', async () => {
  const host = await startHost(await writeSmallSite(tempFolder()));
  const page = await loaded(await visit(host.address + lesson));
  for (const trouble of [{ errorStatus: 429 }, { errorStatus: 503 }, { isSilent: true }]) {
    Object.assign(host, trouble);
    expect((await page.goto(host.address))?.status()).toBe(200);
  }
});

it('stores an embedded page only once its reader uses the playground', async () => {
  const page = await visit(`${await serve(await writeSmallSite(tempFolder()))}${lesson}?embed`);
  await page.locator('[data-action=next]').click();
  await page.waitForLoadState('networkidle');
  expect(await workers(page)).toEqual([]);
  await page.locator('[data-panel=break]').click();
  expect(await cacheNames(await loaded(page))).toHaveLength(1);
});

it('keeps the service worker of the surrounding website', async () => {
  const folder = await writeSmallSite(tempFolder());
  writeFileSync(join(folder, 'mine.html'), foreignPage);
  writeFileSync(join(folder, 'mine.js'), '');
  const address = await serve(folder);
  const page = await visit(`${address}mine.html`);
  await page.evaluate('navigator.serviceWorker.register("mine.js")');
  await page.goto(address + lesson);
  await page.locator('[data-status=ready]').waitFor({ state: 'attached', ...slowly });
  expect(await workers(page)).toEqual([`${address}mine.js`]);
});

it('shows the scenario of the latest `open` on a port, and runs it with its files after Ctrl-C', async () => {
  const first = await startOpen(['duplicate-900', '--variant', 'no-inbox', '--port', '0']);
  const page = await loaded(await visit(first.address));
  const firstTitle = await page.title();
  await first.stop();
  const second = await startOpen([
    'test/suites/lessons/cases/c01-claim-first.yaml',
    '--port',
    new URL(first.address).port,
  ]);
  await page.goto('about:blank');
  await page.goto(second.address);
  const title = await (await loaded(page)).title();
  expect(title).not.toBe(firstTitle);
  await second.stop();
  await page.reload();
  await page.locator('[data-panel=break]').click();
  expect(await page.title()).toBe(title);
  await loseReply(page);
  expect(await page.locator('.break-changes li').textContent()).toBe('C1 · commit-offset: the reply is lost');
});

it('stores the course from its index, and says when it is ready or that a download failed', async () => {
  const host = await startHost(await writeSmallSite(tempFolder()));
  // The host sends its own page instead of the lesson.
  host.failures.set(lesson, 200);
  const page = await visit(host.address);
  const status = page.locator('.offline span:visible');
  await page.locator('html[data-offline=failed]').waitFor(slowly);
  expect(await status.textContent()).toBe('The course is not saved for offline use yet. Reload the page to try again.');
  host.failures.clear();
  await page.reload();
  await page.locator('html[data-offline=ready]').waitFor(slowly);
  expect([await status.textContent(), await axeFindings(page)]).toEqual(['✓ The course is ready for offline use.', []]);

  host.isDown = true;
  await page.reload();
  await page.locator('html[data-offline=ready]').waitFor(slowly);
  await page.getByRole('link', { name: 'Cause a failure yourself' }).click();
  expect(await loseReply(page)).toBe('holds');
});
