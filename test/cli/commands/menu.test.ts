import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openProgressFile } from '../../../src/cli/progress.js';
import { cli, inFolder } from '../../support/cli.js';
import { OnTerminal } from '../../support/pty.js';
import { slow } from '../../support/slow.js';
import { SimulatedTerminal } from '../../support/terminal.js';

const entries = { next: 0, course: 1, search: 2, sandbox: 3, explore: 4, language: 5, quit: 6 } as const;

describe('inbox-sim without a command', () => {
  test('prints its help if there is no terminal', async () => {
    const alone = await cli([]);
    expect(alone).toEqual(await cli(['--help']));
    expect(alone.code).toBe(0);
  });

  slow.test('leads to the next lesson, and remembers it and the place in the course', async () => {
    await inFolder(async (cwd) => {
      const terminal = new OnTerminal([], { cwd });
      await terminal.shown(/\(0 of \d+ lessons done\)[\s\S]*next lesson: The same event arrives twice[\s\S]*↑ ↓/);
      terminal.choose(entries.next);
      await terminal.shown(/The same event arrives twice\. How do you want to take it\?[\s\S]*↑ ↓/);
      terminal.choose(0);
      await terminal.shown(/\$ inbox-sim run duplicate-900[\s\S]*q quit/);
      terminal.press('a');
      await terminal.shown(/\(1 of \d+ lessons done\)[\s\S]*Two events of one ticket[\s\S]*↑ ↓/);
      const progress = readFileSync(join(cwd, 'inbox-sim/progress.json'), 'utf8');
      expect(JSON.parse(progress)).toEqual({ version: 1, done: ['duplicate-900'], last: 'duplicate-900' });
      terminal.choose(entries.course);
      await terminal.shown(/❯ ✓ The same event arrives twice[\s\S]*↑ ↓/);
      terminal.press('\u0003');
      expect(await terminal.ended).toBe(130);
    });
  });

  test('finds scenarios by a word, and switches the language', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['--no-progress'], { cwd });
      await terminal.shown(/quit[\s\S]*↑ ↓/);
      terminal.choose(entries.language);
      await terminal.shown(/Что будем делать\?[\s\S]*↑ ↓/);
      terminal.choose(entries.search);
      await terminal.shown(/Что ищем/);
      terminal.press('zzz\r');
      await terminal.shown(/Уроков с таким словом нет\./);
      terminal.press('\u007f\u007f\u007fskip-locked\r');
      await terminal.shown(/two-relays-skip-locked[\s\S]*назад[\s\S]*↑ ↓/);
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
    });
  });

  test('remembers the chosen language for every command on a terminal', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal([], { cwd });
      await terminal.shown(/quit[\s\S]*↑ ↓/);
      terminal.choose(entries.language);
      await terminal.shown(/Что будем делать\?[\s\S]*↑ ↓/);
      terminal.choose(entries.quit);
      await terminal.ended;
      expect(openProgressFile({ XDG_STATE_HOME: cwd }).read()).toEqual({ done: [], last: null, lang: 'ru' });
      const list = new SimulatedTerminal(['list'], { cwd });
      await list.ended;
      expect(list.raw).toContain('Одно событие приходит дважды');
      expect((await cli(['list'], { env: { XDG_STATE_HOME: cwd } })).out).toContain('The same event arrives twice');
    });
  });

  test('Ctrl-C ends it at every prompt', async () => {
    await inFolder(async (cwd) => {
      for (const [entry, question] of [
        [entries.next, /How do you want to take it\?[\s\S]*↑ ↓/],
        [entries.search, /Search for/],
        [entries.explore, /Which lesson\?[\s\S]*↑ ↓/],
      ] as const) {
        const terminal = new SimulatedTerminal([], { cwd });
        await terminal.shown(/quit[\s\S]*↑ ↓/);
        terminal.choose(entry);
        await terminal.shown(question);
        terminal.press('\u0003');
        expect(await terminal.ended).toBe(130);
      }
    });
  });

  slow.test(
    'input at a quiz goes to the lesson, and a progress file that cannot be written stops nothing',
    async () => {
      await inFolder(async (cwd) => {
        // Not even the superuser can create a file below a file.
        writeFileSync(join(cwd, 'inbox-sim'), '');
        const terminal = new OnTerminal(['--plain'], { cwd });
        await terminal.shown(
          /\(0 of \d+ lessons done\)\n1 next lesson: The same event[\s\S]*A number from 1 to 7 \[1\]: /,
        );
        terminal.press('\r');
        await terminal.shown(
          /How do you want to take it\?\n1 watch it[\s\S]*5 see it in the browser[\s\S]*A number from 1 to 6 \[1\]: /,
        );
        terminal.press('2\r');
        await terminal.shown(/What will History do[\s\S]*A number from 1 to 3 \[1\]: /);
        terminal.press('2\r');
        await terminal.shown(
          /Right answers: 1 of 1\.[\s\S]*\(1 of \d+ lessons done\)[\s\S]*A number from 1 to 7 \[1\]: /,
        );
        terminal.press('7\r');
        expect(await terminal.ended).toBe(0);
      });
    },
  );
});

test.each([
  ['broken', (file: string) => writeFileSync(file, '{"done": [1, "duplica')],
  ['of another kind', (file: string) => writeFileSync(file, '{"done": 5, "last": {}}')],
  ['a folder', (file: string) => mkdirSync(file)],
])('a progress file that is %s counts as empty, and new progress is still saved', async (_, spoil) => {
  await inFolder(async (folder) => {
    mkdirSync(join(folder, 'inbox-sim'));
    spoil(join(folder, 'inbox-sim/progress.json'));
    const progress = openProgressFile({ XDG_STATE_HOME: folder });
    expect(progress.read()).toEqual({ done: [], last: null });
    const next = { done: ['duplicate-900'], last: 'duplicate-900' };
    progress.write(next);
    expect(progress.read()).toEqual(next);
  });
});
