// No arrow or label crosses a text, in any step of the learning path.

import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { courseChallenges } from '../../../src/simulator/course/course.js';
import { bundledCourse } from '../../../src/simulator/course/current-course.js';
import { bundledScenario } from '../../support/bundled.js';
import { useBrowser } from './browser.js';
import { readers, Student } from './challenge.js';
import { findCrossings } from './crossings.js';
import { servePlayground } from './files.js';
import { Player } from './player.js';

const open = useBrowser();
const course = bundledCourse();
const sample = ['commit-lost-in-network ru', 'save-boris ru'];
/** The narrowest and the widest stage next to a task, and a width between them. */
const stageWidths = [630, 740, 850];

async function checkLesson(page: Page, branch: number): Promise<void> {
  for (const [device, { viewport }] of Object.entries(readers)) {
    await page.setViewportSize(viewport);
    expect.soft(await findCrossings(page), `branch ${branch + 1} on a ${device}`).toEqual([]);
  }
}

async function checkLoss(page: Page, widths: readonly number[]): Promise<void> {
  expect.soft(await findCrossings(page), 'laptop').toEqual([]);
  const setWidth = (width: string) =>
    page.locator('.sides').evaluate((sides, value) => sides.style.setProperty('width', value), width);
  for (const width of widths) {
    await setWidth(`${width}px`);
    expect.soft(await findCrossings(page), `a stage of ${width}px`).toEqual([]);
  }
  await setWidth('');
  await page.setViewportSize(readers.phone.viewport);
  await page.locator('[data-watch]:visible, [data-action=picture]:visible').first().click();
  expect.soft(await findCrossings(page), 'phone').toEqual([]);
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
        await checkLesson(page, branch);
      }
    });
  }

  for (const { id } of courseChallenges(course).filter(({ challenge }) => challenge === 'mend')) {
    it(`${lang}: the starter's loss in ${id}`, options(id), async () => {
      const page = await openPage(id);
      expect(await new Student(page, 'laptop').attack()).toBe('lost');
      await checkLoss(page, isSample(id) ? stageWidths.slice(-1) : stageWidths);
    });
  }
}
