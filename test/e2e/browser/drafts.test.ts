// @module-tag slow

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.js';
import { servePlayground } from '../../support/browser/files.js';
import { loseReply } from '../../support/browser/small-site.js';

const open = useBrowser();
const slowly = { timeout: 120_000 };
const lesson = 'duplicate-900';

const draftNames = (page: Page) => page.locator('.playground-drafts li > :first-child').allTextContents();

async function write(page: Page, text: string, where: 'ControlOrMeta+a' | 'ControlOrMeta+End'): Promise<void> {
  await page.locator('.cm-content').press(where, slowly);
  await page.keyboard.insertText(text);
}

it('says that typing discards an injected fault, and restores it without losing the text', async () => {
  const page = await open(`${await servePlayground(lesson)}#panel=break`);
  const state = async () => ({
    mark: await page.locator('.playground-mark b').textContent(),
    notices: await page.locator('.write > .playground-notice').allTextContents(),
    drafts: (await draftNames(page)).length,
  });
  await loseReply(page);
  await page.locator('[data-panel=write]').click();
  await page.locator('.cm-content').waitFor();
  const withFault = { mark: 'Run with 1 change', notices: ['Editing the text discards your changes from “Break it”.'] };
  expect(await state()).toEqual({ ...withFault, drafts: 0 });
  await write(page, '# mine', 'ControlOrMeta+End');
  await page.locator('.write[data-status=played]').waitFor(slowly);
  expect(await state()).toEqual({
    mark: 'Your text',
    notices: ['This text runs without your changes from “Break it”. Go back to them'],
    drafts: 0,
  });
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole('button', { name: 'Go back to them' }).click();
  await page.locator('.write[data-status=untouched][data-checked=true]').waitFor(slowly);
  expect(await state()).toEqual({ ...withFault, drafts: 1 });
});
