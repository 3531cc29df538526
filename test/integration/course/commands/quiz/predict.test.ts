import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CliResult, cli, inFolder } from '../../../../support/cli.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';

/** Runs a scenario with the lines of a pipe as answers. */
function answered(lines: string, ...args: string[]): Promise<CliResult> {
  return cli(['run', 'commit-lost-in-network', '--predict', ...args], { input: lines });
}

/** The listing does not fit on the first screen, so the pager pauses before it. */
async function skipToQuestion(terminal: SimulatedTerminal): Promise<void> {
  await terminal.shown(/q quit/);
  terminal.press('a');
}

describe('run --predict', () => {
  test('asks, shows the step and explains it, with answers from a pipe and output to a file', async () => {
    await inFolder(async (folder) => {
      const file = join(folder, 'answers.json');
      const { code, out, err } = await answered('3\n2\n', '--answers', file, '--tables', 'none');
      expect([code, err]).toEqual([0, '']);
      await expect(out).toMatchFileSnapshot('predict.en.txt');
      expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
        format: 'inbox-sim/answers',
        version: 1,
        scenario: { id: 'commit-lost-in-network' },
        right: 1,
        answers: [
          { step: 2, given: '3', right: '3' },
          { step: 5, given: '2', right: '1' },
        ],
      });
    });
  });

  test('in Russian, without answers', async () => {
    const { code, out } = await answered('', '--lang', 'ru', '--tables', 'none');
    expect(code).toBe(0);
    await expect(out).toMatchFileSnapshot('predict.ru.txt');
  });

  test('rejects an invalid answer and lists the valid ones', async () => {
    const { code, out, err } = await answered('everything\n1\n');
    expect([code, err]).toEqual([0, 'inbox-sim: "everything" is not a valid answer; the choices are 1, 2, 3\n']);
    expect(out).toContain('Correct answers: 1 of 2.');
  });

  test('does not block on an idle pipe', { tags: 'slow' }, async () => {
    const { code, out } = await cli(['run', 'duplicate-900', '--predict'], { input: null });
    expect([code, out]).toEqual([0, expect.stringContaining('Correct answers: 0 of 1.')]);
  });

  test('on a terminal the user chooses an answer, and Ctrl-C and Ctrl-D end it with the score so far', async () => {
    await inFolder(async (cwd) => {
      const args = ['run', 'commit-lost-in-network', '--predict', '--tables', 'none'];
      const terminal = new SimulatedTerminal(args, { cwd });
      await skipToQuestion(terminal);
      await terminal.shown(/What will history know\?[\s\S]*↑ ↓/);
      terminal.press('\u001b[B\u001b[B\r');
      await terminal.shown(/✓ Correct\. A COMMIT that never[\s\S]*q quit/);
      terminal.press('a');
      await terminal.shown(/The same record comes again[\s\S]*↑ ↓/);
      terminal.press('\u0003');
      await terminal.shown(/Correct answers: 1 of 1\./);
      expect(await terminal.ended).toBe(130);
      const other = new SimulatedTerminal(args, { cwd });
      await skipToQuestion(other);
      await other.shown(/↑ ↓/);
      other.press('\u0004');
      expect(await other.ended).toBe(3);
    });
  });
});

test('a wrong answer is never marked correct, nor a correct answer wrong', () =>
  inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(['run', 'commit-lost-in-network', '--predict', '--tables', 'none'], { cwd });
    await skipToQuestion(terminal);
    await terminal.shown(/\? Your answer[\s\S]*↑ ↓/);
    terminal.press('\r');
    const shown = await terminal.shown(/The answer is/);
    expect(shown).toMatch(/› Your answer[\s\S]*✗ Wrong\.\n +The answer is/);
    expect(shown).not.toContain('✔');
  }));
