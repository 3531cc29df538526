import { writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { renderHtml } from '../../../src/simulator/report/html/page.ts';
import { useBrowser } from '../../support/browser/browser.ts';
import { serve, tempFolder, traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();
const lesson = ['commit-lost-in-network', '--variant', 'inbox', '--variant', 'unknown-advances'];
const hash = (page: Page) => page.evaluate('location.hash');

it('stops a jump at a question, hides the result, and then checks the answer', async () => {
  const page = await open(await writePage(lesson));
  await new Player(page).jumpTo(6);
  expect(await hash(page)).toBe('#at=6a');
  expect(await page.locator('main').textContent()).not.toMatch(/same error|is executed|committed or not/);
  await page.keyboard.press('9');
  await page.keyboard.press('1');
  expect(await page.locator('[aria-live] [data-result=wrong]').textContent()).toMatch(
    /was sent.*may or may not.*same error/,
  );
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('3');
  await page.locator('[data-result=right]').waitFor();
});

it('offers a comparison at the end, and stores it in the URL', async () => {
  const page = await open(await writePage(lesson));
  await page.keyboard.press('End');
  await page.getByRole('button', { name: 'Compare with unknown-advances' }).click();
  await new Player(page).choose('side', 'inbox');
  await page.getByRole('button', { name: 'Go to the first difference' }).click();
  await new Player(page).chooseLanguage('ru');
  expect(await hash(page)).toBe('#at=9&run=unknown-advances&vs=inbox&lang=ru');
  await page.reload();
  expect(await page.locator('.narration').allTextContents()).toEqual([
    expect.stringContaining('коммитит offset 1'),
    'Это действие есть только в другом прогоне.',
  ]);
  expect(await page.locator('html').getAttribute('lang')).toBe('ru');
  await page.evaluate('location.hash = "at=999&run=%&vs=gone&lang=de"');
  await page.getByText('A support agent resolves ticket-42').waitFor();
});

it('links to a lesson of the course, and gives the command for a run that the page lacks', async () => {
  const folder = tempFolder();
  const lessons = [{ id: 'commit-never-arrived', title: { en: 'Twin', ru: 'Пара' }, address: 'twin.html' }];
  const traces = [await traceOf(['commit-lost-in-network'])];
  const next = traces[0]?.picture?.end.next.filter(({ variant }) => !variant) ?? [];
  const course = {
    id: 'c',
    index: 'all.html',
    lessons,
    lesson: 'commit-lost-in-network',
    position: { en: '', ru: '' },
    questions: [],
    next,
  };
  writeFileSync(`${folder}/index.html`, renderHtml({ traces, lang: 'ru', course }));
  const page = await open(`${await serve(folder)}#at=end`);
  expect(await page.getByRole('link', { name: 'Пара' }).getAttribute('href')).toBe('twin.html#lang=ru');
  await page.getByText('inbox-sim compare commit-lost-in-network inbox unknown-advances').waitFor();
});

it.each(['en', 'ru'])('fits a simple lesson into 1280x800 without layout shift, in %s', async (lang) => {
  const page = await open(await writePage([...lesson, '--lang', lang]), { viewport: { width: 1280, height: 800 } });
  const bottoms = new Set<number>();
  while ((await new Player(page).part('end').count()) === 0) {
    bottoms.add(await page.locator('.place').evaluate((place) => place.getBoundingClientRect().bottom));
    await page.keyboard.press('ArrowRight');
  }
  expect([...bottoms]).toHaveLength(1);
  expect(Math.max(...bottoms)).toBeLessThanOrEqual(800);
});
