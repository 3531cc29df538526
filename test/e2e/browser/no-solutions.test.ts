// @module-tag slow

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { serve, tempFolder } from '../../support/browser/files.ts';
import { cli } from '../../support/cli.ts';
import { gradedCourseFiles, winningCode } from '../../support/graded-course.ts';
import { writeFiles } from '../../support/write-files.ts';

const open = useBrowser();

it('offers no hint or solution, and saves files that the complete challenges grade the same', async () => {
  const cwd = tempFolder();
  writeFiles(cwd, gradedCourseFiles('zq7secret'));
  expect((await cli(['site', 'public', '--course', 'course.yaml', '--no-solutions'], { cwd })).code).toBe(0);
  const address = await serve(join(cwd, 'public'));
  const page = await open(`${address}own-fix.html`, readers.laptop);
  const student = new Student(page, 'laptop');
  const gradeBothWays = async (file: string) => {
    const onPage = await student.end();
    const help = await page.locator('[data-action=hint], [data-action=solution], [data-part=score]').count();
    const download = page.waitForEvent('download');
    await student.press(student.action('save-file'));
    const { out } = await cli(['run', file, '--solution', await (await download).path(), '--format', 'json'], { cwd });
    return [help, onPage, JSON.parse(out).result];
  };

  await student.waitForPostgres();
  await student.editor('code:billing').waitFor();
  const editors = ['schema:shop', 'code:billing', 'schema:audit'].map((part) => student.editor(part).count());
  expect(await Promise.all(editors)).toEqual([1, 1, 0]);
  await student.attack();
  expect(await gradeBothWays('fix.yaml')).toEqual([0, 'lost', 'lost']);
  await student.write('code:billing', winningCode);
  await student.press(student.action('attack'));
  await page.locator('[data-result=won]').waitFor({ timeout: 120_000 });
  expect(await gradeBothWays('fix.yaml')).toEqual([0, 'won', 'won']);

  await page.goto(`${address}own-break.html`);
  await student.move({ step: 2, actor: 'billing', operation: 'commit-offset', occurrence: 1, fault: 'crash-before' });
  expect(await gradeBothWays('break.yaml')).toEqual([0, 'won', 'won']);

  await page.goto(`${address}own-race.html`);
  await student.runLines(['a', 'b', 'a', 'b']);
  expect(await gradeBothWays('race.yaml')).toEqual([0, 'won', 'won']);
});
