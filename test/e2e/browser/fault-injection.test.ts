import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { axeFindings, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.js';
import { servePlayground } from '../../support/browser/files.js';
import { Player } from '../../support/browser/player.js';

const open = useBrowser();

const press = (page: Page, name: string) => page.locator('.break').getByRole('button', { name, exact: true }).click();
const changes = (page: Page) => page.locator('.break-changes li');

it('a new user on a phone can inject a fault and see the verdict in two taps', async () => {
  const page = await open(await servePlayground('duplicate-900'), {
    viewport: phone,
    colorScheme: 'dark',
    hasTouch: true,
  });
  await page.getByRole('button', { name: 'Break it' }).first().tap();
  await press(page, 'The reply is lost');
  const verdict = await page.locator('[data-result=holds]').boundingBox();
  expect(verdict && verdict.y + verdict.height).toBeLessThanOrEqual(phone.height);
  expect(await new Player(page).at()).toBe(9);
  expect([await axeFindings(page), await sidewaysScroll(page)]).toEqual([[], 0]);

  await press(page, 'Crash before the reply');
  await press(page, 'Restart');
  await changes(page).nth(1).waitFor();
  await page.reload();
  await changes(page).nth(1).waitFor();
  expect(await changes(page).allTextContents()).toEqual([
    'history · commit: crash before the reply',
    'restart history before step 6 of the original',
  ]);
  await press(page, 'Undo all');
  await page.locator('.break-changes').waitFor({ state: 'detached' });
  expect(await page.locator('.break [aria-pressed=true]').textContent()).toBe('No fault');
  expect(await page.locator(':focus').getAttribute('data-action')).toBe('next');
});

it("suggests a program's request, and obscures neither a fault nor the result on a phone", {
  tags: 'slow',
}, async () => {
  const page = await open(`${await servePlayground('relay-crash-after-ack')}#panel=break`, {
    viewport: phone,
    hasTouch: true,
  });
  await page.getByRole('heading', { name: 'Choose a fault' }).waitFor();
  await press(page, 'The request is lost');
  const verdict = await page.locator('[data-result=holds]').boundingBox();
  const faults = await page.locator('.break-faults').boundingBox();
  expect(faults && faults.y + faults.height).toBeLessThanOrEqual(verdict?.y ?? 0);
  expect(await changes(page).allTextContents()).toEqual(['history · commit: the request is lost']);

  await page.locator('[name=request]').selectOption('ticket-service · commit (step 4)');
  await press(page, 'The request is lost');
  await page.locator('[data-result=unchecked]').waitFor();
  await page.getByLabel('Enlarge the panel').tap();
  await press(page, 'See the result');
  await page.getByText('Invariants with nothing to check: 6').waitFor();
  expect(await page.locator('.playground-panel').getAttribute('data-large')).toBe('false');
  expect(await page.locator('[name=request] :checked').textContent()).toBe('ticket-service · commit (step 4, fault)');
  expect(await axeFindings(page)).toEqual([]);
});

it('runs SQL queries, continues past the last step, and saves the run as a scenario', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('duplicate-900')}#at=end&panel=break`);
  await page.locator('[data-part=sql] summary').click();
  const statement = page.getByLabel('SQL statement');
  await statement.fill('SELECT * FROM inbx');
  await press(page, 'Execute');
  await page.getByText('relation "inbx" does not exist').waitFor();
  await statement.fill("SELECT event_id, '<b>', NULL FROM inbox");
  await statement.press('Control+Enter');
  await page.locator('.break-rows').waitFor();
  expect(await page.locator('.break-rows td').allTextContents()).toEqual(['event-ticket-900', '<b>', 'NULL']);

  await page.locator('[data-part=processes] summary').click();
  await press(page, 'Crash history');
  await page.getByText('This result is for a different moment').waitFor();
  expect(await changes(page).allTextContents()).toEqual(['crash history after the last step']);
  expect(await axeFindings(page)).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
  expect(download.suggestedFilename()).toBe('duplicate-900-by-hand.yaml');
  expect(readFileSync(await download.path(), 'utf8')).toContain('- crash: history');
  await press(page, 'Open in the editor');
  await page.getByRole('heading', { name: 'duplicate-900, manual run' }).waitFor();
});
