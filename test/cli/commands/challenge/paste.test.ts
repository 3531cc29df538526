import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Student, textPrompt } from './student.js';

const lines = ["SELECT 'ё ↵ 😀'", '', 'q', 'SELECT 3'];
const marked = (text: string) => `\u001b[200~${text}\u001b[201~`;
const codeOf = (screen: string) => [...screen.matchAll(/^[❯▶ ]+\d+(?: +(.*))?$/gm)].map(([, line = '']) => line);

function start(...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-paste-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return { folder, student: new Student(['save-boris', '--no-pager', ...flags], folder) };
}

async function openEditor() {
  const { student } = start();
  await student.read();
  return { student, starter: codeOf(await student.pick('billing code')) };
}

describe.each([
  ['with CR', lines.join('\r')],
  ['with CRLF', `${lines.join('\r\n')}\r\n`],
  ['in brackets', marked(`${lines.join('\n')}\n`)],
])('lines pasted %s', (_, paste) => {
  test('replace a line', async () => {
    const { student, starter } = await openEditor();
    await student.pick('INSERT');
    await student.pick('Change it', textPrompt);
    expect(codeOf(await student.type(paste))).toEqual([...lines, ...starter.slice(1)]);
  });

  test('into a menu choose nothing, and wait for the text prompt', async () => {
    const { student, starter } = await openEditor();
    student.terminal.press(paste);
    await student.read(/next text prompt[\s\S]*↑ ↓/);
    await student.pick('Add lines', /SELECT 3/);
    student.terminal.press('\r');
    await student.read(new RegExp(`New line ${starter.length + lines.length + 1}`));
    expect(codeOf(await student.type(''))).toEqual([...starter, ...lines]);
  });
});

test('a paste may arrive one character at a time', async () => {
  const { student, starter } = await openEditor();
  await student.pick('INSERT');
  await student.pick('Change it', textPrompt);
  for (const character of `\u0015${lines.join('\r')}\r`) {
    student.terminal.press(character);
    await Promise.resolve();
  }
  expect(codeOf(await student.read())).toEqual([...lines, ...starter.slice(1)]);
});

test('a plain prompt keeps pasted lines', async () => {
  const { terminal } = start('--plain').student;
  for (const answer of ['2', '1', '1', lines.join('\r')]) {
    await terminal.shown(/\]: $/);
    terminal.press(`${answer}\r`);
  }
  expect(await terminal.shown(/\]: $/)).toContain(lines.map((line, index) => `${index + 1} ${line}`).join('\n'));
});

test('a prompt for one line joins them', async () => {
  const { student, folder } = start();
  await student.read();
  await student.pick('Save');
  await student.pick('Save', textPrompt);
  await student.type('my\rfix.yaml');
  expect(readdirSync(folder)).toContain('my fix.yaml');
});

test('after a syntax error, the editor opens on its line, with the marker', async () => {
  const { student } = await openEditor();
  await student.pick('INSERT');
  await student.pick('Change it', textPrompt);
  await student.type('BEGIN\rSELECT 1\rSELECT FROM FROM');
  await student.pick('Done');
  student.terminal.choose(0);
  await student.read();
  expect(await student.pick('billing code')).toMatch(/^❯ +▶ +3 +SELECT FROM FROM$/m);
});
