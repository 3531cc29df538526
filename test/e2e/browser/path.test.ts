// @module-tag slow

import { loadavg } from 'node:os';
import { expect, it } from 'vitest';
import { assertDefined } from '../../../src/common/base/assert.ts';
import type { Language } from '../../../src/common/model/text.ts';
import { pathWordings } from '../../../src/course/messages/path-wordings.ts';
import { describeFoldedGoal } from '../../../src/course/report/challenge/conditions.ts';
import { splitGoal } from '../../../src/course/report/challenge/goal.ts';
import { bundledCourse } from '../../../src/simulator/catalog/current-course.ts';
import { loadFile } from '../../../src/simulator/load/load.ts';
import { readScenario } from '../../../src/simulator/load/scenario-files.ts';
import type { Challenge } from '../../../src/simulator/scenario/challenge.ts';
import { sidewaysScroll, useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { servePlayground } from '../../support/browser/files.ts';

const open = useBrowser();
const path = assertDefined(bundledCourse().path, 'path');
/** Chromium counts two taps within 400 ms as a double tap. */
const doubleTapMilliseconds = 500;

it('completes the first two items of the learning path on a phone in ru', () => playPath('phone', 'ru', 2));

it.each([
  ['laptop', 'en'],
  ['phone', 'ru'],
  ['laptop', 'ru'],
  ['phone', 'en'],
] as const)(
  'completes the whole learning path on a %s in %s',
  { tags: 'matrix', timeout: 30 * 60_000 },
  (device, lang) => playPath(device, lang, path.length),
);

async function playPath(device: keyof typeof readers, lang: Language, stopCount: number): Promise<void> {
  const stops = path.slice(0, stopCount);
  const page = await open(`${await servePlayground('index')}#lang=${lang}`, readers[device]);
  const student = new Student(page, device);
  await student.press(page.locator('.start'));
  for (const { lesson, challenges } of stops) {
    await page.waitForURL(`**/${lesson.id}.html*`);
    const { branches } = loadFile(readScenario(lesson.id), lang).scenario;
    const shown = branches.filter(({ isAlwaysShown }, index) => index === 0 || isAlwaysShown);
    for (const index of shown.keys()) {
      if (index > 0) await page.locator('[data-end]').waitFor({ state: 'detached' });
      const presses = await read(student);
      console.log(`${device}-${lang} ${lesson.id}: ${presses} presses`);
      expect.soft(presses, lesson.id).toBeLessThanOrEqual(25);
      // Next ignores a double tap at the summary.
      if (device === 'phone') await page.waitForTimeout(doubleTapMilliseconds);
      await student.press(student.action('next'));
    }
    await playChallenges(student, challenges, lang);
  }
  const following = path[stopCount];
  const finalChallenges = following ? [] : (bundledCourse().final?.challenges ?? []);
  await playChallenges(student, finalChallenges, lang);
  await page.waitForURL(following ? `**/${following.lesson.id}.html*` : '**/index.html*');
  expect(await student.storedWins()).toEqual(
    [...stops.flatMap(({ challenges }) => challenges), ...finalChallenges].map(({ id }) => id),
  );
  if (stops.length === path.length)
    await expect.poll(() => page.locator('.intro .totals').textContent()).toBe(pathWordings[lang].finished);
}

async function playChallenges(student: Student, challenges: readonly { id: string }[], lang: Language): Promise<void> {
  for (const { id } of challenges) {
    await student.page.waitForURL(`**/${id}.html*`);
    await play(student, id, lang);
    await student.press(student.action('onward'));
  }
}

/** Returns the number of presses. */
async function read(student: Student): Promise<number> {
  const { page } = student;
  await page.locator('.playground .place').waitFor();
  let presses = 0;
  for (; presses < 100 && (await page.locator('[data-end]').count()) === 0; presses++) {
    const answer = page.locator('[data-answer="0"]');
    await student.press((await answer.count()) > 0 ? answer : student.action('next'));
  }
  return presses;
}

async function play(student: Student, id: string, lang: Language): Promise<void> {
  const { page } = student;
  const { scenario } = loadFile(readScenario(id), lang);
  const challenge = assertDefined(scenario.challenge, 'challenge');
  const teaches = assertDefined(scenario.teaches, 'conclusion')[lang];
  const goalBlocks = await page.locator('.challenge-goal :is(p, li)').allTextContents();
  const { goal, folded } = describeFoldedGoal(scenario, id);
  expect(goalBlocks).toEqual([...splitGoal(goal[lang]).flat(), ...(folded?.items ?? []).map((item) => item[lang])]);
  if (challenge.kind === 'schedule') {
    await student.waitForPostgres();
    await student.runLines(challenge.solution);
    expect(await student.result.textContent()).toContain(teaches);
    return;
  }
  const isCodeOnStage = challenge.kind === 'break' && student.device === 'laptop';
  const selector = isCodeOnStage ? '.code:has([data-listed=true])' : '.editor-text, [open] .challenge-listing';
  const code = await page.locator(selector).first().boundingBox();
  expect.soft((code?.y ?? Number.NaN) + (code?.height ?? 0), id).toBeLessThan(page.viewportSize()?.height ?? 0);
  await student.waitForPostgres();

  const layout = await student.layout();
  if (challenge.kind === 'fix') expect(await student.primaryActions(), id).toEqual(['attack']);
  const loss = await timed(student, id, () => lose(student, challenge));
  expect(loss, id).toBe(challenge.kind === 'break' ? 'missed' : 'lost');
  expect(await student.primaryActions(), id).toEqual([challenge.kind === 'break' ? 'undo' : 'attack']);
  if (student.device === 'laptop') expect.soft(await student.layout(), id).toEqual(layout);
  await student.press(page.locator('[data-watch=end]'));
  await page.locator('[data-end]').waitFor();
  expect(await page.locator('#app').textContent()).not.toContain(teaches);
  expect.soft(await sidewaysScroll(page), id).toBe(0);
  if (student.device === 'phone') await student.press(student.action('task'));
  expect(await student.storedWins()).not.toContain(id);

  expect(await win(student, challenge, id), id).toBe('won');
  expect(await student.primaryActions(), id).toEqual(['onward']);
  expect(await student.result.textContent()).toContain(teaches);
  expect.soft(await sidewaysScroll(page), id).toBe(0);
}

async function lose(student: Student, { kind }: Challenge): Promise<string | null> {
  if (kind === 'fix') return student.attack();
  await student.press(student.page.locator('[data-operation]').first());
  await student.press(student.page.locator('[data-fault]').first());
  return student.end();
}

async function win(student: Student, challenge: Challenge, id: string): Promise<string | null> {
  if (challenge.kind === 'break') {
    await student.press(student.action('undo'));
    for (const move of challenge.solution) await student.move(move);
    return student.end();
  }
  for (const { id: part, start, solution } of challenge.parts)
    if (solution !== null && solution !== start) await student.write(part, solution.trimEnd());
  return timed(student, id, () => student.attack());
}

/** On a busy machine, the browser's CPU time is more reliable than wall-clock time. */
async function timed({ page }: Student, id: string, work: () => Promise<string | null>): Promise<string | null> {
  const session = await assertDefined(page.context().browser(), 'browser').newBrowserCDPSession();
  const used = async () => (await session.send('SystemInfo.getProcessInfo')).processInfo;
  const before = await used();
  const began = performance.now();
  const end = await work();
  const seconds = (performance.now() - began) / 1000;
  const processor = (await used()).reduce(
    (sum, now) => sum + now.cpuTime - (before.find((info) => info.id === now.id)?.cpuTime ?? 0),
    0,
  );
  await session.detach();
  const load = loadavg()[0]?.toFixed(1);
  console.log(`${id}: ${end} in ${seconds.toFixed(1)} s, ${processor.toFixed(1)} s of processor, at load ${load}`);
  return end;
}
