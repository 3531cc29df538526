import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { laptop, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();
const tools = '[data-panel], [data-action=timeline], [data-action=glossary], .engine-status, button.code-line';
const countVisible = (page: Page, selector: string) => page.locator(`:is(${selector}):visible`).count();
const measureCards = (page: Page) =>
  page.locator('[data-member]').evaluateAll((cards) => cards.map((card) => card.getBoundingClientRect().toJSON()));

it('opens with the story, adds each element when the story needs it, and keeps the tools after the end', async () => {
  const page = await open(await servePlayground('kafka-from-zero'), { viewport: laptop });
  const player = new Player(page);
  expect(await page.locator('.narration h2').textContent()).toMatch(/^shop takes orders/);
  await page.locator('.place-stage[style*=min-height]').waitFor();
  const cards = await measureCards(page);
  for (const [at, selector] of [
    [3, '[data-log-end=true], .place-topic > .place-caption'],
    [5, '[data-pin=position]'],
    [6, '[data-table=payments], [data-line="1"]'],
    [7, '[data-pin=committed], [data-line="2"]'],
  ] as const) {
    while ((await player.at()) < at) {
      expect(await countVisible(page, `${selector}, ${tools}`), selector).toBe(0);
      await page.keyboard.press('ArrowRight');
    }
    expect(await countVisible(page, selector), selector).toBe(selector.split(',').length);
    expect(await measureCards(page)).toEqual(cards);
  }
  await player.walkTo('end');
  await page.keyboard.press('Home');
  await expect.poll(() => measureCards(page)).toEqual(cards);
  expect(await countVisible(page, '[data-panel]')).toBe(4);
  await page.reload();
  await page.locator('[data-panel=break]').waitFor();
});

it('opens a link to a step or a panel', async () => {
  const page = await open(`${await servePlayground('kafka-from-zero')}#at=7`, { viewport: laptop });
  expect([await new Player(page).at(), await countVisible(page, '[data-pin]')]).toEqual([7, 2]);
  await page.evaluate('location.hash = "at=2&panel=share"');
  await page.locator('[data-panel=share][aria-expanded=true]').click();
  expect([await new Player(page).at(), await countVisible(page, '[data-panel]')]).toEqual([2, 4]);
});

it("opens a later lesson with its first step's remark, and does not repeat it", async () => {
  const page = await open(await servePlayground('relay-sends-again'), { viewport: laptop });
  expect(await page.locator('.narration h2').textContent()).toMatch(/^We go back to the moment/);
  await page.keyboard.press('ArrowRight');
  expect(await page.locator('.narration').textContent()).not.toContain('We go back');
});
