// @module-tag slow

// The stage where it has little room: beside a challenge's editor, and on a small phone.

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();

/** Lists the stage's lines of text that are visible in full, and those that the edge of a pane cuts. */
function readLines(page: Page): Promise<{ whole: string[]; cut: string[] }> {
  return page.locator('.side-place').evaluate(async (stage) => {
    // The layout takes a few frames to settle.
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    const lines = { whole: [] as string[], cut: [] as string[] };
    const walker = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const text = node.textContent?.trim();
      const element = node.parentElement;
      if (!text || !element?.checkVisibility({ visibilityProperty: true })) continue;
      const range = new Range();
      range.selectNode(node);
      for (const { left, top, bottom, width } of range.getClientRects()) {
        const [isTopSeen, isBottomSeen] = [top + 3, bottom - 3].map((y) =>
          document.elementsFromPoint(left + width / 2, y).includes(element),
        );
        if (isTopSeen !== isBottomSeen) lines.cut.push(text);
        else if (isTopSeen) lines.whole.push(text);
      }
    }
    return lines;
  });
}

it.each(['the-order-sent-twice', 'wake-the-relay'])(
  'keeps the tables of %s readable at 1280x800, and scrolls its code to the current line',
  async (id) => {
    const page = await open(`${await servePlayground(id)}?embed`, { viewport: { width: 1280, height: 800 } });
    const player = new Player(page);
    await page.locator('.place-stage[style*=min-height]').waitFor();
    const zoom = await page.locator('.place-stage').evaluate((stage) => Number(stage.style.zoom));
    expect(zoom).toBeGreaterThan(0.87);
    const hiddenAt: number[] = [];
    while (!(await player.part('end').count())) {
      const { whole } = await readLines(page);
      const [number] = await page.locator('.program[data-open=true] .code [aria-current] i').allTextContents();
      if (number && !whole.includes(number)) hiddenAt.push(await player.at());
      await page.keyboard.press('ArrowRight');
    }
    expect(hiddenAt).toEqual([]);
  },
);

it.each([
  ['en', 'committed offset: 1'],
  ['ru', 'закоммичен offset 1'],
])('cuts no line of the first lesson at 360x640 in %s, and shows the bookmark at the restart', async (lang, pin) => {
  const viewport = { width: 360, height: 640 };
  const page = await open(`${await servePlayground('kafka-from-zero')}#lang=${lang}`, { viewport });
  const player = new Player(page);
  const cutLines: string[] = [];
  for (await player.part('next').click(); !(await player.part('end').count());) {
    const { whole, cut } = await readLines(page);
    const at = await player.at();
    cutLines.push(...cut.map((text) => `${at}: ${text}`));
    if (at === 10) expect.soft(whole.filter((text) => text === 'Boris')).toHaveLength(1);
    if (at === 11) expect.soft(whole).toContain(pin);
    await page.locator('[data-answer], [data-action=next]').first().click();
  }
  expect(cutLines).toEqual([]);
});
