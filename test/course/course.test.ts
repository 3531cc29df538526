import { describe, expect, test } from 'vitest';
import { bundledCourse } from '../../src/course/current-course.js';
import { renderCatalogue } from '../../src/course/lesson-list.js';
import { bundledIds, courseIds } from '../support/bundled.js';

test('course.yaml lists every bundled scenario once, and nothing else', () => {
  expect(courseIds().toSorted()).toEqual(bundledIds());
});

describe.each(['en', 'ru'] as const)('the list in %s', (language) => {
  test('begins with the first theme', async () => {
    const text = renderCatalogue(bundledCourse(), language, { columns: 80, color: 0 });
    await expect(text.split('\n').slice(0, 24).join('\n')).toMatchFileSnapshot(`course.${language}.txt`);
  });

  test.each([40, 80, 120])('fits %i columns', (columns) => {
    const lines = renderCatalogue(bundledCourse(), language, { columns, color: 0 }).split('\n');
    expect(lines.filter((line) => line.length > columns)).toEqual([]);
  });
});
