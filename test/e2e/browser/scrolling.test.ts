// @module-tag slow

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();

const stageOffsets = (page: Page) =>
  page.locator('.side-place').evaluateAll((stages) => stages.map(({ scrollTop }) => scrollTop));

it('scrolls both sides of a comparison together, although one is taller', async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#run=inbox&vs=no-inbox&at=9`, {
    viewport: { width: 1280, height: 640 },
  });
  const player = new Player(page);
  await page.locator('[data-sides="2"]').waitFor({ timeout: 120_000 });
  const offsets: number[][] = [];
  while (!(await player.part('end').count())) {
    offsets.push(await stageOffsets(page));
    await player.part('next').click();
  }
  expect(offsets).toEqual(offsets.map(([left]) => [left, left]));
  expect(Math.max(...offsets.flat())).toBeGreaterThan(0);

  await player.part('back').click();
  for (const [side, distance, expected] of [
    [0, -1000, 0],
    [1, 100, 100],
    [0, -30, 70],
  ] as const) {
    await page
      .locator('.side-place')
      .nth(side)
      .hover({ position: { x: 5, y: 5 } });
    await page.mouse.wheel(0, distance);
    await expect.poll(() => stageOffsets(page)).toEqual([expected, expected]);
  }
});

/** Whether each element is completely visible, and not clipped by a box that scrolls. */
function areInView(page: Page, selector: string): Promise<boolean[]> {
  return page.locator(selector).evaluateAll((elements) =>
    elements.map((element) => {
      const { left, top, bottom } = element.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) => element.contains(element.ownerDocument.elementFromPoint(left + 12, y)));
    }),
  );
}

it.each([
  ['duplicate-900', '12a', '.place-row', 2],
  ['inbox-saves-boris', '12a', '[data-table=inbox] .place-row', 2],
  ['processed-events', '31a', '.place-row', 2],
  ['kafka-from-zero', '11a', '[data-member=":kafka"] .place-title', 1],
])('shows a question of %s with the data that it asks about, on a small phone', async (lesson, at, data, count) => {
  const page = await open(`${await servePlayground(lesson)}#at=${at}`, {
    viewport: { width: 360, height: 640 },
    hasTouch: true,
  });
  await page.locator('#question').waitFor();
  await expect.poll(() => areInView(page, data)).toEqual(Array(count).fill(true));
  expect(await areInView(page, '#question, [data-answer]')).toEqual([true, true, true, true]);
  expect(await axeFindings(page)).toEqual([]);
});
