import { expect, test } from 'vitest';
import { wrapPromptText, wrapSuffix } from '../../../../src/terminal/interactive/prompt-layout.ts';
import { inFolder } from '../../../support/cli.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';
import { writeFiles } from '../../../support/write-files.ts';

test('an echo stays after its question only if it fits', () => {
  expect(wrapSuffix('Which?', 'eleven long', 20)).toBe('eleven long');
  expect(wrapSuffix('Which?', 'twelve, long', 20)).toBe('\n  twelve, long');
  expect(wrapSuffix('Which?', 'an answer that needs two lines', 20)).toBe('\n  an answer that\n  needs two lines');
});

test('colored text is not wrapped', () => {
  const colored = '\u001b[1mSELECT\u001b[22m 1';
  expect(wrapPromptText(colored, 12)).toBe(colored);
});

test('a menu breaks neither a choice nor its echo inside a word', () =>
  inFolder(async (cwd) => {
    const title = Array(9).fill('unbreakable').join(' ');
    writeFiles(cwd, {
      'own.yaml': `id: own\ntitle: ${title}\nsteps: [{ say: Hello }]\n`,
      'course.yaml': 'title: Own\nchapters: [{ id: first, title: First, lessons: [own.yaml] }]\n',
    });
    const terminal = new SimulatedTerminal(['menu', '--course', 'course.yaml'], { cwd });
    await terminal.shown(/Esc/);
    terminal.choose(1);
    await terminal.shown(/Which lesson[\s\S]*Esc/);
    terminal.choose(0);
    const shown = await terminal.shown(/✔[\s\S]*Esc/);
    expect(new Set(shown.match(/\bunb\w*|\w*ble\b/g))).toEqual(new Set(['unbreakable']));
  }));
