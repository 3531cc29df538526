import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { type CliResult, cli, inFolder } from '../../../../support/cli.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';

/** Types lines into a sandbox without a terminal. */
function typed(cwd: string, lines: readonly string[], ...args: string[]): Promise<CliResult> {
  return cli(['play', ...args], { cwd, input: lines.map((line) => `${line}\n`).join('') });
}

describe('play', () => {
  test('runs each line after the previous ones, undoes one, and saves the rest', async () => {
    await inFolder(async (cwd) => {
      const { code, out, err } = await typed(cwd, [
        'help',
        'save',
        'undo',
        'produce event-ticket-1',
        '{ run: history, fault: { commit: lost-reply } }',
        'run histry',
        'run: [',
        'undo',
        'run history',
        'SELECT event_id FROM inbox',
        'look',
        'judge',
        'save mine.yaml',
      ]);
      expect([code, err]).toEqual([0, '']);
      await expect(out).toMatchFileSnapshot('play.en.txt');
      expect((await cli(['run', 'mine.yaml'], { cwd })).code).toBe(0);
    });
  });

  test('a line with several steps is undone as a whole, and the saved file keeps who runs at first', async () => {
    await inFolder(async (cwd) => {
      const story = fileURLToPath(new URL('../../engine/steps/stories/rolling-deploy.yaml', import.meta.url));
      const lines = ['run old', 'start old', 'run old times 3', 'undo', 'run old times 2', 'stop old', 'start new'];
      const { code, out, err } = await typed(cwd, [...lines, 'run until idle', 'save mine.yaml'], story);
      expect([code, err]).toEqual([0, '']);
      expect(out.match(/^\d.*/gm)).toEqual([
        '1  old cannot run',
        '2  old starts, which takes 3 s',
        '3  old reads o1 at offset 0',
        '4  old reads o2 at offset 1',
        '5  old reads o3 at offset 2',
        '3  old reads o1 at offset 0',
        '4  old reads o2 at offset 1',
        '5  old shuts down (SIGTERM)',
        '6  new starts, which takes 3 s',
        '7  no process finds anything to do',
      ]);
      expect((await cli(['run', 'mine.yaml'], { cwd })).code).toBe(0);
    });
  });

  test('rejects input that starts like an alias, and continues the session', async () => {
    await inFolder(async (cwd) => {
      const { code, out, err } = await typed(cwd, [
        'say: *hello*',
        '*hello* world',
        'say: "*hello*"',
        'save mine.yaml',
      ]);
      expect({ code, err }).toEqual({ code: 0, err: '' });
      expect(out.replaceAll('\n', ' ')).toContain('quote a string that starts with "*" or "&"');
      expect(readFileSync(join(cwd, 'mine.yaml'), 'utf8')).toContain('say: "*hello*"');
    });
  });

  test("uses a scenario's setup, with another variant, in Russian", async () => {
    await inFolder(async (cwd) => {
      const lines = [
        'produce event-ticket-900',
        'produce event-ticket-900',
        'run history',
        'run history',
        'judge',
        'quit',
        'run history',
      ];
      const { code, out } = await typed(cwd, lines, 'duplicate-900', '--variant', 'no-inbox', '--lang', 'ru');
      expect(code).toBe(0);
      await expect(out).toMatchFileSnapshot('play.ru.txt');
    });
  });

  test('continues after errors, comments and a timeout, and saves the remaining steps', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const { code, out, err } = await typed(
        cwd,
        [
          '# a comment',
          'SELECT * FROM nope',
          'produce event-ticket-1',
          'BEGIN',
          "INSERT INTO inbox VALUES ('event-ticket-1')",
          'run history',
          'COMMIT',
          'SELECT count(*) FROM generate_series(1, 1000000000000)',
          'run history',
          'look',
          'judge',
          'save no-such-folder/a.yaml',
          'save mine.yaml',
        ],
        ...['--statement-timeout', '1s'],
      );
      expect([code, err]).toEqual([0, '']);
      await expect(out).toMatchFileSnapshot('play-errors.en.txt');
      expect((await cli(['run', 'mine.yaml'], { cwd })).code).toBe(0);
    });
  });

  test('reports SQL that the engine rejects, and continues without it', async () => {
    await inFolder(async (cwd) => {
      const lines = [
        'produce event-ticket-1',
        'run: { process: history, until: commit }',
        'SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)',
        'run history',
      ];
      const { code, out, err } = await typed(cwd, lines);
      expect([code, err]).toEqual([0, '']);
      expect(out).toMatch(/changed\ssearch_path[\s\S]*3 {2}history continues[\s\S]*commit · /);
    });
  });

  test('does not block on an idle pipe', { tags: 'slow' }, async () => {
    const { code, out } = await cli(['play'], { input: null });
    expect([code, out]).toEqual([0, expect.stringContaining('Nothing has happened yet.')]);
  });

  test('supports completion and history, and exits on Ctrl-D', async () => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['play'], { cwd });
      await terminal.shown(/Tab completes\.\n> /);
      terminal.press('prod\t');
      await terminal.shown(/produce/);
      terminal.press(' event-t\t');
      await terminal.shown(/event-ticket-1/);
      terminal.press('\r');
      await terminal.shown(/1 {2}publisher sends event-ticket-1[\s\S]*> /);
      terminal.press('\u001b[A\r');
      await terminal.shown(/2 {2}publisher sends event-ticket-1[\s\S]*> /);
      // Several lines that are pasted at once are several steps.
      terminal.press('crash history\rrestart history\r');
      await terminal.shown(/3 {2}history crashes[\s\S]*4 {2}history restarts[\s\S]*> /);
      terminal.press('half a line\u0003');
      terminal.press('\u0004');
      expect(await terminal.ended).toBe(0);
      expect(existsSync(join(cwd, 'sandbox-by-hand.yaml'))).toBe(false);
    });
  });
});
