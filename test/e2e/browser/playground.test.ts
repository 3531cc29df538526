import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, laptop, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground, traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();
const sentences = (page: Page) => page.locator('.narration h2').allTextContents();

it('positions the diagram as the plain player does, and runs a variant that is not precomputed', async () => {
  const plain = await open(`${await writePage(['duplicate-900', '--variant', 'inbox', '--variant', 'no-inbox'])}#at=6`);
  const page = await open(`${await servePlayground('duplicate-900')}#at=6`);
  expect(await page.locator('.place').boundingBox()).toEqual(await plain.locator('.place').boundingBox());
  expect(await page.locator('.narration-caption').textContent()).toMatch(/^Step 5 of 7, action 2 of \d/);
  await new Player(page).choose('variant', 'check-then-insert');
  await page.waitForURL(/run=check-then-insert/);
  await new Player(page).playThrough(await traceOf(['duplicate-900', '--variant', 'check-then-insert']));
});

it.each([
  ['inbox-saves-boris', 'main', true],
  ['dual-write-four-outcomes', 'dual-db-first.phantom', false],
])("shows PostgreSQL's status in %s only if it covers no control", async (lesson, run, isShown) => {
  const page = await open(`${await servePlayground(lesson)}#run=${run}&lang=ru`, { viewport: laptop });
  const status = page.locator('[data-status=ready] [role=status]');
  await status.waitFor({ state: 'attached', timeout: 120_000 });
  const { x = 0, width = 0 } = (await status.boundingBox()) ?? {};
  const covered = await page
    .locator('.runs button')
    .evaluateAll(
      (buttons, [from = 0, to = 0]) =>
        buttons.map((button) => button.getBoundingClientRect()).filter(({ left, right }) => left < to && right > from),
      [x, x + width],
    );
  expect({ isShown: width > 20, covered }).toEqual({ isShown, covered: [] });
});

it('injects a fault on a line, shows it above the panel of a phone, compares it, and returns to the lesson and back', async () => {
  const page = await open(`${await servePlayground('commit-lost-in-network')}#at=14`, { viewport: phone });
  const original = await page.locator('.narration h2').textContent();
  await page.locator('.code [aria-current] button').click();
  await page.locator('dialog [data-fault=crash-after]').click();
  await page.getByText('Run with 1 change').waitFor();
  const [changed] = await sentences(page);
  const edge = (selector: string, side: 'top' | 'bottom') =>
    page.locator(selector).evaluate((element, side) => element.getBoundingClientRect()[side], side);
  expect(await edge('.playground-mark', 'top')).toBeGreaterThanOrEqual(0);
  expect(await edge('.place-exchange', 'bottom')).toBeLessThan(await edge('.playground-panel', 'top'));
  expect([await axeFindings(page), await sidewaysScroll(page)]).toEqual([[], 0]);
  await press(page, 'Compare with the original');
  await page.getByText('This is the first difference.').waitFor();
  expect(await sentences(page)).toEqual([changed, original]);
  await press(page, 'Back to the lesson');
  expect([await page.locator('.playground-mark').count(), page.url().includes('own=')]).toEqual([0, false]);
  await page.goBack();
  await page.locator('.playground-mark').waitFor();
  expect(await sentences(page)).toEqual([changed, original]);
});

it("does not intercept the editor's keys, and keeps invalid text after a reload and Back", async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#at=3&panel=write`, { colorScheme: 'dark' });
  const typed = page.locator('.cm-content').getByText('mine');
  await page.locator('.cm-content').focus();
  for (const key of ['End', 'Home', 'ArrowRight', 'Escape', 'Control+Home']) await page.keyboard.press(key);
  expect(await new Player(page).at()).toBe(3);
  await page.keyboard.insertText('mine: [\n');
  await page.locator('.write[data-status=failed]').waitFor();
  await page.reload();
  await typed.waitFor();
  await page.getByText('The diagram shows an earlier version').waitFor();
  await page.goBack();
  await page.getByText('Your other drafts (1)').click();
  expect(await typed.count()).toBe(0);
  await press(page, / · \d+ lines$/);
  await page.locator('.cm-content').press('Control+Home');
  await typed.waitFor();
  expect(await axeFindings(page)).toEqual([]);
});

it('opens and closes a panel with the keyboard', async () => {
  const page = await open(`${await servePlayground('duplicate-900')}?embed#at=3`);
  await page.locator('[data-panel=share]').press('Enter');
  await page.locator('[name=link]').waitFor();
  for (const key of ['Tab', 'Tab', 'End', 'Escape']) await page.keyboard.press(key);
  expect([
    await page.locator('.playground-panel').isVisible(),
    await page.locator(':focus').textContent(),
    await new Player(page).at(),
  ]).toEqual([false, 'Share it', 3]);
});
