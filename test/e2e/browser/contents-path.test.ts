import { expect, it } from 'vitest';
import { courseChallenges, courseLessons } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { axeFindings, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { startOpen } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();

it('navigates from the contents through a lesson to its challenge, and shows learning path progress', async () => {
  const { address } = await startOpen(['--port', '0']);
  const page = await open(address, { viewport: phone });
  const player = new Player(page);
  await page.getByText('11 lessons, about 115 minutes').waitFor();
  const firstScreen = await Promise.all(['.duplicate', '.start'].map((part) => page.locator(part).boundingBox()));
  for (const box of firstScreen) expect((box?.y ?? Number.NaN) + (box?.height ?? 0)).toBeLessThan(phone.height);
  await page.getByRole('link', { name: 'Start the first lesson' }).click();
  await player.part('next').waitFor();
  expect(await page.locator('[data-position]').textContent()).toBe('Lesson 1 of 11');
  await player.walkTo('end');
  await player.part('next').click();
  await page.waitForURL(/make-boris-pay-twice\.html/);

  await page.goto(address);
  expect(await page.locator('.start').getAttribute('href')).toBe(`${address}make-boris-pay-twice.html#lang=en`);
  expect(await page.locator('.intro .totals').textContent()).toBe('Learning path: ~111 min left');
  expect([await axeFindings(page), await sidewaysScroll(page)]).toEqual([[], 0]);

  const path = { ...bundledCourse(), chapters: [] };
  const [done, wins] = [courseLessons(path), courseChallenges(path)].map((entries) => entries.map(({ id }) => id));
  const progress = { done, wins: wins?.slice(1), solutions: wins?.slice(0, 1) };
  await page.evaluate(`localStorage.setItem('inbox-sim:progress:inbox-sim', '${JSON.stringify(progress)}')`);
  await page.reload();
  expect(await page.locator('[data-won]').count()).toBe(12);
  expect(await page.locator('.intro .totals').textContent()).toBe(
    'You finished the learning path. The rest is optional.',
  );

  const optional = page.locator('#concurrency [data-challenge]');
  expect(await optional.locator('b').textContent()).toBe('');
  const withOptionalWin = JSON.stringify({ ...progress, wins: [...(progress.wins ?? []), 'outlive-the-lease'] });
  await page.evaluate(`localStorage.setItem('inbox-sim:progress:inbox-sim', '${withOptionalWin}')`);
  await page.reload();
  expect(await optional.locator('b').textContent()).toBe('won');
  await optional.getByRole('link', { name: 'Make the lease safe' }).click();
  expect(await page.locator('[data-position]').textContent()).toBe('Chapter 6 · challenge');
  expect(await page.locator('[data-action=skip]').getAttribute('href')).toBe('dual-write-four-outcomes.html#lang=en');
});
