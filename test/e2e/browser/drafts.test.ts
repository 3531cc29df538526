// @module-tag slow

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, phone, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { loseReply } from '../../support/browser/small-site.ts';

const open = useBrowser();
const slowly = { timeout: 120_000 };
const lesson = 'duplicate-900';

const draftNames = (page: Page) => page.locator('.playground-drafts li > :first-child').allTextContents();
const editorLines = (page: Page) => page.locator('.cm-line').allTextContents();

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

it('lists drafts by title and date, and keeps the text of each tab', async () => {
  const address = `${await servePlayground(lesson)}#panel=write`;
  const page = await open(address, { timezoneId: 'UTC' });
  await page.clock.setFixedTime('2026-03-04T15:06:00Z');
  await write(page, 'title: <b>Mine</b>', 'ControlOrMeta+a');
  const other = await page.context().newPage();
  await other.goto(address);
  await other.getByText('Your other drafts (1)').click();
  await other.getByRole('button', { name: /^<b>Mine/ }).click();
  await other.locator('.cm-content').getByText('<b>Mine</b>').waitFor(slowly);
  await write(other, ' too\nid: a', 'ControlOrMeta+End');
  await expect
    .poll(async () => [await draftNames(page), await draftNames(other)], { timeout: 20_000 })
    .toEqual([['<b>Mine</b> too Mar 4, 2026, 3:06 PM · 2 lines'], ['<b>Mine</b> Mar 4, 2026, 3:06 PM · 1 line']]);
  expect(await axeFindings(other)).toEqual([]);
  for (const tab of [page, other]) {
    await tab.reload();
    await tab.locator('.cm-content').waitFor(slowly);
  }
  expect([await editorLines(page), await editorLines(other)]).toEqual([
    ['title: <b>Mine</b>'],
    ['title: <b>Mine</b> too', 'id: a'],
  ]);
});

it.each([
  ['blocked', 'Object.defineProperty(window, "localStorage", { get() { throw new Error("SecurityError"); } })'],
  [
    'full',
    'for (let size = 2 ** 23; size >= 1; size /= 2) try { localStorage.setItem(size, "a".repeat(size)); } catch {}',
  ],
])('says at once, next to the editor of a phone, that the storage is %s', async (_, breakStorage) => {
  const page = await open(`${await servePlayground(lesson)}#panel=write`, { viewport: phone });
  await page.evaluate(`void (() => { ${breakStorage} })()`);
  await page.getByLabel('Enlarge the panel').click();
  await write(page, '# mine', 'ControlOrMeta+End');
  const warning = page.getByRole('alert').filter({ hasText: 'does not let this page store your text' });
  // A trial click fails if another element covers the warning.
  await warning.click({ trial: true, timeout: 5000 });
  expect(await page.locator('.playground-panel').locator(warning).count()).toBe(1);
});

it('opens a draft that 0.13.0 stored without a date', async () => {
  const page = await open(`${await servePlayground(lesson)}#panel=write`);
  const stored = JSON.stringify([{ id: 7, text: 'steps:\n  - [' }]);
  await page.evaluate((drafts) => localStorage.setItem('inbox-sim:texts:duplicate-900:inbox-sim', drafts), stored);
  await page.reload();
  await page.getByText('Your other drafts (1)').click();
  await page.getByRole('button', { name: 'Draft 7 2 lines' }).click();
  await expect.poll(() => editorLines(page), slowly).toEqual(['steps:', '  - [']);
});
