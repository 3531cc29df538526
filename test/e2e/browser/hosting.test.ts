// @module-tag slow

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.js';
import { serve, tempFolder, traceOf, writePage } from '../../support/browser/files.js';
import { Player } from '../../support/browser/player.js';
import { writeSmallSite } from '../../support/browser/small-site.js';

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
