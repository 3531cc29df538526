import { describe, expect, onTestFinished, test } from 'vitest';
import { keepsLineNumbers } from '../../../../../src/course/commands/challenge/editor/earlier-findings.ts';
import { reindent } from '../../../../../src/course/commands/challenge/editor/indentation.ts';
import { TextBuffer } from '../../../../../src/course/commands/challenge/editor/text-buffer.ts';
import { challengeWordings } from '../../../../../src/course/messages/challenge-wordings.ts';
import { inFolder } from '../../../../support/cli.ts';
import { OnTerminal } from '../../../../support/pty.ts';
import { keys, Student } from '../../../../support/student.ts';

const { editor } = challengeWordings.en;

describe('the text buffer', () => {
  const commands = {
    enter: (buffer: TextBuffer) => buffer.insert('\n'),
    backspace: (buffer: TextBuffer) => buffer.deleteOver(() => buffer.moveByCharacter(-1)),
    delete: (buffer: TextBuffer) => buffer.deleteOver(() => buffer.moveByCharacter(1)),
    deleteWord: (buffer: TextBuffer) => buffer.deleteOver(() => buffer.moveByWord(-1)),
    down: (buffer: TextBuffer) => buffer.moveByRow(1),
    left: (buffer: TextBuffer) => buffer.moveByCharacter(-1),
    lineUp: (buffer: TextBuffer) => buffer.moveLine(-1),
    cut: (buffer: TextBuffer) => buffer.cutLine(),
    paste: (buffer: TextBuffer) => buffer.pasteLines(),
  };

  /** `|` is the cursor. */
  test.each<[string, (keyof typeof commands)[], string]>([
    ['if row|COMMIT\nend', ['enter'], 'if row\n  |COMMIT\nend'],
    ['a\n|b', ['backspace'], 'a|b'],
    ['a|\nb', ['delete'], 'a|b'],
    ['|', ['backspace', 'delete', 'cut', 'paste', 'lineUp', 'down'], '|'],
    ['я😀|и\u0306!', ['backspace', 'delete'], 'я|!'],
    ['a|\n😀', ['down'], 'a\n|😀'],
    ['abc|d\na\nabcd', ['down', 'down'], 'abcd\na\nabc|d'],
    ['abc|d\nab\nabcd', ['down', 'left', 'down'], 'abcd\nab\na|bcd'],
    ["SELECT 'a\n   b'; SELECT $$c\n d$$; if row|", ['enter'], "SELECT 'a\n   b'; SELECT $$c\n d$$; if row\n|"],
    ['commit offset |', ['deleteWord'], 'commit |'],
    ['if row\nend\nCOM|MIT', ['lineUp'], 'if row\n  COM|MIT\nend'],
    ['|a\nb\nc\nd', ['cut', 'cut', 'down', 'paste'], 'c\na\nb\n|d'],
    ['|a\nb', ['cut', 'down', 'paste'], 'b\na\n|'],
    ['a\n|b', ['cut', 'cut', 'paste'], 'a\nb\n|'],
  ])('%j after %j is %j, and can be undone', (before, names, after) => {
    const markedLines = before.split('\n');
    const startRow = markedLines.findIndex((line) => line.includes('|'));
    const startLines = before.replace('|', '').split('\n');
    const buffer = new TextBuffer(startLines, 0, reindent);
    buffer.moveTo(startRow, markedLines[startRow]?.indexOf('|') ?? 0);
    for (const name of names) commands[name](buffer);
    const { lines, row, column } = buffer.state;
    const shown = lines.map((line, index) => (index === row ? `${line.slice(0, column)}|${line.slice(column)}` : line));
    expect(shown.join('\n').trimEnd()).toBe(after);
    for (const _ of names) buffer.undo();
    expect(buffer.state.lines).toEqual([...startLines, '']);
  });

  const longest = ['a', 'b'.repeat(3998)];
  const tallest = Array.from({ length: 300 }, () => 'a');

  test.each([
    ['a letter', longest, (buffer: TextBuffer) => buffer.insert('c')],
    ['Enter', longest, commands.enter],
    ['Enter in the last allowed line', tallest, commands.enter],
    ['the indentation of a new line', ['if row', 'b'.repeat(3992)], commands.enter],
  ])('refuses %s beyond the limit', (_, lines, command) => {
    const buffer = new TextBuffer(lines, 1, reindent);
    command(buffer);
    expect([buffer.isRefused, buffer.state]).toEqual([true, { lines: [...lines, ''], row: 1, column: 0 }]);
  });

  test('pastes cut lines up to the limit', () => {
    const buffer = new TextBuffer(longest, 0, reindent);
    buffer.cutLine();
    const results = [1, 2].map(() => {
      buffer.pasteLines();
      return [buffer.isRefused, buffer.text];
    });
    expect(results).toEqual([false, true].map((isRefused) => [isRefused, longest.join('\n')]));
  });
});

test.each([
  ['a x c', true],
  ['a b c d', true],
  ['x a b c', false],
  ['a c', false],
  ['a c b', false],
  ['b c d', false],
])('the lines "a b c" keep their numbers in "%s": %s', (after, expected) => {
  expect(keepsLineNumbers(['a', 'b', 'c'], after.split(' '))).toBe(expected);
});

test('one choice opens the editor, which follows the cursor, and Ctrl-C keeps the code', () =>
  inFolder(async (cwd) => {
    const student = new Student(['save-boris'], cwd);
    await student.read();
    await student.openEditor('billing code');
    await student.expectScreen(/^billing code.*\n {2}1 {2}INSERT[\s\S]*Values: :event_id[\s\S]*CREATE TABLE inbox/);
    student.terminal.press('\t');
    await student.expectScreen(/Tab: more help \(2 of/);
    student.terminal.press(`${'SELECT 1\r'.repeat(30)}SELECT '${'界'.repeat(40)}'`);
    await student.expectScreen(/\n 31 {2}SELECT\n {5}'界{36}\n {5}界{4}'INSERT.*\n──/);
    expect(student.emulator.cursor).toEqual({ row: 17, column: 14 });
    student.terminal.press('abc'.repeat(1400));
    await student.expectScreen(editor.tooLong(300, 4000));
    student.terminal.press(`${keys.undo}BEGIN\r`);
    await student.expectScreen(/1 {2}BEGIN\n {2}2 {2}INSERT/);
    student.terminal.press('\u0003');
    expect(await student.terminal.ended).toBe(130);
    await student.expectScreen(/✔ What next\? Edit the billing code\n\nYour code is saved for next time\.$/);
    expect(await new Student(['save-boris'], cwd).read()).toMatch(/1 {2}BEGIN\n {2}2 {2}INSERT/);
  }));

test('the editor repeats every error of the last grading search, below a later hint', () =>
  inFolder(async (cwd) => {
    const student = new Student(['save-boris'], cwd);
    await student.read();
    await student.openEditor('billing code');
    await student.closeEditor('BEGN\rINSERT INTO inbx VALUES (:event_id)\r');
    await student.pick('Attack');
    await student.pick('hint');
    await student.openEditor('billing code');
    await student.expectScreen(/─\nHint 1: [\s\S]*BEGN[\s\S]*inbx/);
  }));

test('the editor hides the explanation of a loss while its line numbers are wrong', { tags: 'slow' }, () =>
  inFolder(async (cwd) => {
    const student = new Student(['save-boris'], cwd);
    await student.read();
    await student.pick('Attack');
    await student.openEditor('billing code');
    const explanation = /\n✗ .*paid.*\n {2}\S/;
    await student.expectScreen(explanation);
    student.terminal.press('\r');
    await student.expectScreen(/─\nBefore your edit:\n✗ .*paid.*\nValues: /);
    student.terminal.press(keys.undo);
    await student.expectScreen(explanation);
  }),
);

test('after a win outside the menu, Enter opens the next lesson', { tags: 'slow' }, () =>
  inFolder(async (cwd) => {
    const terminal = new OnTerminal(['run', 'make-boris-pay-twice', '--plain'], { cwd });
    onTestFinished(() => terminal.kill());
    for (const entry of [/^(\d+) .*commits offset 2/m, /^(\d+) .*crashes.*before/m, /^(1) Next lesson/m]) {
      const [, number] = entry.exec(await terminal.shown(/\]: $/)) ?? [];
      terminal.press(`${number}\r`);
    }
    expect(await terminal.shown(/\]: $/)).toContain('$ inbox-sim run inbox-saves-boris --predict');
    terminal.press('q\r');
    await terminal.shown(/What would you like to do\?[\s\S]*\]: $/);
    terminal.press('q\r');
    expect(await terminal.ended).toBe(0);
  }),
);
