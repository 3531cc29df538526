// @module-tag slow

// What a lesson's page shows, collapses and scrolls to, and in which language.

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { extractRuns } from '../../../src/page/player/runs.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import type { Moment } from '../../../src/simulator/picture/picture.ts';
import { axeFindings, phone, useBrowser } from '../../support/browser/browser.ts';
import { servePlayground, startOpen, traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();

/** Selects what a moment changes. A violation or a lost reply takes priority. */
function changedParts({ changes, message, breaches }: Moment): string[] {
  if (breaches?.some(({ subjects }) => subjects.length > 0)) return ['[data-alarm=true]'];
  if (message?.differs) return ['.place-exchange'];
  return changes.flatMap((change) => {
    if (change.kind === 'row') return `[data-table=${change.table}] tr[data-sign]`;
    if (change.kind === 'record') return `[data-topic="${change.topic}"] [data-new=true]`;
    if (change.kind === 'committed') return '.place-pin[data-new=true]';
    const row = change.kind === 'transaction' && change.rows?.at(-1);
    return row ? `[data-table=${row.table}] [data-session="${change.session}"]` : [];
  });
}

function wantedParts(moment: Moment): string[] {
  const currentLine = moment.message && moment.code?.line ? ['.code [aria-current][data-tone] .code-line'] : [];
  return [...currentLine, ...changedParts(moment)];
}

/** Presses Next to the end, and lists the parts that are off screen or covered at their moment. */
function findHiddenParts(page: Page, parts: string[][]): Promise<string[]> {
  return page.locator('html').evaluate(async (html, parts) => {
    const one = (selector: string) => html.querySelector<HTMLElement>(selector);
    const isSeen = (element: Element | null) => {
      const { top = 0, bottom = 0, left = 0, right = 0 } = element?.getBoundingClientRect() ?? {};
      const area = element?.closest('.place-servers, .code, .place-exchange');
      return [top + 2, bottom - 2].every((y) => area?.contains(document.elementFromPoint((left + right) / 2, y)));
    };
    const hidden: string[] = [];
    for (let screen = '0'; screen !== 'end';) {
      (one('[data-answer]:enabled, [data-action=expand]') ?? one('[data-action=next]'))?.click();
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
      screen = one('.player')?.dataset.screen ?? '';
      const [first = 0, last] = screen.split('-').map(Number);
      const wanted = last
        ? parts
            .slice(first - 1, last)
            .flat()
            .filter((part) => part.endsWith('[data-sign]'))
        : parts[first - 1];
      hidden.push(...(wanted ?? []).filter((part) => !isSeen(one(part))).map((part) => `${screen}: ${part}`));
      const text = one('.side-text');
      if (text && text.scrollHeight > text.clientHeight + 1) hidden.push(`${screen}: the end of the text`);
    }
    return hidden;
  }, parts);
}

for (const { lesson } of bundledCourse().path ?? []) {
  const tags = lesson.id === 'two-billings-race' ? [] : ['matrix'];

  it(`${lesson.id} keeps each change on a phone's screen`, { tags }, async () => {
    const address = await writePage([lesson.id]);
    for (const { id, picture } of extractRuns([await traceOf([lesson.id])])) {
      for (const lang of ['en', 'ru']) {
        const page = await open(`${address}#run=${id}&lang=${lang}`, { viewport: phone });
        expect.soft(await findHiddenParts(page, picture.moments.map(wantedParts)), `${id}, ${lang}`).toEqual([]);
      }
    }
  });
}

it('shows a routine on one screen, which the button, the timeline and a link expand', async () => {
  const address = await writePage(['relay-sends-again']);
  const page = await open(`${address}#at=7`);
  const player = new Player(page);
  const expectCaption = (text: string) =>
    expect.poll(() => page.locator('.narration-caption').textContent()).toContain(text);
  await player.part('next').click();
  await expectCaption('Steps 8–13 of');
  expect(await page.locator('tr[data-sign]').count()).toBe(2);
  expect(await axeFindings(page)).toEqual([]);
  await player.part('next').click();
  await expectCaption('Step 14 of');
  await player.part('back').click();
  await player.part('expand').click();
  await expectCaption('Step 8 of');
  await page.goto(`${address}#at=17`);
  await expectCaption('Step 17 of');
  await player.jumpTo(11);
  await expectCaption('Step 11 of');
});

it('says once that several violations are intended', async () => {
  const page = await open(`${await writePage(['split-transaction-bug'])}#at=end`);
  expect(await page.getByText('on purpose').count()).toBe(1);
});

it('only counts a long list of invariants that hold, until the reader expands it', async () => {
  const page = await open(`${await writePage(['duplicate-900'])}#at=end`);
  const holding = page.locator('[data-verdict=holds]:visible');
  expect(await holding.count()).toBe(0);
  await page.getByText('All 7 invariants hold').click();
  expect(await holding.count()).toBe(7);
});

const expectLanguage = (page: Page, lang: string) =>
  page.locator(`button[lang=${lang}][aria-pressed=true]`).waitFor({ state: 'attached' });

it("follows the browser's language, unless the link or the reader chooses another", async () => {
  const address = await servePlayground('index');
  const lesson = new URL('kafka-from-zero.html?embed', address).href;
  await expectLanguage(await open(address, { locale: 'de-DE' }), 'en');
  const page = await open(`${address}#lang=en`, { locale: 'ru-RU' });
  await expectLanguage(page, 'en');
  for (const lang of ['ru', 'en']) {
    for (const url of [lesson, address]) {
      await page.goto(url);
      await expectLanguage(page, lang);
    }
    await page.locator('button[lang=en]').click();
  }
});

it.each([
  ['ru', []],
  ['en', ['--lang', 'en']],
])('a Russian browser gets %s from open %j', async (lang, flags) => {
  const { address } = await startOpen(['--port', '0', ...flags]);
  await expectLanguage(await open(address, { locale: 'ru-RU' }), lang);
});
