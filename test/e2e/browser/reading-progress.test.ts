// @module-tag slow

// What counts as reading a lesson, and what the page shows on the way.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { laptop, useBrowser } from '../../support/browser/browser.ts';
import { serve, tempFolder } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { readStore } from '../../support/browser/storage.ts';
import { cli } from '../../support/cli.ts';
import { writeFiles } from '../../support/write-files.ts';

const open = useBrowser();

async function openLesson(id: string, address = '') {
  const cwd = tempFolder();
  writeFiles(cwd, { 'own.yaml': `id: own\ntitle: Own\nchapters: [{title: One, lessons: [${id}, poison-record]}]` });
  expect((await cli(['site', 'public', '--course', 'own.yaml'], { cwd })).code).toBe(0);
  const page = await open(`${await serve(join(cwd, 'public'))}${id}.html${address}`, { viewport: laptop });
  const player = new Player(page);
  await player.part('next').waitFor();
  const progress = async () => (await readStore(page, 'own')).readProgress();
  return { page, player, progress };
}

it('does not count an answer that the page has shown, and marks the lesson as read at a jump to the end', async () => {
  const { page, player, progress } = await openLesson('kafka-from-zero');
  await player.walkTo('answers');
  expect(await player.part('next').getAttribute('data-minor')).toBe('true');
  await player.part('next').click();
  await player.part('back').click();
  await player.part('answers').nth(1).click();
  await page.getByText('this attempt does not count').waitFor();
  await page.keyboard.press('End');
  await player.part('end').waitFor();
  expect(await progress()).toEqual({
    done: ['kafka-from-zero'],
    revealed: [expect.stringMatching(/^kafka-from-zero\//)],
    solutions: [],
    name: '',
  });
});

it('marks a lesson as read after its first branch, and offers the other branches', async () => {
  const { page, player, progress } = await openLesson('dual-write-four-outcomes');
  await player.walkTo('end');
  expect((await progress()).done).toEqual(['dual-write-four-outcomes']);
  expect(await player.part('next').textContent()).toContain('Next lesson');
  await page.getByRole('button', { name: /Another ending/ }).click();
  await page.getByText('Branch 2 of 4').waitFor();
});

it('opens a lesson with its intro', async () => {
  const { page } = await openLesson('sequence-gap');
  expect(await page.locator('.narration h2').textContent()).toMatch(/^Two support agents update ticket-42/);
});

it('leads through the fix before the next lesson', async () => {
  const { page, player } = await openLesson('two-billings-race', '#at=end');
  expect(await page.getByText('optional').count()).toBe(0);
  await player.part('next').click();
  await page.getByText('Branch 2 of 2').waitFor();
  await player.walkTo('end');
  expect(await player.part('next').textContent()).toContain('Next lesson');
});

it('adds each card and lane when it is first used, and moves none', async () => {
  const { page, player } = await openLesson('outbox-keeps-the-order');
  const relay = page.locator('[data-member=relay]');
  const shop = page.locator('[data-member=shop]');
  const lane = page.locator('.time-names b', { hasText: /^relay$/ });
  await player.openTimeline();
  const left = (await shop.boundingBox())?.x;
  expect([await relay.isVisible(), await lane.isVisible()]).toEqual([false, false]);
  await player.walkTo('answers');
  expect([await relay.isVisible(), await lane.isVisible()]).toEqual([true, true]);
  expect((await shop.boundingBox())?.x).toBe(left);
});

it('shows all of "What to try next" on a laptop', async () => {
  const { page } = await openLesson('outbox-keeps-the-order', '#lang=ru&at=end');
  const list = await page.locator('.end-next').boundingBox();
  const text = await page.locator('.side-text').boundingBox();
  expect(list && text && list.y + list.height <= text.y + text.height + 1).toBe(true);
});
