import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { unpackJson } from '../../../../src/common/html/packed-json.ts';
import type { PageData } from '../../../../src/simulator/json-trace/page-data.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles, ownLesson } from '../../../support/course.ts';
import { writeFiles } from '../../../support/write-files.ts';

type Run = (line: string) => ReturnType<typeof cli>;

/** The course is in the folder `c`, so that its paths do not start in the working folder. */
function withCourse(use: (run: Run, cwd: string) => Promise<void>, changed = {}): Promise<void> {
  return inFolder((cwd) => {
    writeFiles(join(cwd, 'c'), { ...ownCourseFiles, ...changed });
    return use((line) => cli(line.split(' '), { cwd }), cwd);
  });
}

test('run and show accept custom lesson ids, and guide the student through the course to its homework', () =>
  withCourse(async (run) => {
    expect((await run('run first --course c/course.yaml')).out).toContain(
      'inbox-sim run duplicate-900 --course c/course.yaml\n     the next lesson',
    );
    expect((await run('run duplicate-900 --course c')).out).toContain('inbox-sim run two-events-901 --course c\n');
    expect((await run('run last --course c --max-rows 9')).out).toContain('inbox-sim list homework --course c\n');
    expect((await run('list homework --course c')).out).toBe(
      'Homework\n\n  1) Your turn\n     Write a handler.\n       inbox-sim check ./handler\n',
    );
    expect((await run('show two-events-901 --course c')).out).toContain('Lesson two-events-901');
    expect((await run('show two-events-901')).out).not.toContain('Lesson two-events-901');
    expect((await run('show frist --course c')).err).toContain('did you mean first?');
  }));

test("test runs a course's lessons, and does not treat the course file as a scenario", () =>
  withCourse(async (run) => {
    const filesOf = async (line: string) => [...new Set((await run(line)).out.match(/\S+\.yaml/g))];
    expect(await filesOf('test --list --course c')).toEqual([
      'c/lessons/first.yaml',
      'scenarios/duplicate-900.yaml',
      'c/lessons/copy.yaml',
      'scenarios/crash-before-offset-commit.yaml',
      'c/lessons/last.yaml',
    ]);
    expect(await filesOf('test --list two-events-901 --course c')).toEqual(['c/lessons/copy.yaml']);
    expect(await run('test c')).toMatchObject({ code: 0, out: expect.stringContaining('3 passed') });
    const err = 'inbox-sim: c/course.yaml is a course file, not a scenario; pass it as --course c/course.yaml\n';
    for (const command of ['test', 'run', 'show'])
      expect(await run(`${command} c/course.yaml`)).toMatchObject({ code: 2, err });
  }));

test('validate checks a course with its lessons, each once', () =>
  withCourse(async (run) => {
    for (const path of ['c/course.yaml', 'c'])
      expect(await run(`validate ${path}`)).toMatchObject({ code: 0, out: '4 files, 0 with errors, 0 warnings\n' });
  }));

const windows = (text = '') => `\ufeff${text.replaceAll('\n', '\r\n')}`;

test.each([
  ['a BOM and CRLF', windows],
  ['UTF-16', (text?: string) => Buffer.from(windows(text), 'utf16le')],
  ['quoted keys', (text = '') => text.replace('chapters:', '"chapters" :')],
])('a course and its lessons may have %s', (_, saved) =>
  withCourse(
    async (run) => {
      expect((await run('validate c')).out).toBe('4 files, 0 with errors, 0 warnings\n');
      expect((await run('show first --course c')).out).toContain('first · Lesson first\n');
      expect((await run('test c --list')).out).not.toContain('course.yaml');
    },
    Object.fromEntries(['course.yaml', 'lessons/first.yaml'].map((name) => [name, saved(ownCourseFiles[name])])),
  ),
);

test('menu options may precede another command', () =>
  withCourse(async (run) => {
    const listed = await run('list 1 --course c --lang ru');
    for (const line of ['--course c list 1 --lang ru', '--lang=ru --course=c list 1'])
      expect(await run(line)).toEqual(listed);
    expect((await run('--course c lsit')).err).toContain("unknown command 'lsit'");
  }));

test('an error in a lesson is reported for both the course and the lesson', () =>
  withCourse(
    async (run) => {
      const places = (text: string) => text.match(/\S+\.yaml:\d+:\d+/g);
      const expected = ['c/course.yaml:7:43', 'c/lessons/last.yaml:11:5'];
      expect(places((await run('validate c/course.yaml')).out)).toEqual(expected);
      const { code, err } = await run('list --course c');
      expect([code, places(err)]).toEqual([2, expected]);
    },
    { 'lessons/last.yaml': ownLesson('last').replace('expect:', 'expcet:') },
  ));

test('a lesson cannot be outside the project, not even through a link', { tags: 'posix' }, () =>
  withCourse(
    async (run, cwd) => {
      writeFiles(cwd, { 'away.yaml': ownLesson('away'), 'c/.git': '' });
      symlinkSync(join(cwd, 'away.yaml'), join(cwd, 'c/link.yaml'));
      expect((await run('list --course c')).err.match(/(?<=cannot use )\S+(?=: the path must)/g)).toEqual([
        '../away.yaml',
        'link.yaml',
        '/away.yaml',
      ]);
    },
    { 'course.yaml': 'title: T\nchapters: [{title: C, lessons: [../away.yaml, link.yaml, /away.yaml]}]' },
  ),
);

test('a missing --course produces a hint in a course folder, but not in the package', () =>
  withCourse(async (_, folder) => {
    for (const args of [['list'], ['show', 'first']])
      expect((await cli(args, { cwd: join(folder, 'c') })).err).toContain('add --course course.yaml');
    expect((await cli(['list'], { cwd: new URL('../../../..', import.meta.url) })).err).toBe('');
  }));

test.each([
  ['list --course nowhere.yaml', 'there is no course file nowhere.yaml'],
  ['list --course c/lessons/first.yaml', 'is not a course file'],
  ['run first --course c --out c/course.yaml --force', 'would be overwritten'],
])('rejects "%s"', (line, message) =>
  withCourse(async (run) => expect(await run(line)).toMatchObject({ code: 2, err: expect.stringContaining(message) })),
);

test('check grades the lessons of the course that have a consumer', { tags: 'slow' }, () =>
  withCourse(async (_, cwd) => {
    const script = fileURLToPath(new URL('../../../support/programs/history.mjs', import.meta.url));
    const program = `"${process.execPath}" "${script}"`;
    const { code, out, err } = await cli(['check', program, '--course', 'c', '--reporter', 'tap'], { cwd });
    expect([code, out.match(/(?<=^ok \d+ - )\S+/gm)]).toEqual([0, ['duplicate-900', 'crash-before-offset-commit']]);
    expect(err).toContain("runs in 2 of the course's 5 lessons");
  }),
);

test('site includes custom lessons and their files, and warns about a failing lesson', { tags: 'slow' }, () =>
  withCourse(
    async (run, cwd) => {
      const { code, err } = await run('site public --course c');
      expect([code, err.match(/warning: \S+/g)]).toEqual([0, ['warning: c/lessons/last.yaml']]);
      const pages = readdirSync(join(cwd, 'public')).filter((name) => name.endsWith('.html') && name !== 'index.html');
      const summaries = pages.map((name) => {
        const [json = ''] = /(?<=id="data">).*?(?=<\/script>)/.exec(readFileSync(join(cwd, 'public', name), 'utf8'))!;
        const { course, lab } = unpackJson(JSON.parse(json)) as Required<PageData>;
        const source = 'text' in lab.source ? Object.keys(lab.source.files ?? {}) : 'bundled';
        return [course.lesson, source, course.next.map(({ command }) => command).join()];
      });
      expect(summaries).toEqual([
        ['crash-before-offset-commit', 'bundled', 'inbox-sim run last'],
        ['duplicate-900', 'bundled', 'inbox-sim run two-events-901'],
        ['first', ['../shop.sql'], 'inbox-sim run duplicate-900'],
        ['last', ['../shop.sql'], 'inbox-sim list homework'],
        ['two-events-901', ['../shop.sql'], 'inbox-sim run crash-before-offset-commit'],
      ]);
    },
    { 'lessons/last.yaml': ownLesson('last').replace('count: 1', 'count: 2') },
  ),
);
