// The main flows of a student, in Firefox. The other files test them in depth, in Chromium.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { servePlayground } from '../../support/browser/files.ts';
import { type Firefox, startFirefox } from '../../support/browser/firefox.ts';
import { cli } from '../../support/cli.ts';

const waiting = { timeout: 60_000 };
const action = (name: string) => `[data-action=${name}]:not(:disabled)`;

async function open(id: string): Promise<{ firefox: Firefox; address: string }> {
  const [firefox, address] = await Promise.all([startFirefox(), servePlayground(id)]);
  await firefox.goto(address);
  return { firefox, address };
}

/** Firefox creates an empty file first, and moves the finished download over it. */
function waitForDownload({ downloads }: Firefox): Promise<string> {
  return vi.waitUntil(() => {
    const [name, ...others] = readdirSync(downloads);
    return name !== undefined && others.length === 0 && !name.endsWith('.part') && join(downloads, name);
  }, waiting);
}

async function gradeSavedFile(firefox: Firefox, id: string): Promise<number | null> {
  await firefox.click(action('save-file'));
  return (await cli(['run', id, '--solution', await waitForDownload(firefox)])).code;
}

describe('in Firefox', { tags: 'slow', timeout: 300_000 }, () => {
  it('a lesson is read, and its score is the same on the contents page and in the results file', async () => {
    const { firefox, address } = await open('duplicate-900');
    await firefox.find(action('next'));
    let answerCount = 0;
    while ((await firefox.readTexts('[data-end]')).length === 0) {
      const isQuestion = (await firefox.readTexts('[data-answer]')).length > 0;
      await firefox.click(isQuestion ? '[data-answer]' : action('next'));
      if (isQuestion) answerCount++;
    }
    await firefox.goto(new URL('index.html', address).href);
    await firefox.type('form input', 'Анна');
    await firefox.click('form button');
    const { out } = await cli(['results', await waitForDownload(firefox), '--format', 'json']);
    const [student] = JSON.parse(out).students;
    expect(student).toMatchObject({ name: 'Анна', read: 1, answered: answerCount });
    expect(await firefox.readTexts('[data-id=duplicate-900] .state')).toEqual([
      `✓ read · ${answerCount} of ${answerCount} answered, ${student.right} correct`,
    ]);
  });

  it('code survives a second tab, a reload and Back, and is graded', async () => {
    const { firefox, address } = await open('save-boris');
    const editor = '[data-part="code:billing"] >> .cm-content';
    const expectWork = () =>
      expect
        .poll(async () => [await firefox.readTexts(editor), (await firefox.readTexts('[data-hint]')).length], waiting)
        .toEqual([['commit offset'], 1]);
    const switchBack = await firefox.openTab(address);
    await firefox.type(editor, 'commit offset');
    await switchBack();
    await firefox.click(action('hint'));
    await expectWork();
    await firefox.send('Refresh');
    await expectWork();
    await firefox.goto(new URL('index.html', address).href);
    await firefox.send('Back');
    await expectWork();
    await firefox.click(action('attack'));
    await firefox.find('[data-result=lost]');
    expect(await gradeSavedFile(firefox, 'save-boris')).toBe(1);
  });

  it('winning moves are saved after a reload', async () => {
    const id = 'make-boris-pay-twice';
    const { firefox } = await open(id);
    await firefox.click('[data-operation="4 billing commit-offset 1"]');
    await firefox.click('[data-fault=crash-before]');
    await firefox.find('[data-result=won]');
    await firefox.send('Refresh');
    await firefox.find('[data-result=won]');
    expect(await gradeSavedFile(firefox, id)).toBe(0);
  });
});
