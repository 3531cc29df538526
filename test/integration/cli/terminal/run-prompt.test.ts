import { expect, test } from 'vitest';
import { challengeWordings } from '../../../../src/course/messages/challenge-wordings.ts';
import { printAboveMenu } from '../../../../src/terminal/interactive/run-prompt.ts';
import { inFolder } from '../../../support/cli.ts';
import { Student } from '../../../support/student.ts';

test('text above a menu keeps its cursor, and loses no key', () =>
  inFolder(async (folder) => {
    const down = '\u001b[B';
    const student = new Student(['save-boris', '--no-progress'], folder);
    const { terminal } = student;
    await student.read();
    terminal.press(down);
    await student.read();
    expect(printAboveMenu('A notice\n')).toBe(true);
    await terminal.shown(/A notice/);
    terminal.press(`${down}\r`);
    const screen = await terminal.shown(/✔[\s\S]*Ctrl-Z/);
    const { menu, editor } = challengeWordings.en;
    expect(screen.match(/✔.*/g)).toEqual([`✔ ${menu.question} ${editor.change.schema('billing')}`]);
    terminal.press('\u0003');
    expect([await terminal.ended, printAboveMenu('Too late')]).toEqual([130, false]);
  }));
