// @module-tag slow

import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { axeFindings, phone, sidewaysScroll, useBrowser, wide } from '../../support/browser/browser.ts';
import { writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();
const lesson = 'commit-lost-in-network';

describe.each([
  { colorScheme: 'light', viewport: wide, lang: 'en' },
  { colorScheme: 'dark', viewport: phone, lang: 'ru' },
] as const)('axe-core, $colorScheme at $viewport.width', ({ lang, ...options }) => {
  it('reports no violations at the start, at a question, at a fault or at the end', async () => {
    const page = await open(await writePage([lesson, '--lang', lang]), options);
    for (const goal of ['place', 'answers', 'difference', 'end'] as const) {
      await new Player(page).walkTo(goal);
      expect.soft(await axeFindings(page), goal).toEqual([]);
    }
  });

  it.each([
    ['variants', [lesson, '--variant', 'inbox', '--variant', 'unknown-advances']],
    ['branches', ['dual-write-four-outcomes']],
  ])('reports no violations in the side-by-side view of %s', async (_, args) => {
    const page = await open(await writePage([...args, '--lang', lang]), options);
    const player = new Player(page);
    await player.part('compare').click();
    await expect.poll(() => player.part('place').count()).toBe(2);
    for (const goal of ['place', 'end'] as const) {
      await player.walkTo(goal);
      expect.soft(await axeFindings(page), goal).toEqual([]);
      expect.soft(await sidewaysScroll(page), goal).toBe(0);
    }
  });
});

async function tabTo(page: Page, target: Locator): Promise<void> {
  const focused = target.and(page.locator(':focus-visible'));
  for (let tabs = 0; tabs < 60 && (await focused.count()) === 0; tabs++) await page.keyboard.press('Tab');
  expect(await focused.count(), `Tab reaches ${target}`).toBe(1);
  expect(await focused.evaluate((element) => getComputedStyle(element).outlineStyle)).not.toBe('none');
}

it('plays a lesson and its quiz by keyboard alone', async () => {
  const page = await open(await writePage([lesson]));
  const player = new Player(page);
  await tabTo(page, player.part('next'));
  for (const [key, at] of [
    ['Enter', 1],
    ['ArrowRight', 2],
    ['ArrowLeft', 1],
    ['Home', 0],
  ] as const) {
    await page.keyboard.press(key);
    await expect.poll(() => player.at(), { message: key }).toBe(at);
  }
  for (let presses = 0; presses < 20 && (await player.part('answers').count()) === 0; presses++) {
    await page.keyboard.press('ArrowRight');
  }
  const explanation = page.getByText('would cause the same error');
  expect(await explanation.count()).toBe(0);
  await tabTo(page, player.part('answers').last());
  await page.keyboard.press('Enter');
  await explanation.first().waitFor();
  await expect.poll(() => page.locator(':focus').count(), { message: 'the focus survives the answer' }).toBe(1);
  await page.keyboard.press('End');
  await player.part('end').waitFor();
});

it('steps, answers and jumps by touch', async () => {
  const page = await open(await writePage([lesson]), { viewport: phone, hasTouch: true, isMobile: true });
  const player = new Player(page);
  for (const [button, at] of [
    ['next', 1],
    ['next', 2],
    ['back', 1],
  ] as const) {
    await player.part(button).tap();
    await expect.poll(() => player.at()).toBe(at);
  }
  await player.walkTo('answers');
  await player.part('answers').first().tap();
  await page.getByText('would cause the same error').first().waitFor();
  await player.jumpTo(2, 'tap');
  await expect.poll(() => player.at()).toBe(2);
});

it.each([
  ['no-preference', true],
  ['reduce', false],
] as const)('with prefers-reduced-motion: %s, motion is %s', async (reducedMotion, moves) => {
  const page = await open(await writePage([lesson]), { reducedMotion });
  const seen = await page.evaluateHandle(() => {
    const seen = { moves: false };
    new MutationObserver(() => {
      seen.moves ||= document.getAnimations().length > 0;
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  await new Player(page).walkTo('end');
  expect(await seen.jsonValue()).toEqual({ moves });
});
