// @module-tag slow

// Every lesson on a laptop and on a phone, in both languages.

import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { laptop, phone, useBrowser } from '../../support/browser/browser.ts';
import { writePage } from '../../support/browser/files.ts';
import { courseIds } from '../../support/bundled.ts';
import { lessonTags } from './sample.ts';

const open = useBrowser();
const lessons = courseIds();
const MAX_CARDS = 6;

/** Presses Next through all branches, and returns what `inspect` finds. */
function walk(page: Page, inspect: 'laptop' | 'phone'): Promise<string[]> {
  return page.locator('html').evaluate(
    async (html, { inspect, maxCards }) => {
      const one = (selector: string) => html.querySelector<HTMLElement>(selector) as HTMLElement;
      const all = (selector: string) => [...html.querySelectorAll<HTMLElement>(selector)];
      const box = (element: Element) => element.getBoundingClientRect();
      let places = '';
      const onLaptop = () => {
        const cards = all('[data-member]');
        const stage = one('.side-place');
        const mustFit = cards.length <= maxCards;
        const bottom = Math.max(
          ...all('.place-card > *, .code li, .place-exchange')
            .filter((part) => !part.matches('li') || part.ariaCurrent)
            .map((part) => box(part).bottom),
        );
        const covered = Math.round(bottom + stage.scrollTop - box(stage).bottom);
        // The summary is the longest text. It must leave the whole stage in view, with every line of code that fits a panel.
        const belowSummary = html.querySelector('[data-end]')
          ? all('.place-card, .program[data-open=true] .code li')
              .map((part) => Math.min(box(part).bottom, box(part.closest('.code-lines') ?? part).bottom))
              .map((partBottom) => Math.round(partBottom + stage.scrollTop - box(one('.side-text')).top))
          : [];
        const hidden = Math.max(0, ...belowSummary);
        const now = cards.map(({ offsetLeft, offsetTop }) => [offsetLeft, offsetTop]).join(' ');
        const hasMoved = places !== '' && places !== now;
        places = now;
        return [
          hasMoved && 'a card moved',
          mustFit && covered > 0 && `${covered}px of the stage are covered`,
          hidden > 0 && `the summary hides ${hidden}px of the stage`,
          html.scrollHeight > innerHeight && 'the page scrolls',
        ];
      };
      let order = '';
      const onPhone = () => {
        const now = all('.place-card, [data-table], [data-topic]')
          .sort((first, second) => box(first).top - box(second).top || box(first).left - box(second).left)
          .map(({ dataset }) => dataset.member ?? dataset.table ?? `${dataset.topic} ${dataset.partition}`);
        const kept = now.filter((name) => order.split('\n').includes(name)).join('\n');
        const hasMoved = order !== '' && kept !== order;
        order = now.join('\n');
        const last = all('[data-pinned=true] tr[data-row][data-sign]').at(-1);
        const isSeen = (row: Element) =>
          [box(row).top + 2, box(row).bottom - 2].every((y) => row.contains(document.elementFromPoint(100, y)));
        const isFollowed = last && !html.querySelector('[data-alarm=true], [data-differs=true]');
        return [hasMoved && 'the cards have changed places', isFollowed && !isSeen(last) && 'a new row is covered'];
      };
      const found: string[] = [];
      let branch = '';
      let isNew = true;
      for (;;) {
        const { screen } = one('.player').dataset;
        // The layout takes a few frames to settle, whereas rendering is immediate.
        if (isNew || screen === 'end') for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
        const problems = inspect === 'laptop' ? onLaptop() : onPhone();
        found.push(...problems.flatMap((problem) => (problem ? `${branch} at ${screen}: ${problem}` : [])));
        const button = all('[data-answer]')[0] ?? one('[data-action=next]');
        if (button.ariaDisabled === 'true') return found;
        button.click();
        for (let turn = 0; turn < 5; turn++) await Promise.resolve();
        isNew = screen === 'end';
        if (isNew) {
          branch = one('[name=branch]').getAttribute('value') ?? '';
          order = '';
          places = '';
        }
      }
    },
    { inspect, maxCards: MAX_CARDS },
  );
}

describe.each(lessons)('%s', (lesson) => {
  const tags = lessonTags(lesson);

  it('fits a laptop in both languages', { tags }, async () => {
    const page = await open(await writePage([lesson]), { viewport: laptop });
    // In a site, every lesson has the row with the playground's buttons.
    await page.evaluate(
      'document.querySelector(".runs") || (document.querySelector("main").style.paddingTop = "28px")',
    );
    for (const lang of ['en', 'ru']) {
      await page.evaluate(`location.hash = "lang=${lang}"`);
      await page.locator(`html[lang=${lang}] [data-screen="0"]`).waitFor();
      expect.soft(await walk(page, 'laptop'), lang).toEqual([]);
    }
  });

  it('keeps the order of its cards on a phone, and shows each new row', { tags }, async () => {
    const page = await open(await writePage([lesson, '--lang', 'ru']), { viewport: phone });
    expect(await walk(page, 'phone')).toEqual([]);
  });
});
