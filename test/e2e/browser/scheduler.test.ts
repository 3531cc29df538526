import { expect, it } from 'vitest';
import { axeFindings, sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { bothUpdate, oneAfterTheOther, turns } from '../../support/schedule.ts';

const open = useBrowser();
const id = 'be-the-scheduler';

it('shows a lock wait, undoes a turn, continues from a file and stores the win', async () => {
  const page = await open(await servePlayground(id), readers.laptop);
  const student = new Student(page, 'laptop');
  const readBoard = () => page.locator('[data-turn], [data-table] tbody tr').allInnerTexts();
  // The first clicks arrive before PostgreSQL is ready.
  await student.runLines(turns(bothUpdate));
  const blocked = await readBoard();
  expect(blocked).toMatchInlineSnapshot(`
    [
      "billing-1: run line 8",
      "billing-2: waits for billing-1",
      "+	order-2	300",
      "uncommitted in billing-1",
      "+	order-2	300",
      "uncommitted in billing-2",
      "	Boris	1000",
      "~	Boris	700",
      "uncommitted in billing-1",
    ]
  `);
  expect(await axeFindings(page)).toEqual([]);
  await student.runLines(turns('billing-1'));
  await student.press(student.action('undo'));
  await student.waitForTurns(8);
  expect(await readBoard()).toEqual(blocked);

  const download = page.waitForEvent('download');
  await student.press(student.action('save-file'));
  await student.press(student.action('restart'));
  await student.waitForTurns(0);
  await page.locator('[type=file]').setInputFiles(await (await download).path());
  await student.waitForTurns(8);
  expect([await readBoard(), await student.storedWins()]).toEqual([blocked, []]);
  const layout = await student.layout();
  await student.runLines(turns('billing-1, billing-2'));
  expect(await student.layout()).toEqual(layout);
  expect([await student.end(), await student.storedWins()]).toEqual(['won', [id]]);
  expect(await student.primaryActions()).toEqual(['onward']);
  expect(await student.action('onward').getAttribute('href')).toMatch(/^two-billings\.html/);
});

it('stores neither a loss nor the opened solution, on a phone in ru', { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground(id)}#lang=ru`, readers.phone);
  const student = new Student(page, 'phone');
  await student.runLines(turns(oneAfterTheOther));
  expect(await student.end()).toBe('missed');
  expect(await student.primaryActions()).toEqual(['restart']);
  for (const action of ['hint', 'hint', 'solution', 'use-solution']) await student.action(action).click();
  await page.locator('[data-result=won]').waitFor();
  expect([await student.storedWins(), await sidewaysScroll(page)]).toEqual([[], 0]);
});
