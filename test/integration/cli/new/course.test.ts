import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { courseTemplate, workflowTemplate } from '../../../../src/cli/new/templates/course.ts';
import { programTemplate } from '../../../../src/cli/new/templates/program.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';

test.each(LANGUAGES)('the template of a course in %s is valid', (language) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, {
      'course.yaml': courseTemplate('2026', language),
      'lessons/lost-reply.yaml': programTemplate('lost-reply', language),
      '.github/workflows/course.yml': workflowTemplate(language),
    });
    expect((await cli(['validate', '.'], { cwd })).out).toBe('2 files, 0 with errors, 0 warnings\n');
  }),
);

test('two courses with the default name get different ids', { tags: 'slow' }, async () => {
  const createCourse = () =>
    inFolder(async (cwd) => {
      await cli(['new', '--template', 'course'], { cwd });
      return parse(readFileSync(join(cwd, 'my-course/course.yaml'), 'utf8')).id;
    });
  const ids = new Set([await createCourse(), await createCourse()]);
  expect([...ids]).toEqual(Array(2).fill(expect.stringMatching(/^my-course-[\da-f]{6}$/)));
});

test('the commands of the workflow test a new course and write the folder that it uploads', { tags: 'slow' }, () =>
  inFolder(async (folder) => {
    const created = await cli(['new', '--template', 'course'], { cwd: folder });
    const manual = created.out.trimEnd().split('\n').at(-1)?.trim() ?? '';
    expect([created.code, readFileSync(manual, 'utf8')]).toEqual([
      0,
      expect.stringMatching(/^# Your first lesson and course/),
    ]);
    expect((await cli(['new', '--template', 'course'], { cwd: folder })).err).toContain('my-course already exists');
    const cwd = join(folder, 'my-course');
    const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
    const steps: { run?: string; env?: Record<string, string>; with?: { path?: string } }[] = parse(
      read('.github/workflows/course.yml'),
    ).jobs.test.steps;
    const commands = steps.flatMap(({ run = '', env }) =>
      run.startsWith('npx inbox-sim ') ? { args: run.split(' ').slice(2), env: { CI: 'true', ...env } } : [],
    );
    expect(commands.map(({ args }) => args[0])).toEqual(['test', 'site']);
    expect((await cli(['test'], { cwd, env: { CI: 'true' } })).code, 'without snapshots').toBe(1);
    expect((await cli(['test'], { cwd })).code, 'the author writes the snapshots').toBe(0);
    for (const { args, env } of commands) expect((await cli(args, { cwd, env })).code).toBe(0);
    expect(existsSync(join(cwd, steps.at(-1)?.with?.path ?? '', 'lost-reply.html'))).toBe(true);

    const snapshot = 'lessons/__snapshots__/lost-reply.txt';
    writeFiles(cwd, { [snapshot]: `${read(snapshot)}changed\n` });
    const [testCommand] = commands;
    expect(await cli(testCommand?.args ?? [], { cwd, env: testCommand?.env ?? {} })).toMatchObject({
      code: 1,
      out: expect.stringContaining(`${snapshot} does not match`),
    });

    const tarball = JSON.parse(read('package.json')).devDependencies['inbox-sim'].replace('file:', '');
    const packed = execFileSync('tar', ['-tzf', tarball], { cwd, encoding: 'utf8' }).trimEnd().split('\n');
    const needed = [
      'package.json',
      'bin/inbox-sim.js',
      'dist/course.json',
      'dist/lab/loader.js',
      'dist/trials/long-run.yaml',
    ];
    expect(needed.filter((path) => !packed.includes(`package/${path}`))).toEqual([]);
    expect(packed.filter((path) => /node_modules|^package\/(?:src|test|out)\//.test(path))).toEqual([]);
  }),
);
