import { mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openProgressFile } from '../../../../src/course/commands/progress-store.ts';
import { challengeWordings } from '../../../../src/course/messages/challenge-wordings.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles } from '../../../support/course.ts';
import { oneLine, Student, textPrompt } from '../../../support/student.ts';
import { writeFiles } from '../../../support/write-files.ts';

const progressFile = 'inbox-sim/progress.json';
const repair = 'Repair the file, or move it away to start over.';
const empty = { done: [], last: null };
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

function withProgress(content: string | Buffer, use: (path: string, env: { XDG_STATE_HOME: string }) => unknown) {
  return inFolder(async (folder) => {
    mkdirSync(join(folder, 'inbox-sim'));
    writeFileSync(join(folder, progressFile), content);
    await use(join(folder, progressFile), { XDG_STATE_HOME: folder });
  });
}

describe('the progress file', () => {
  test.each(['run first --predict', 'results'])('stays damaged after "%s", which warns once', (command) => {
    const damaged = '{"version": 1,, "done": ["last"]}';
    return withProgress(damaged, async (path, env) => {
      const cwd = env.XDG_STATE_HOME;
      writeFiles(cwd, ownCourseFiles);
      const { code, err } = await cli([...command.split(' '), '--course', '.'], { cwd, env, input: '2\n' });
      expect([code, err, readFileSync(path, 'utf8')]).toEqual([
        0,
        `warning: your progress is neither loaded nor saved: ${path} cannot be read: it is not valid JSON. ${repair}\n`,
        damaged,
      ]);
    });
  });

  test.each<[string | Buffer, string]>([
    ['{"done": ["a', `it is not valid JSON. ${repair}`],
    [Buffer.from('{"done": ["\xe0"]}', 'latin1'), `it is not in UTF-8 or UTF-16. ${repair}`],
    ['{"version": 2, "done": []}', 'a newer version of inbox-sim wrote it. Upgrade inbox-sim.'],
    ...[
      '[]',
      'null',
      '{"version": "1"}',
      '{"done": "a"}',
      '{"last": {}}',
      '{"wins": [1]}',
      '{"check": {"passed": 1}}',
      '{"courses": []}',
      '{"courses": {"own": {"answers": {"a/1": "2"}}}}',
    ].map((content): [string, string] => [content, `its content has an unexpected structure. ${repair}`]),
  ])('is not replaced if it holds %s', (content, problem) =>
    withProgress(content, (path, env) => {
      const failure = openProgressFile(env).write({ ...empty, lang: 'ru' });
      expect([failure, readFileSync(path)]).toEqual([`${path} cannot be read: ${problem}`, Buffer.from(content)]);
    }),
  );

  // Unlike missing permissions, a loop of links also stops root.
  test('is not replaced if it cannot be opened', { tags: 'posix' }, () =>
    inFolder(async (folder) => {
      const path = join(folder, progressFile);
      mkdirSync(join(folder, 'inbox-sim'));
      symlinkSync('progress.json', path);
      const failure = openProgressFile({ XDG_STATE_HOME: folder }).write(empty);
      expect([failure, readlinkSync(path)]).toEqual([`${path} cannot be read: ELOOP. ${repair}`, 'progress.json']);
    }),
  );

  test('is used again once it is repaired', () =>
    withProgress('{', (path, env) => {
      const store = openProgressFile(env);
      store.write({ done: ['new'], last: null });
      writeFileSync(path, '{"done": ["old"]}');
      expect(store.read()).toEqual({ done: ['old'], last: null });
    }));

  const stored = { version: 1, done: ['a'], last: null };
  const later = { ...stored, lang: 'de', streak: 3, courses: { own: { ...empty, notes: ['b'] } } };
  test.each([
    ['a BOM', `\ufeff${JSON.stringify(stored)}`, stored],
    ['UTF-16', utf16(JSON.stringify(stored)), stored],
    ['no content', '', { version: 1, ...empty }],
    ['keys of a later release', JSON.stringify(later), later],
  ])('is updated without loss if it has %s', (_, content, expected) =>
    withProgress(content, (path, env) => {
      const store = openProgressFile(env);
      store.write({ ...store.read(), last: 'b' });
      expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ ...expected, last: 'b' });
    }),
  );
});

describe('the draft of a challenge', () => {
  const { files } = challengeWordings.en;
  const released = new URL('../../../compat/v0.4.0/state/inbox-sim/challenges/', import.meta.url);
  const [name = ''] = readdirSync(released);

  /** Starts with the stored `content`, and replaces the code. */
  async function editDraft(cwd: string, content: string | Buffer) {
    const path = join(cwd, 'inbox-sim', 'challenges', name);
    writeFiles(cwd, { 'mine.yaml': 'code: { billing: SELECT 1 }', [`inbox-sim/challenges/${name}`]: '' });
    writeFileSync(path, content);
    const student = new Student(['save-boris'], cwd);
    const start = oneLine(await student.read());
    await student.pick(files.saveOrLoad);
    await student.pick(files.load, textPrompt);
    if ((await student.type('mine.yaml')).includes(files.confirmLoad)) await student.pick(files.replace);
    student.terminal.press('\u0003');
    await student.terminal.ended;
    return { start, path, stored: readFileSync(path, 'utf8') };
  }

  test.each([
    ['{"texts": {"code:billing": "SELECT 2",}}', 'it is not valid JSON'],
    ['{"texts": {"code:billing": ["SELECT 2"]}}', 'its content has an unexpected structure'],
  ])('is not replaced if it holds %s', (content, problem) =>
    inFolder(async (cwd) => {
      const { start, stored } = await editDraft(cwd, content);
      expect(stored).toBe(content);
      expect(start).toMatch(new RegExp(`Your code is neither loaded nor saved: .* cannot be read: ${problem}`));
    }),
  );

  test('is read in UTF-16, and keeps the keys of a later release', () =>
    inFolder(async (cwd) => {
      const draft = { version: 1, texts: { 'code:billing': 'SELECT 2' }, followsSolution: false, cursor: 3 };
      const { start, stored } = await editDraft(cwd, utf16(JSON.stringify(draft)));
      expect(start).toContain('1 SELECT 2');
      expect(JSON.parse(stored)).toEqual({ ...draft, texts: { 'code:billing': 'SELECT 1' }, course: 'inbox-sim' });
    }));
});
