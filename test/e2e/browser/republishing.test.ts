// The service worker on a site whose playground is a stub, so that no test waits for PostgreSQL.

import { readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { writeSite } from '../../../src/course/commands/pages/site-folder.ts';
import { serviceWorkerAddress as script } from '../../../src/course/site/offline.ts';
import { courseSite } from '../../../src/course/site/site.ts';
import { courseLessons } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { useBrowser } from '../../support/browser/browser.ts';
import { startHost, tempFolder } from '../../support/browser/files.ts';

const open = useBrowser();
const slowly = { timeout: 60_000 };
const { id, title } = bundledCourse();
const lessons = courseLessons(bundledCourse());
const pageOf = (index: number) => `${lessons[index]?.id}.html`;
const firstTexts = ['text-a', 'text-b'];
const laterTexts = ['text-c', 'text-d'];

/** Writes one lesson for each text. */
async function publish(folder: string, texts: readonly string[], release = 1): Promise<void> {
  const files = new Map(['lab.js', 'lab.css', 'engine.wasm'].map((name) => [name, () => Buffer.from('/* stub */')]));
  const { path: _path, final: _final, ...course } = bundledCourse();
  const site = courseSite(
    { ...course, chapters: [{ id, title, lessons: lessons.slice(0, texts.length) }] },
    { lang: 'en', assets: { folder: `assets/lab-${release}/`, files }, storesAllLessons: true },
    async (lessonId) => {
      const text = texts[lessons.findIndex((lesson) => lesson.id === lessonId)] ?? '';
      return { traces: [], source: { text }, variants: [], asWritten: true };
    },
  );
  await writeSite(site, folder, { force: true }, () => {});
}

async function storeCourse(worker = 'this release') {
  const folder = tempFolder();
  await publish(folder, firstTexts);
  if (worker !== 'this release') {
    // The stored worker lacks its first line, which lists the files of a site.
    const [fileList] = readFileSync(join(folder, script), 'utf8').split('\n');
    writeFileSync(join(folder, script), `${fileList}\n${readFileSync(`test/compat/service-worker-${worker}.txt`)}`);
  }
  const host = await startHost(folder);
  const page = await open(host.address, { serviceWorkers: 'allow' });
  // These tests cause failed requests, which Chromium logs as errors.
  page.context().removeAllListeners('console');
  await page.goto(host.address + pageOf(0));
  await page.locator('html[data-offline=ready]').waitFor({ state: 'attached', ...slowly });
  const cacheNames = () => page.evaluate(() => caches.keys());
  const [firstCache] = await cacheNames();
  return {
    folder,
    host,
    page,
    cacheNames,
    /** Visits only the index. */
    async update() {
      await page.goto(host.address);
      await expect.poll(cacheNames, slowly).not.toContain(firstCache);
      await expect.poll(cacheNames, slowly).toHaveLength(1);
    },
    async failToUpdate() {
      await page.goto(host.address);
      await page.evaluate('navigator.serviceWorker.ready.then((each) => each.update()).then(() => {}, () => {})');
      const isInstalling = () => page.evaluate('navigator.serviceWorker.ready.then((each) => !!each.installing)');
      await expect.poll(isInstalling, slowly).toBe(false);
    },
    /** The text of each lesson that the index links to. */
    async readOffline() {
      host.isDown = true;
      await page.goto(host.address);
      const index = await page.content();
      const texts = [];
      for (let number = 0; index.includes(pageOf(number)); number++) {
        await page.goto(host.address + pageOf(number));
        texts.push(/text-\w/.exec((await page.locator('#data').textContent()) ?? '')?.[0]);
      }
      host.isDown = false;
      return texts;
    },
  };
}

/** Opens the index, and returns the offline statuses that it shows, up to `last`. */
async function listStatuses(page: Page, address: string, last: string): Promise<unknown> {
  await page.addInitScript(`
    window.statuses = new Set();
    new MutationObserver(() => statuses.add(document.documentElement.dataset.offline))
      .observe(document, { subtree: true, attributeFilter: ['data-offline'] });`);
  await page.goto(address);
  await page.locator(`html[data-offline=${last}]`).waitFor(slowly);
  await page.waitForLoadState('networkidle');
  return page.evaluate('[...statuses]');
}

describe('the index of a republished course', () => {
  it('is ready for offline use only once an edited lesson is stored', async () => {
    const course = await storeCourse();
    const { folder, host, page } = course;
    await publish(folder, ['text-a', 'text-c']);
    host.failures.set(pageOf(1), 404);
    expect(await listStatuses(page, host.address, 'failed')).toEqual(['saving', 'failed']);
    host.failures.clear();
    await page.reload();
    await page.locator('html[data-offline=ready]').waitFor(slowly);
    expect(await course.readOffline()).toEqual(['text-a', 'text-c']);
  });

  it('is not ready while the host still has the earlier worker', { tags: 'slow' }, async () => {
    const { folder, host, page } = await storeCourse();
    const earlierWorker = readFileSync(join(folder, script));
    await publish(folder, [...firstTexts, 'text-c']);
    writeFileSync(join(folder, script), earlierWorker);
    expect(await listStatuses(page, host.address, 'failed')).toEqual(['saving', 'failed']);
  });
});

describe.each(['this release', 'v0.8.0'])('a course that the worker of %s stored', (worker) => {
  it('gains an added lesson', async () => {
    const course = await storeCourse(worker);
    await publish(course.folder, [...firstTexts, 'text-c']);
    await course.update();
    expect(await course.readOffline()).toEqual([...firstTexts, 'text-c']);
  });

  it('downloads an edited lesson, and nothing else', async () => {
    const course = await storeCourse(worker);
    await publish(course.folder, ['text-a', 'text-c']);
    course.host.requests.length = 0;
    await course.update();
    expect(new Set(course.host.requests)).toEqual(new Set(['index.html', script, pageOf(1)]));
    expect(await course.readOffline()).toEqual(['text-a', 'text-c']);
  });

  it('stays whole until an update gets past a dropped connection and error responses', { tags: 'slow' }, async () => {
    const course = await storeCourse(worker);
    await publish(course.folder, laterTexts, 2);
    for (const status of [0, 403, 404, 500]) {
      course.host.failures.set(pageOf(1), status);
      await course.failToUpdate();
      expect(await course.readOffline()).toEqual(firstTexts);
    }
    await course.failToUpdate();
    course.host.failures.clear();
    await course.update();
    expect(await course.readOffline()).toEqual(laterTexts);
  });
});

it('takes no outdated or cut file from an unfinished upload, and keeps one unfinished update', {
  tags: 'slow',
}, async () => {
  const course = await storeCourse();
  const lesson = join(course.folder, pageOf(1));
  const outdated = readFileSync(lesson);
  const damages = [
    () => writeFileSync(lesson, outdated),
    () => truncateSync(lesson, outdated.length - 200),
    () => truncateSync(join(course.folder, 'assets/lab-3/engine.wasm'), 4),
  ];
  for (const [index, damage] of damages.entries()) {
    course.host.isDown = true;
    await publish(course.folder, laterTexts, index + 1);
    damage();
    course.host.isDown = false;
    await course.page.goto(course.host.address + pageOf(0));
    await course.failToUpdate();
    expect(await course.readOffline()).toEqual(firstTexts);
  }
  expect(await course.cacheNames()).toHaveLength(2);
});

it('keeps the course if the host refuses the script, or answers everything with an error or a notice', {
  tags: 'slow',
}, async () => {
  const course = await storeCourse();
  course.host.failures.set(script, 403);
  for (const status of [0, 401, 403, 404, 200]) {
    course.host.errorStatus = status;
    await course.failToUpdate();
    await course.page.waitForLoadState('networkidle');
    expect(await course.readOffline()).toEqual(firstTexts);
  }
});

it.each([404, 403, 200])(
  'retires without its script, on a host that answers a missing file with %i',
  { tags: 'slow' },
  async (status) => {
    const { host, folder, page, cacheNames } = await storeCourse();
    host.missingStatus = status;
    rmSync(join(folder, script));
    await page.goto(host.address);
    await expect.poll(() => page.evaluate('navigator.serviceWorker.getRegistrations()'), slowly).toEqual([]);
    expect(await cacheNames()).toEqual([]);
  },
);
