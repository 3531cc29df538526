import type { Page } from 'playwright-core';
import type { Language } from '../../../src/common/model/text.ts';
import { playgroundAssets } from '../../../src/course/commands/pages/playground-assets.ts';
import { writeSite } from '../../../src/course/commands/pages/site-folder.ts';
import { courseSite } from '../../../src/course/site/site.ts';
import { courseLessons } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { courseFiles, traceOf } from './files.ts';

/** Writes a site of two lessons. Another `release` gives the playground's folder another name. */
export async function writeSmallSite(folder: string, release = 1, lang: Language = 'en'): Promise<string> {
  const real = playgroundAssets();
  const files = new Map([...real.files.keys()].map((name) => [name, courseFiles().get(real.folder + name)!]));
  const { path: _, ...course } = bundledCourse();
  const lessons = courseLessons(bundledCourse()).filter(({ id }) => id === 'duplicate-900' || id === 'two-events-901');
  const site = courseSite(
    { ...course, chapters: [{ id: 'twice', title: course.title, lessons }] },
    { lang, assets: { folder: `assets/lab-${release}/`, files }, storesAllLessons: true },
    async (lesson) => ({ traces: [await traceOf([lesson])], source: { lesson }, variants: [], asWritten: true }),
  );
  await writeSite(site, folder, {}, () => {});
  return folder;
}

/** Chooses a fault in the open Break panel, and waits for the verdict on the changed run. */
export async function loseReply(page: Page): Promise<string | null> {
  await page
    .locator('.break')
    .getByRole('button', { name: 'The reply is lost', exact: true })
    .click({ timeout: 120_000 });
  await page.locator('.break-changes').waitFor();
  return page.locator('.break [data-result]').getAttribute('data-result');
}
