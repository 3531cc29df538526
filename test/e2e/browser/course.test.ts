// @module-tag slow

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { axeFindings, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { serve, startOpen, tempFolder } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { loseReply } from '../../support/browser/small-site.ts';
import { cli } from '../../support/cli.ts';
import { ownCourseFiles } from '../../support/course.ts';
import { writeFiles } from '../../support/write-files.ts';

const open = useBrowser();

/** Two courses with the same lessons, on one host below a path. */
async function twoCourses(): Promise<{ cwd: string; address: string }> {
  const cwd = tempFolder();
  const rest = 'title: Курс\nchapters: [{title: Глава, lessons: [lessons/first.yaml, lessons/last.yaml]}]\n';
  const homework = 'homework: [{title: Your turn, text: Write <it>., commands: inbox-sim check ./it}]';
  writeFiles(cwd, {
    ...ownCourseFiles,
    'spring.yaml': `id: spring\n${rest}${homework}`,
    'autumn.yaml': `id: autumn\n${rest}`,
  });
  for (const id of ['spring', 'autumn'])
    expect((await cli(['site', `public/${id}`, '--course', `${id}.yaml`], { cwd })).code).toBe(0);
  return { cwd, address: await serve(join(cwd, 'public')) };
}

it('stores progress per course, links to the homework, and exports results for the class table', async () => {
  const { cwd, address } = await twoCourses();
  writeFiles(cwd, { 'public/index.html': '<link rel="icon" href="data:,">' });
  const page = await open(address, { viewport: phone });
  await page.goto(`${address}spring/`);
  const player = new Player(page);
  await page.getByRole('link', { name: 'Start the first lesson' }).click();
  await player.part('next').waitFor();
  await player.walkTo('answers');
  await player.part('answers').nth(1).click();
  await player.walkTo('end');
  await page.getByRole('link', { name: 'Lesson last' }).click();
  await page.waitForURL(/last\.html/);
  await player.part('next').waitFor();
  await player.walkTo('end');
  await page.getByRole('link', { name: 'Homework' }).waitFor();
  await player.part('next').click();
  await page.getByText('Write <it>.').waitFor();
  const states = () => page.locator('.state').allTextContents();
  expect(await states()).toEqual(['✓ read · 1 of 1 answered, 1 correct', '✓ read · 1 of 1 answered, 0 correct']);
  expect([await axeFindings(page), await sidewaysScroll(page)]).toEqual([[], 0]);

  await page.getByLabel('Your name').fill(' Анна / П. ');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Save my results').click()]);
  expect(download.suggestedFilename()).toBe('spring-Анна-П.json');
  await download.saveAs(join(cwd, 'results/a.json'));
  const { out } = await cli(['results', 'results', '--course', 'spring.yaml'], { cwd });
  expect(out).toMatch(/^Анна \/ П\. +2 +2 +1 +50 +-$/m);

  await page.goto(`${address}autumn/`);
  expect(await states()).toEqual(['', '']);
  await page.goto(`${address}spring/`);
  page.once('dialog', (dialog) => dialog.accept());
  await page.getByText('Reset my progress').click();
  expect(await states()).toEqual(['', '']);

  await page.addInitScript('Object.defineProperty(window, "localStorage", { get() { throw new Error("denied"); } })');
  await page.reload();
  await page.getByRole('note').getByText('does not let the site store anything').waitFor();
  await page.getByRole('link', { name: 'Start the first lesson' }).click();
  await player.part('next').waitFor();
  await player.walkTo('end');
});

it('has room for a chapter number of two digits in the sidebar', async () => {
  const { address } = await twoCourses();
  const page = await open(`${address}spring/`, { viewport: { width: 1920, height: 1080 } });
  const spare = await page.evaluate(`{
    const { paddingLeft, font } = getComputedStyle(document.querySelector('nav ol'));
    const canvas = Object.assign(document.createElement('canvas').getContext('2d'), { font });
    parseFloat(paddingLeft) - canvas.measureText('10. ').width;
  }`);
  expect(spare).toBeGreaterThanOrEqual(0);
});

it('runs a custom lesson with its SQL file in the playground', async () => {
  const cwd = tempFolder();
  writeFiles(cwd, ownCourseFiles);
  const { address } = await startOpen(['two-events-901', '--course', cwd, '--port', '0']);
  const page = await open(`${address}#panel=break&at=1`);
  expect(await loseReply(page)).not.toBeNull();
  expect(await page.title()).toBe('Lesson two-events-901');
});
