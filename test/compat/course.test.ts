// Data that teachers and students saved with release v0.3.0.

import { expect, test } from 'vitest';
import { parseCourseFile } from '../../src/course/course-file/load-course.ts';
import { parseResultsFile, renderResultsFile } from '../../src/course/results-file.ts';
import { Drafts } from '../../src/page/playground/state/drafts.ts';
import { WorkStore } from '../../src/page/work/work-store.ts';
import { MemoryStorage } from '../support/browser/storage.ts';
import { cli } from '../support/cli.ts';
import { toForwardSlashes } from '../support/paths.ts';
import { pathOf, stored } from './stored.ts';
import { missingPaths } from './typed-paths.ts';

test('a course file loads as the same course, with the same question keys', () => {
  const file = 'v0.3.0/course/course.yaml';
  const { loaded } = parseCourseFile({ path: pathOf(file), text: stored(file) });
  expect(loaded).toMatchObject({ kind: 'course', course: JSON.parse(stored('v0.3.0/course/course.json')) });
});

test.each(['anna', 'boris'])('the results of %s round-trip byte for byte', (name) => {
  const text = stored(`v0.3.0/class/${name}.json`);
  const results = parseResultsFile(text);
  expect(typeof results === 'string' ? results : renderResultsFile(results)).toBe(text);
});

test('results files produce the same table', async () => {
  const args = ['results', 'class', '--course', 'course', '--format', 'json'];
  // These results files are samples, so it is right that our own repository tracks them.
  const env = { GIT_CEILING_DIRECTORIES: pathOf('.') };
  const { code, out, err } = await cli(args, { cwd: pathOf('v0.3.0'), env });
  const now = JSON.parse(out, (_, value) => (typeof value === 'string' ? toForwardSlashes(value) : value));
  const then = JSON.parse(stored('v0.3.0/class.json'));
  expect([code, err, missingPaths(now, then)]).toEqual([0, '', []]);
  // The second lesson is a bundled one, which may gain questions.
  const students = then.students.map(({ questions: _, lessons, ...student }: Record<string, unknown[]>) => ({
    ...student,
    lessons: [lessons?.[0], expect.anything()],
  }));
  expect(now).toMatchObject({ ...then, students });
});

const items: Record<string, string> = JSON.parse(stored('v0.3.0/browser.json'));
const storage = () => new MemoryStorage(items);

test('the page reads the progress in the browser', () => {
  expect(new WorkStore('kafka-101', storage).readProgress()).toEqual({
    done: ['crash-and-repeat'],
    answers: { 'crash-and-repeat/6c1e5e47': 2 },
    revealed: [],
    solutions: [],
    name: 'Анна Петрова',
  });
});

test('the playground reads the texts stored in the browser', () => {
  expect(new Drafts('inbox-sim:texts:duplicate-900', storage).list()).toMatchObject([{ id: 1, text: 'id: my-copy\n' }]);
});
