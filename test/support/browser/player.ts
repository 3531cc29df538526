// Operates the player. Only this file and `state.ts` know its markup.

import type { FrameLocator, Page } from 'playwright-core';
import { expect } from 'vitest';
import type { TraceDocument } from '../../../src/simulator/json-trace/document.ts';
import { extractPictures } from '../../../src/simulator/json-trace/pictures.ts';
import { finalState, shownState } from './state.ts';

const selectors = {
  place: '.place',
  next: '[data-action=next]',
  back: '[data-action=back]',
  compare: '[data-action=compare]',
  expand: '[data-action=expand]',
  answers: '[data-answer]',
  end: '[data-end]',
  breach: '.narration-breach',
  wait: '[data-waiter]',
  difference: '[data-differs=true]',
};

export class Player {
  readonly root: Page | FrameLocator;

  constructor(root: Page | FrameLocator) {
    this.root = root;
  }

  part(name: keyof typeof selectors) {
    return this.root.locator(selectors[name]);
  }

  async openTimeline(): Promise<void> {
    const button = this.root.locator('[data-action=timeline]');
    if ((await button.getAttribute('aria-expanded')) === 'false') await button.click();
  }

  /** Presses a column of the timeline. */
  async jumpTo(at: number, gesture: 'click' | 'tap' = 'click'): Promise<void> {
    await this.openTimeline();
    await this.root.locator(`[data-moment="${at}"]`)[gesture]();
  }

  /** How many moments have been played. */
  async at(): Promise<number> {
    return Number(await this.part('place').first().getAttribute('data-at'));
  }

  async chooseLanguage(lang: string): Promise<void> {
    await this.root.locator(`button[lang=${lang}]`).click();
  }

  async chooseBranch(index: number): Promise<void> {
    await this.root.locator('button[name=branch]').click();
    await this.root.locator('.runs-list button').nth(index).click();
  }

  /** Chooses `value` in the list of variants, or in that of the second side. */
  async choose(list: 'variant' | 'side', value: string): Promise<void> {
    await this.root.locator(`button[name=${list}]`).last().click();
    await this.root.locator(`.runs-list button[value="${value}"]`).click();
  }

  /**
   * Goes forward until `goal` appears, expands each routine, and picks the first answer of each quiz. Runs inside the
   * page for speed.
   */
  walkTo(goal: keyof typeof selectors) {
    return this.root.locator('html').evaluate(
      async (html, { goal, place, answers, expand, next }) => {
        const screens: { at: number; sideways: number; text: string }[] = [];
        while (screens.length < 2000) {
          if (!html.querySelector(expand))
            screens.push({
              at: Number(html.querySelector(place)?.getAttribute('data-at')),
              sideways: html.scrollWidth - html.clientWidth,
              text: html.querySelector('#app')?.textContent ?? '',
            });
          if (html.querySelector(goal)) return screens;
          (
            html.querySelector<HTMLElement>(`${answers}:enabled, ${expand}`) ?? html.querySelector<HTMLElement>(next)
          )?.click();
          await new Promise((resolve) => setTimeout(resolve));
        }
        throw new Error(`${goal} never appeared; the player is at moment ${screens.at(-1)?.at}`);
      },
      { ...selectors, goal: selectors[goal] },
    );
  }

  /** Plays every moment of every branch, compares each last state with the trace, and returns all text shown. */
  async playThrough(trace: TraceDocument): Promise<string> {
    const pictures = extractPictures(trace);
    const texts: string[] = [];
    for (const [index, { branch, final }] of [trace, ...trace.branches].entries()) {
      if (index > 0) await this.chooseBranch(index);
      await this.root.locator('body').press('Home');
      const screens = await this.walkTo('end');
      const name = branch ?? trace.scenario.id;
      const moments = pictures[index]?.moments.map((_, at) => at + 1) ?? [];
      expect.soft([...new Set(screens.map(({ at }) => at))], `${name}: moments`).toEqual([0, ...moments]);
      const tooWide = screens
        .filter(({ sideways }) => sideways > 0)
        .map(({ at, sideways }) => `${sideways}px at ${at}`);
      expect.soft(tooWide.join(', '), `${name}: sideways scroll`).toBe('');
      expect.soft(await shownState(this.part('place')), `${name}: last state`).toEqual(finalState(final));
      texts.push(...screens.map(({ text }) => text));
    }
    const text = texts.join('\n');
    expect.soft(text.match(/.{0,30}(undefined|NaN|\[object Object]).{0,30}/)?.[0]).toBeUndefined();
    return text;
  }
}
