// @module-tag slow

import type { Page } from 'playwright-core';
import { expect, inject, test } from 'vitest';
import { axeFindings, phone, sidewaysScroll, useBrowser, wide } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { serve, traceOf } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { courseIds } from '../../support/bundled.ts';
import { User } from '../../support/user.ts';
import { expectLessonAndSite } from './command-jobs.ts';

const openPage = useBrowser();

/** The first step of these lessons only tells the story, and replaces the start screen. */
const opensWithRemark = [
  'kafka-from-zero',
  'inbox-saves-boris',
  'marker-without-payment',
  'bookmark-before-payment',
  'outbox-keeps-the-order',
];

/** Starts at the index of the bundled course's site, reads one lesson, and opens all the others. */
async function expectCompleteSite(page: Page): Promise<void> {
  for (const [colorScheme, viewport] of [
    ['dark', phone],
    ['light', wide],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(viewport);
    expect.soft(await axeFindings(page), colorScheme).toEqual([]);
    expect.soft(await sidewaysScroll(page)).toBe(0);
  }
  const links = await page.locator('h3 a').evaluateAll((all) => all.map((link) => (link as HTMLAnchorElement).href));
  expect(links).toHaveLength(courseIds().length);
  const player = new Player(page);
  await page.getByRole('link', { name: 'The reply to COMMIT is lost' }).click();
  await player.part('place').waitFor();
  await player.playThrough(await traceOf(['commit-lost-in-network']));
  expect.soft(await axeFindings(page)).toEqual([]);
  await page.locator('a[href^="index.html"]').first().click();
  await page.getByRole('navigation', { name: 'Advanced' }).waitFor();
  for (const link of links) {
    await page.goto(link);
    expect(await player.at(), link).toBe(opensWithRemark.some((id) => link.includes(`/${id}.html`)) ? 1 : 0);
  }
}

test('the site of the bundled course has every lesson, a challenge and an installable tarball', async () => {
  const user = new User(inject('emptyProject')).inFolder('bundled-site');
  await user.run('inbox-sim site public');
  const address = await serve(user.path('public'));
  await expectCompleteSite(await openPage(address));
  const student = new Student(await openPage(`${address}make-boris-pay-twice.html`, readers.laptop), 'laptop');
  await student.waitForPostgres();
  const move = {
    step: 4,
    actor: 'billing',
    operation: 'commit-offset',
    occurrence: 1,
    fault: 'crash-before',
  } as const;
  expect({ result: await student.move(move), wins: await student.storedWins() }).toEqual({
    result: 'won',
    wins: ['make-boris-pay-twice'],
  });
  await expectLessonAndSite(await User.install(`${user.project} from site`, user.path('public/inbox-sim.tgz')));
});
