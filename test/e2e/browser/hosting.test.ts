// @module-tag slow

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { courseFiles, serve, servePlayground, tempFolder, traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { writeSmallSite } from '../../support/browser/small-site.ts';

const open = useBrowser();
const lesson = 'commit-lost-in-network';

it.each([
  ['a frame', ''],
  ['a sandboxed frame, which has no storage', 'sandbox="allow-scripts"'],
])('plays in %s', async (_, sandbox) => {
  const folder = tempFolder();
  await writePage([lesson], folder);
  const frame = `<iframe src="lesson.html" width="720" height="600" ${sandbox}></iframe>`;
  writeFileSync(join(folder, 'index.html'), `<!doctype html><link rel="icon" href="data:,">${frame}`);
  const page = await open(await serve(folder));
  const entries = await page.evaluate('history.length');
  await new Player(page.frameLocator('iframe')).playThrough(await traceOf([lesson]));
  expect(await page.evaluate('history.length'), "steps leave the lesson's Back button alone").toBe(entries);
});

it('plays a site without the playground from a disk and in a sandboxed frame', async () => {
  const folder = await writeSmallSite(tempFolder());
  const frame = '<iframe src="index.html" width="720" height="600" sandbox="allow-scripts"></iframe>';
  writeFileSync(join(folder, 'frame.html'), `<!doctype html><link rel="icon" href="data:,">${frame}`);
  const fromDisk = await open(`${pathToFileURL(folder)}/index.html`);
  const framed = (await open(`${await serve(folder)}frame.html`)).frameLocator('iframe');
  for (const root of [fromDisk, framed]) {
    expect(await root.locator('.invitation').count()).toBe(0);
    await root.getByRole('link', { name: 'Start the first lesson' }).click();
    const player = new Player(root);
    await player.part('place').waitFor();
    await player.playThrough(await traceOf(['duplicate-900']));
  }
  await new Player(fromDisk).chooseLanguage('ru');
  await fromDisk.getByText('запустите «inbox-sim open»').waitFor();
  expect(await axeFindings(fromDisk)).toEqual([]);
});

it('shows the task of a challenge from a disk, and says that it needs a server', async () => {
  const folder = tempFolder();
  const paths = [...courseFiles().keys()].filter((path) =>
    /^(save-boris|index)\.html|^assets\/(player|course)/.test(path),
  );
  mkdirSync(join(folder, 'assets'));
  for (const path of paths) writeFileSync(join(folder, path), (await courseFiles().get(path)?.()) ?? '');
  const page = await open(`${pathToFileURL(folder)}/index.html`);
  await page.goto(`${pathToFileURL(folder)}/save-boris.html`);
  const served = await open(await servePlayground('save-boris'));
  await served.locator('.cm-content').first().waitFor();
  expect({
    notice: await page.getByRole('alert').textContent(),
    goal: await page.locator('.task-goal :is(p, li)').allTextContents(),
    code: await page.locator('pre').last().textContent(),
  }).toEqual({
    notice: 'To solve this challenge, you need a web server: run “inbox-sim open”, or put this folder on one.',
    goal: await served.locator('.challenge-goal :is(p, li)').allTextContents(),
    code: (await served.locator('.cm-content').last().locator('.cm-line').allTextContents()).join('\n'),
  });
  expect(await axeFindings(page)).toEqual([]);
});

it('never leads from an embedded lesson into the course inside its frame', async () => {
  const folder = await writeSmallSite(tempFolder());
  const frame = '<iframe src="duplicate-900.html?embed#at=end" width="1100" height="700"></iframe>';
  writeFileSync(join(folder, 'frame.html'), `<!doctype html><link rel="icon" href="data:,">${frame}`);
  const address = await serve(folder);
  const page = await open(`${address}frame.html`);
  const framed = page.frameLocator('iframe');
  expect(await new Player(framed).part('next').getAttribute('aria-disabled')).toBe('true');
  const link = framed.locator('.end-next a').first();
  const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await tab.waitForLoadState();
  expect([page.frames()[1]?.url(), tab.url()]).toEqual([
    `${address}duplicate-900.html?embed#at=end`,
    address + (await link.getAttribute('href')),
  ]);
});
