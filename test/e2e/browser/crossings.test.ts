// @module-tag slow

// No arrow or label crosses a text, in any step of the learning path.

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { courseChallenges } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { bundledScenario } from '../../support/bundled.ts';
import { inspectRun } from './crossings.ts';

const open = useBrowser();
const course = bundledCourse();
const sample = ['relay-sends-again ru', 'save-boris ru'];
/** The narrowest and the widest stage next to a task, and a width between them. */
const stageWidths = [630, 740, 850];

/** Checks the displayed run on a laptop, with the stage at its own width and at each of `widths`, and on a phone. */
async function checkRun(page: Page, name: string, widths: readonly number[] = []): Promise<void> {
  await page.setViewportSize(readers.laptop.viewport);
  const { crossings, links } = await inspectRun(page);
  expect.soft(crossings, `${name} on a laptop`).toEqual([]);
  expect(links).not.toEqual([]);
  // A layout must not avoid a crossing by leaving an arrow out.
  const expected = { crossings: [], links };
  const setWidth = (width: string) =>
    page.locator('.sides').evaluate((sides, value) => sides.style.setProperty('width', value), width);
  for (const width of widths) {
    await setWidth(`${width}px`);
    expect.soft(await inspectRun(page), `${name} at ${width}px`).toEqual(expected);
  }
  await setWidth('');
  await page.setViewportSize(readers.phone.viewport);
  if (await page.locator('.challenge-task').isVisible()) await page.locator('[data-watch]:visible').first().click();
  expect.soft(await inspectRun(page), `${name} on a phone`).toEqual(expected);
}

for (const lang of ['ru', 'en']) {
  const isSample = (id: string) => sample.includes(`${id} ${lang}`);
  const options = (id: string) => ({ tags: isSample(id) ? [] : ['matrix'] });
  const openPage = async (id: string) => open(`${await servePlayground(id)}#lang=${lang}`, readers.laptop);

  for (const { lesson } of course.path ?? []) {
    it(`${lang}: the lesson ${lesson.id}`, options(lesson.id), async () => {
      const page = await openPage(lesson.id);
      for (const branch of bundledScenario(lesson.id).branches.keys()) {
        if (branch > 0) await new Player(page).chooseBranch(branch);
        await checkRun(page, `branch ${branch + 1}`);
      }
    });
  }

  for (const { id } of courseChallenges(course).filter(({ challenge }) => challenge === 'mend')) {
    it(`${lang}: the starter's loss in ${id}`, options(id), async () => {
      const page = await openPage(id);
      expect(await new Student(page, 'laptop').attack()).toBe('lost');
      expect(await page.locator('[data-unused]').count(), 'tables left out').toBe(0);
      await checkRun(page, 'the loss', isSample(id) ? stageWidths.slice(-1) : stageWidths);
    });
  }
}
