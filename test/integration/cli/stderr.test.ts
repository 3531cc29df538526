import { expect, test, vi } from 'vitest';
import { launchCommand } from '../../../src/common/api/launcher.ts';
import { writeStderr } from '../../../src/terminal/stderr.ts';

function print(text: string, isTTY = true): string[] {
  const write = vi.fn();
  const stderr = vi.spyOn(process, 'stderr', 'get').mockReturnValue({ isTTY, columns: 20, write } as never);
  try {
    writeStderr(text);
  } finally {
    stderr.mockRestore();
  }
  return write.mock.calls.join('').split('\n');
}

test.each([
  ['prose', ['не удалось прочитать', 'файл сценария']],
  ['a long path', ['cannot read', '/home/anna/course/scenarios/a.yaml', 'again']],
  ['a quotation', ['it is not built; run', '"npm install --save-dev esbuild".']],
  ['an indented command', ['  npm install --save-dev esbuild']],
  ['a code frame', ['12 | INSERT INTO  payments VALUES (1)']],
])('a terminal gets %s without a break inside', (_, lines) => {
  expect(print(`${lines.join(' ')}\n`)).toEqual([...lines, '']);
});

test('a suggested command gets its own line', () => {
  expect(print('to start a new course, run: inbox-sim new --template course')).toEqual([
    'to start a new',
    'course, run:',
    `  ${launchCommand()} new --template course`,
  ]);
});

test('a log gets whole lines', () => {
  expect(print('there is no scenario with that name', false)).toEqual(['there is no scenario with that name']);
});

test('wrapping does not turn quoted input into a CI command', () => {
  expect(print('there is no scenario ::error::x')[1]).toBe(print('::error::x', false)[0]);
});
