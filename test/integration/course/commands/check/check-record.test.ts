import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const course = 'id: spring\ntitle: Spring\nchapters: [{title: C, lessons: [duplicate-900, two-events-901]}]\n';
const wrong = 'while read record; do echo applied; done';
const right = `node "${join(process.cwd(), 'test/support/programs/history.mjs')}"`;

function inCourse(cwd: string, args: string[], env = {}) {
  return cli([...args, '--course', 'course.yaml'], {
    cwd,
    env: { PATH: process.env.PATH, XDG_STATE_HOME: cwd, ...env },
  });
}

test(
  'the last complete check is saved, and can be submitted without reading a lesson',
  { tags: ['slow', 'posix'] },
  () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, { 'course.yaml': course });
      await inCourse(cwd, ['check', right]);
      expect((await inCourse(cwd, ['results'])).out).toContain('Your last check: 2 of 2 passed.');
      await inCourse(cwd, ['check', wrong]);
      await inCourse(cwd, ['results', '--save', 'anna.json', '--name', 'Anna']);
      expect((await inCourse(cwd, ['results', 'anna.json'])).out).toMatch(/check\nAnna .* 0\/2\n/);
    }),
);

test.each([
  ['named lessons', [wrong, 'duplicate-900', 'two-events-901'], {}],
  ['a check that --bail ends', [wrong, '--bail'], {}],
  ['a program that cannot start', ['exit 2'], {}],
  ['--no-progress', [wrong, '--no-progress'], {}],
  ['CI', [wrong], { CI: 'true' }],
])('nothing is saved with %s', { tags: 'posix' }, (_, args, env) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'course.yaml': course });
    expect((await inCourse(cwd, ['check', ...args], env)).code).toBe(1);
    expect(existsSync(join(cwd, 'inbox-sim/progress.json'))).toBe(false);
  }),
);

test('a check without --course counts toward a custom course with homework', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'course.yaml': course, 'inbox-sim/progress.json': '{"check": {"passed": 20, "total": 26}}' });
    expect((await inCourse(cwd, ['results'])).out).not.toContain('20 of 26');
    writeFiles(cwd, { 'course.yaml': `${course}homework: [{title: T, text: Write it.}]` });
    expect((await inCourse(cwd, ['results'])).out).toContain('20 of 26');
  }));
