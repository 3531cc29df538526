import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { challengeWordings } from '../../../../src/course/messages/challenge-wordings.ts';
import { writeState } from '../../../../src/terminal/files/state-folder.ts';
import { bin } from '../../../support/built.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { Student, textPrompt } from '../../../support/student.ts';
import { writeFiles } from '../../../support/write-files.ts';

const { files } = challengeWordings.en;

/** Nothing can be created below a regular file, on any system and by any user. */
const unwritable = { XDG_STATE_HOME: bin };
const cause = `${join(bin, 'inbox-sim', 'progress.json')} cannot be written: a part of the path is not a folder`;
const warning = (reason: string) =>
  `warning: your progress cannot be saved, so your answers and wins will be lost: ${reason}. Fix that, or set XDG_STATE_HOME to a writable folder.\n`;

const predict = ['run', 'duplicate-900', '--predict'];
const win = ['run', 'make-boris-pay-twice'];

test.each([
  ['an answer', predict, '1\n'.repeat(9), unwritable, [warning(cause)]],
  [
    'an answer without a home folder',
    predict,
    '1\n'.repeat(9),
    {},
    [warning('neither HOME nor XDG_STATE_HOME is set')],
  ],
  ['a win', win, '1\n1\n1\n6\n1\n', unwritable, [warning(cause)]],
  ['nothing with --no-progress', [...predict, '--no-progress'], '1\n'.repeat(9), unwritable, []],
])('one warning names the cause if it cannot save %s', { tags: 'posix' }, async (_, args, input, env, warnings) => {
  const { err } = await cli(args, { env, input });
  expect(err.match(/^warning: .*\n/gm) ?? []).toEqual(warnings);
});

test('code that cannot be saved gets its message after the edit', { tags: 'posix' }, () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'mine.yaml': 'code: { billing: SELECT 1 }' });
    const student = new Student(['save-boris'], cwd, unwritable);
    await student.read();
    await student.pick(files.saveOrLoad);
    await student.pick(files.load, textPrompt);
    const shown = await student.type('mine.yaml');
    student.terminal.press('\u0003');
    await student.terminal.ended;
    expect(shown.replace(/\s+/g, ' ')).toMatch(/could not be saved.* a part of the path is not a folder/);
  }),
);

test('a failed write leaves no temporary file', () =>
  inFolder(async (folder) => {
    writeFiles(folder, { 'progress.json/a': '' });
    expect(() => writeState(join(folder, 'progress.json'), {})).toThrow();
    expect(readdirSync(folder)).toEqual(['progress.json']);
  }));
