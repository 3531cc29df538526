import { tmpdir } from 'node:os';
import { describe, expect, test } from 'vitest';
import { cli } from '../../../support/cli.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

const keys = 'Enter next · b back · a all · q quit';
const paused = /q quit$/;

function start(args: readonly string[] = [], env: NodeJS.ProcessEnv = {}): SimulatedTerminal {
  return new SimulatedTerminal(['run', 'duplicate-900', ...args], { cwd: tmpdir(), env });
}

const steps = (text: string) => text.match(/^\d(?= {2})/gm)?.join('');

describe('a report that is longer than the screen', () => {
  test('pauses between steps, and shows the same text as piped output', async () => {
    const { out } = await cli(['run', 'duplicate-900']);
    const terminal = start();
    const screenful = await terminal.shown(paused);
    terminal.press(' ');
    const listing = await terminal.shown(paused);
    expect([listing.includes('Code of history'), steps(listing)]).toEqual([true, undefined]);
    terminal.press(' ');
    const first = screenful + listing + (await terminal.shown(paused));
    expect(steps(screenful)).toBe('1234');
    terminal.press(' ');
    const question = await terminal.shown(paused);
    expect([question.includes('Question:'), question.includes('Answer:')]).toEqual([true, false]);
    terminal.press(' ');
    const second = question + (await terminal.shown(paused));
    terminal.press('a');
    expect(await terminal.ended).toBe(0);
    expect([steps(first), steps(second)]).toEqual(['12345', '6']);
    // Only a terminal tracks progress, and so knows that the student is new.
    const pointer = '   inbox-sim run kafka-from-zero\n     new to this? Start the course at lesson 1 of 11\n';
    const shown = first + second + (await terminal.shown(/Try next/));
    expect(shown.replaceAll('\r', '').replaceAll(keys, '')).toBe(out.replace('Try next\n', `Try next\n${pointer}`));
  });

  test('ignores Enter that was pressed before the text appeared', async () => {
    const terminal = start();
    terminal.press('\r\r\r');
    await terminal.shown(paused);
    terminal.press('q');
    await terminal.ended;
    expect(terminal.raw).not.toContain('Code of history');
  });

  test('goes back, also with a Russian keyboard', async () => {
    const terminal = start();
    const first = await terminal.shown(paused);
    terminal.press('\r');
    await terminal.shown(paused);
    terminal.press('и');
    expect((await terminal.shown(paused)).trim()).toBe(first);
  });

  test.each([
    ['q, with the verdict of the run', 'q', {}, 0],
    ['q, which the menu does not count as read', 'q', { INBOX_SIM_MENU: '1' }, 3],
    ['Ctrl-C', '\u0003', {}, 130],
  ])('quits on %s', async (_, key, env, code) => {
    const terminal = start([], env);
    await terminal.shown(paused);
    terminal.press(key);
    expect(await terminal.ended).toBe(code);
    expect(terminal.raw).not.toContain('What you saw');
  });

  test.each([
    [['--no-pager'], {}],
    [['--plain'], {}],
    [[], { CI: 'true' }],
    [[], { TERM: 'dumb' }],
  ])('does not pause with %j %j', async (args, env) => {
    const terminal = start(args, env);
    expect(await terminal.ended).toBe(0);
    expect(await terminal.shown(/Try next/)).not.toContain(keys);
  });
});

test.each([
  ['kafka-from-zero', 30],
  ['duplicate-900', 200],
])('%s stops at its first question on a screen of %i rows', async (lesson, rows) => {
  const terminal = new SimulatedTerminal(['run', lesson], { cwd: tmpdir(), columns: 100, rows });
  const first = await terminal.shown(/q quit$|Try next/);
  expect([first.includes('Question:'), first.includes('Answer:')]).toEqual([true, false]);
});
