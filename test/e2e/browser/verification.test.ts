import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import type { Language } from '../../../src/common/model/text.ts';
import { renderVerificationHtml } from '../../../src/verify/report/page/document.ts';
import type { ReportedVerification } from '../../../src/verify/report/verdict.ts';
import { axeFindings, laptop, phone, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { tempFolder } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { ofFile } from '../../support/verify/result-fixtures.ts';
import { hostileRun, hostileText, wholeRun } from '../../support/verify/whole-run.ts';

const open = useBrowser();

function write(ending: ReportedVerification = wholeRun, lang: Language = 'en'): string {
  const file = join(tempFolder(), 'verification.html');
  writeFileSync(file, renderVerificationHtml(ending, ofFile, lang));
  return pathToFileURL(file).href;
}

it('a reader follows a cell to its bug, steps through the timeline by keyboard, and comes back', async () => {
  const page = await open(write(), { viewport: laptop });
  await page.locator('[data-schedule="4d"]').click();
  expect(await page.locator(':target [aria-current=true]').textContent()).toContain('(4d)');
  const link = page.locator(':target .report-button');
  await link.focus();
  const top = await page.evaluate('scrollY');
  await link.press('Enter');
  const player = new Player(page);
  await player.part('next').waitFor();
  expect(await page.locator('#report').isVisible()).toBe(false);
  await page.keyboard.press('Enter');
  await expect.poll(() => player.at()).toBe(1);
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => player.at()).toBe(2);
  expect((await player.walkTo('end')).at(-1)?.text).toContain('order-events');
  await page.goBack();
  await expect.poll(() => page.locator('#bug-2 .report-button:focus').count()).toBe(1);
  expect(await page.evaluate('scrollY')).toBe(top);
});

it('keeps the language between the report and a timeline', async () => {
  const page = await open(write(), { viewport: laptop });
  await page.locator('[data-language]').click();
  await page.getByRole('link', { name: 'Матрица сбоев' }).click();
  await page.locator('[data-schedule="hold-4"]').click();
  await page.locator(':popover-open [data-story]').click();
  await page.getByRole('link', { name: 'Все результаты' }).click();
  await expect.poll(() => page.locator('[data-schedule="hold-4"]:focus').count()).toBe(1);
  expect(await page.title()).toContain('Проверка service.yaml');
});

it('a link opens the timeline of a schedule with two faults', async () => {
  const page = await open(write());
  await page.locator('[data-schedule="1a+1a"]').click();
  await page.locator('[data-story="1a+1a"]').click();
  await page.reload();
  expect(await page.locator('.player h1').textContent()).toContain('Schedule 1a+1a');
});

it('the verdict, the bugs and the map need no JavaScript', async () => {
  const page = await open(write(), { javaScriptEnabled: false });
  expect(await page.locator('.report-verdict').textContent()).toContain('2 bugs');
  await page.locator('[data-schedule="3b"]').click();
  expect(await page.locator(':popover-open').textContent()).toContain('Schedule 3b');
  await page.keyboard.press('Escape');
  await page.locator('[data-schedule="1c"]').click();
  expect(await page.locator(':target h3').textContent()).toContain('Duplicated in stock');
  expect(await page.locator('[data-story]:visible').count()).toBe(0);
});

it('markup from the service stays text', async () => {
  const page = await open(write(hostileRun()), { viewport: phone });
  expect(await page.locator('#bug-1').textContent()).toContain(hostileText);
  expect(await sidewaysScroll(page)).toBe(0);
  await page.locator('#bug-1 .report-button').click();
  await new Player(page).part('next').waitFor();
  expect((await new Player(page).walkTo('end')).at(-1)?.text).toContain(hostileText);
  expect(await page.locator('img').count()).toBe(0);
});

it.each([
  ['en', 'light', laptop],
  ['ru', 'light', laptop],
  ['ru', 'dark', phone],
] as const)('the report is accessible and fits (%s, %s)', async (lang, colorScheme, viewport) => {
  const page = await open(write(wholeRun, lang), { colorScheme, viewport });
  expect(await axeFindings(page)).toEqual([]);
  expect(await sidewaysScroll(page)).toBe(0);
});
