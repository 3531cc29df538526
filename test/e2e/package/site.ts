import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { axeFindings, phone, sidewaysScroll, wide } from '../../support/browser/browser.js';
import { traceOf } from '../../support/browser/files.js';
import { Player } from '../../support/browser/player.js';
import { courseIds } from '../../support/bundled.js';

/** The first step of these lessons only tells the story, and replaces the start screen. */
const opensWithRemark = [
  'kafka-from-zero',
  'inbox-saves-boris',
  'marker-without-payment',
  'bookmark-before-payment',
  'outbox-keeps-the-order',
];

/** Starts at the index of the bundled course's site, reads one lesson, and opens all the others. */
export async function expectCompleteSite(page: Page): Promise<void> {
  for (const [colorScheme, viewport] of [
    ['dark', phone],
    ['light', wide],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(viewport);
    expect.soft(await axeFindings(page), colorScheme).toEqual([]);
    expect.soft(await sidewaysScroll(page)).toBe(0);
  }
  const links = await page.locator('h3 a').evaluateAll((all) => all.map((link) => (link as HTMLAnchorElement).href));
  expect(links).toHaveLength(courseIds().length);
  const player = new Player(page);
  await page.getByRole('link', { name: 'The reply to COMMIT is lost' }).click();
  await player.part('place').waitFor();
  await player.playThrough(await traceOf(['commit-lost-in-network']));
  expect.soft(await axeFindings(page)).toEqual([]);
  await page.locator('a[href^="index.html"]').first().click();
  await page.getByRole('navigation', { name: 'Advanced' }).waitFor();
  for (const link of links) {
    await page.goto(link);
    expect(await player.at(), link).toBe(opensWithRemark.some((id) => link.includes(`/${id}.html`)) ? 1 : 0);
  }
}
