import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { keys, Student, textPrompt } from '../../../../support/student.ts';

const lines = ["SELECT 'ё ↵ 😀'", '', 'q', 'SELECT 3'];
const starter = ['INSERT INTO payments VALUES (:event_id, :customer, :amount)', 'commit offset'];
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
  await student.openEditor('billing code');
  return student;
}

describe.each([
  ['with CR', lines.join('\r')],
  ['with CRLF', `${lines.join('\r\n')}\r\n`],
  ['in brackets', marked(`${lines.join('\n')}\n`)],
])('lines pasted %s', (_, paste) => {
  test('appear at the cursor', async () => {
    const student = await openEditor();
    expect(codeOf(await student.closeEditor(keys.toEnd + paste))).toEqual([...starter, ...lines]);
  });

  test('into a menu choose nothing, and wait for the editor', async () => {
    const { student } = start();
    await student.read();
    student.terminal.press(paste);
    await student.read(/next text prompt[\s\S]*↑ ↓/);
    await student.openEditor('billing code');
    expect(codeOf(await student.closeEditor())).toEqual([...lines, ...starter]);
  });
});

test('a paste may arrive one character at a time', async () => {
  const student = await openEditor();
  for (const character of `${keys.cut}${lines.join('\r')}\r`) {
    student.terminal.press(character);
    await Promise.resolve();
  }
  expect(codeOf(await student.closeEditor())).toEqual([...lines, ...starter.slice(1)]);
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
  const student = await openEditor();
  await student.closeEditor(`${keys.cut}BEGIN\rSELECT 1\rSELECT FROM FROM\r`);
  student.terminal.choose(0);
  await student.read();
  await student.openEditor('billing code');
  await student.expectScreen(/^▶ 3 {2}SELECT FROM FROM$[\s\S]*The code cannot run/m);
  expect(student.emulator.cursor).toEqual({ row: 3, column: 5 });
});
