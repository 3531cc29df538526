// @module-tag slow

// What counts as reading a lesson, and what the page shows on the way.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { courseLessons } from '../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { laptop, useBrowser } from '../../support/browser/browser.ts';
import { serve, tempFolder } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { readStore } from '../../support/browser/storage.ts';
import { cli } from '../../support/cli.ts';
import { writeFiles } from '../../support/write-files.ts';

const open = useBrowser();

const noProgress = { done: [], revealed: [], solutions: [], name: '' };

function questionKeys(id: string): string[] {
  const lesson = courseLessons(bundledCourse()).find((candidate) => candidate.id === id);
  return lesson?.questions.map(({ key }) => key) ?? [];
}

async function openLesson(id: string, address = '') {
  const cwd = tempFolder();
  writeFiles(cwd, { 'own.yaml': `id: own\ntitle: Own\nchapters: [{title: One, lessons: [${id}, poison-record]}]` });
  expect((await cli(['site', 'public', '--course', 'own.yaml'], { cwd })).code).toBe(0);
  const page = await open(`${await serve(join(cwd, 'public'))}${id}.html${address}`, { viewport: laptop });
  const player = new Player(page);
  await player.part('next').waitFor();
  const progress = async () => (await readStore(page, 'own')).readProgress();
  return { page, player, progress };
}

it('does not count an answer that the page has shown, and marks the lesson as read at a jump to the end', async () => {
  const { page, player, progress } = await openLesson('kafka-from-zero');
  await player.walkTo('answers');
  expect(await player.part('next').getAttribute('data-minor')).toBe('true');
  await player.part('next').click();
  await player.part('back').click();
  await player.part('answers').nth(1).click();
  await page.getByText('this attempt does not count').waitFor();
  await page.keyboard.press('End');
  await player.part('end').waitFor();
  expect(await progress()).toEqual({
    done: ['kafka-from-zero'],
    revealed: questionKeys('kafka-from-zero'),
    solutions: [],
    name: '',
  });
});

it('does not count an answer after a jump past its question, and keeps the later questions open', async () => {
  const { page, player, progress } = await openLesson('kafka-from-zero', '#at=8');
  const [first, second] = questionKeys('kafka-from-zero');
  expect(await progress()).toEqual({ ...noProgress, revealed: [first] });
  await page.keyboard.press('End');
  await page.keyboard.press('Home');
  await player.walkTo('answers');
  await page.getByText('this question is not scored').waitFor();
  await player.walkTo('end');
  expect(await progress()).toEqual({ ...noProgress, done: ['kafka-from-zero'], revealed: [first, second] });
});

it('does not count an answer that another variant has shown, unless it diverged before the question', async () => {
  const { page, player, progress } = await openLesson('duplicate-900');
  const revealedAfter = async (variant: string) => {
    await player.choose('variant', variant);
    await page.waitForURL(new RegExp(`run=${variant}`), { timeout: 120_000 });
    await player.walkTo('end');
    return (await progress()).revealed;
  };
  expect(await revealedAfter('no-inbox')).toEqual([]);
  expect(await revealedAfter('unknown-advances')).toEqual(questionKeys('duplicate-900'));
});

it('marks a lesson as read at a link to its end, and leaves the summary with the Right arrow key', async () => {
  const { page, progress } = await openLesson('cdc-relay', '#at=end');
  const revealed = questionKeys('cdc-relay').slice(0, 1);
  expect(await progress()).toEqual({ ...noProgress, done: ['cdc-relay'], revealed });
  await page.keyboard.press('ArrowRight');
  await page.waitForURL(/poison-record/);
});

it.each(['cdc.commit-order', 'cdc.slot-recreated'])(
  'hides the conclusion after %s while other branches have open questions, which it then closes',
  async (run) => {
    const { page, progress } = await openLesson('cdc-relay', `#run=${run}&at=end`);
    expect((await progress()).revealed).toHaveLength(1);
    await page.getByText('Lesson conclusion').click();
    await expect.poll(async () => (await progress()).revealed.toSorted()).toEqual(questionKeys('cdc-relay').toSorted());
    await page.getByText('A recreated').waitFor();
  },
);

it('marks a lesson as read after its first branch, and offers the other branches', async () => {
  const { page, player, progress } = await openLesson('dual-write-four-outcomes');
  await player.walkTo('end');
  expect((await progress()).done).toEqual(['dual-write-four-outcomes']);
  expect(await player.part('next').textContent()).toContain('Next lesson');
  await page.getByRole('button', { name: /Another ending/ }).click();
  await page.getByText('Branch 2 of 4').waitFor();
});

it('says in the table of contents how many open questions the other branches have', async () => {
  const { page, player } = await openLesson('cdc-relay');
  const contents = await page.context().newPage();
  await contents.goto(new URL('index.html', page.url()).href);
  const readState = () => contents.locator('[data-id=cdc-relay] .state').textContent();
  expect(await readState()).toBe('');
  await player.walkTo('end');
  await expect.poll(readState).toBe('✓ read · 1 of 3 answered, 0 correct · 2 questions are in other branches');
  await player.chooseBranch(1);
  await player.walkTo('end');
  await expect.poll(readState).toBe('✓ read · 2 of 3 answered, 0 correct · 1 question is in another branch');
  await page.getByText('Lesson conclusion').click();
  await expect.poll(readState).toBe('✓ read · 2 of 3 answered, 0 correct');
});

it("does not treat a file that is opened in the editor as the page's lesson", async () => {
  const { page, player, progress } = await openLesson('duplicate-900', '#panel=write');
  const readHeader = () => page.locator('.header-title :is(a, [data-position], h1)').allTextContents();
  const lessonHeader = await readHeader();
  const file = 'id: mine\ntitle: Mine\ndatabases: { shop: { schema: tickets } }\nactors: { anna: { database: shop } }';
  const buffer = Buffer.from(`${file}\nsteps: [anna: SELECT 1]`);
  const picker = page.locator('.write-tools input');
  await picker.setInputFiles({ name: 'mine.yaml', mimeType: 'text/plain', buffer }, { timeout: 120_000 });
  await page.locator('[data-origin=own]').waitFor({ timeout: 120_000 });
  await player.walkTo('end');
  expect({
    header: await readHeader(),
    links: await page.locator('.end-next a').allTextContents(),
    isNextDisabled: await player.part('next').getAttribute('aria-disabled'),
    progress: await progress(),
  }).toEqual({ header: ['All lessons', 'Mine'], links: [], isNextDisabled: 'true', progress: noProgress });
  await page.locator('[data-action=lesson]').click();
  await expect.poll(readHeader).toEqual(lessonHeader);
});

it('opens a lesson with its intro', async () => {
  const { page } = await openLesson('sequence-gap');
  expect(await page.locator('.narration h2').textContent()).toMatch(/^Two support agents update ticket-42/);
});

it('leads through the fix before the next lesson', async () => {
  const { page, player } = await openLesson('two-billings-race', '#at=end');
  expect(await page.getByText('optional').count()).toBe(0);
  await player.part('next').click();
  await page.getByText('Branch 2 of 2').waitFor();
  await player.walkTo('end');
  expect(await player.part('next').textContent()).toContain('Next lesson');
});

it('adds each card and lane when it is first used, and moves none', async () => {
  const { page, player } = await openLesson('outbox-keeps-the-order');
  const relay = page.locator('[data-member=relay]');
  const shop = page.locator('[data-member=shop]');
  const lane = page.locator('.time-names b', { hasText: /^relay$/ });
  await player.openTimeline();
  const left = (await shop.boundingBox())?.x;
  expect([await relay.isVisible(), await lane.isVisible()]).toEqual([false, false]);
  await player.walkTo('answers');
  expect([await relay.isVisible(), await lane.isVisible()]).toEqual([true, true]);
  expect((await shop.boundingBox())?.x).toBe(left);
});

it('shows all of "What to try next" on a laptop', async () => {
  const { page } = await openLesson('outbox-keeps-the-order', '#lang=ru&at=end');
  const list = await page.locator('.end-next').boundingBox();
  const text = await page.locator('.side-text').boundingBox();
  expect(list && text && list.y + list.height <= text.y + text.height + 1).toBe(true);
});
