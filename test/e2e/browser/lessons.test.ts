import { statSync } from 'node:fs';
import { expect, it } from 'vitest';
import { phone, useBrowser, wide } from '../../support/browser/browser.ts';
import { traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';
import { courseIds } from '../../support/bundled.ts';
import { lessonTags } from './sample.ts';

const open = useBrowser();
const lessons = courseIds();

for (const [index, lesson] of lessons.entries()) {
  it(`${index + 1}/${lessons.length} ${lesson}`, { tags: lessonTags(lesson) }, async () => {
    const address = await writePage([lesson]);
    const trace = await traceOf([lesson]);
    expect.soft(statSync(new URL(address)).size).toBeLessThanOrEqual(300_000);
    const page = await open(address, { viewport: wide });
    const player = new Player(page);
    await player.playThrough(trace);
    // Russian has the longer words, so it gets the narrow screen.
    await page.setViewportSize(phone);
    await player.chooseLanguage('ru');
    if (trace.branches.length > 0) await player.chooseBranch(0);
    await player.playThrough(trace);
  });
}
