import { expect, test } from 'vitest';
import { cli, inFolder } from '../../support/cli.ts';
import { writeFiles } from '../../support/write-files.ts';

const files = {
  'own.yaml': 'id: my-lesson\nsteps: [{ say: Hello }]\n',
  'service.yaml': 'run: node service.js\ninput: []\n',
  'course.yaml': 'title: Own\nchapters: [{ id: first, title: First, lessons: [own.yaml] }]\n',
};

test('a mistyped command gets no lesson', async () => {
  expect((await cli(['replay'])).err).toBe("error: unknown command 'replay'\n(Did you mean play?)\n");
});

test.each([
  ['duplicate-900', 'run duplicate-900'],
  ['duplicate-90', 'run duplicate-900'],
  ['save-boris --plain', 'run save-boris --plain'],
  ['duplicate-900 --postgres postgres://me:secret@host/db', 'run duplicate-900'],
  ['own.yaml', 'run own.yaml'],
  ['service.yaml', 'verify service.yaml'],
  ['course.yaml', 'list --course course.yaml'],
  ['--course course.yaml my-lesson', 'run my-lesson --course course.yaml'],
])('%s suggests %s', (typed, suggested) =>
  inFolder(async (cwd) => {
    writeFiles(cwd, files);
    const { code, out, err } = await cli(typed.split(' '), { cwd });
    expect([code, out, ...err.split('\n').slice(1)]).toEqual([
      2,
      '',
      'Did you mean this command?',
      `  inbox-sim ${suggested}`,
      '',
    ]);
  }),
);
