// @module-tag slow

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { loseReply } from '../../support/browser/small-site.ts';

const open = useBrowser();

async function shownLanguage(page: Page, ready: string): Promise<string | null> {
  await page.locator(ready).first().waitFor({ timeout: 120_000 });
  return page.locator('header button[lang][aria-pressed=true]').getAttribute('lang');
}

it('keeps the chosen language on Back and Forward, between pages', async () => {
  const page = await open(`${await servePlayground('index')}#lang=en`);
  const languages: (string | null)[] = [];
  await page.locator('a.start').click();
  await new Player(page).chooseLanguage('ru');
  await page.goBack();
  languages.push(await shownLanguage(page, 'a.start'));
  await page.reload();
  languages.push(await shownLanguage(page, 'a.start'));
  await new Player(page).chooseLanguage('en');
  await page.goForward();
  languages.push(await shownLanguage(page, '.place'));
  expect(languages).toEqual(['ru', 'ru', 'en']);
});

it('keeps the chosen language on Back within the playground, until a link names another', async () => {
  const address = await servePlayground('duplicate-900');
  const page = await open(`${address}#lang=en&panel=break`);
  const languages: (string | null)[] = [];
  await loseReply(page);
  await new Player(page).chooseLanguage('ru');
  await page.goBack();
  languages.push(await shownLanguage(page, '.playground:not(:has(.playground-mark))'));
  await page.goto(`${address}#lang=en&at=2`);
  languages.push(await shownLanguage(page, '[data-screen="2"]'));
  await page.goto(`${address}#lang=en&at=3`);
  await page.goBack();
  languages.push(await shownLanguage(page, '[data-screen="2"]'));
  expect(languages).toEqual(['ru', 'en', 'en']);
});
