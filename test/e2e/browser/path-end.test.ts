// @module-tag slow

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { startOpen, tempFolder } from '../../support/browser/files.ts';
import { writeFiles } from '../../support/write-files.ts';

const open = useBrowser();

const course = `id: evening
title: Evening
path:
  - { lesson: kafka-from-zero, minutes: 5, homework: [{ title: Later, text: Write a handler. }] }
final: { challenge: make-boris-pay-twice, minutes: 20 }
recap: [{ rule: Expect duplicates., lesson: kafka-from-zero }]
chapters: []
`;

it('leads past the homework to the final challenge, and after a win to the recap', async () => {
  const folder = tempFolder();
  writeFiles(folder, { 'course.yaml': course });
  const { address } = await startOpen(['--port', '0', '--course', join(folder, 'course.yaml')]);
  const student = new Student(await open(address, readers.laptop), 'laptop');
  const { page } = student;
  const rule = page.getByText('Expect duplicates.');
  await page.getByText('1 lesson, about 25 minutes').waitFor();
  expect(await rule.isVisible()).toBe(false);

  await page.goto(`${address}kafka-from-zero.html#at=end`);
  await page.locator('.playground .place').waitFor();
  await student.press(student.action('next'));
  await page.getByText('Final challenge').waitFor();
  await student.action('hint').waitFor();
  await page.keyboard.press('End');
  await expect.poll(() => student.action('next').getAttribute('aria-disabled')).toBe('true');

  while ((await student.action('hint').count()) > 0) await student.press(student.action('hint'));
  await student.press(student.action('solution'));
  await student.press(student.action('use-solution'));
  expect(await student.end()).toBe('won');
  await student.press(page.locator('[data-watch=end]'));
  await student.press(student.action('next'));
  await rule.waitFor();
  expect(await page.locator('#recap a').getAttribute('href')).toContain('kafka-from-zero.html');
  expect(await axeFindings(page)).toEqual([]);
});
