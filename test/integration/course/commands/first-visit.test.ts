import { expect, test } from 'vitest';
import { inFolder } from '../../../support/cli.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

/** The commands that the output suggests. */
async function listSuggestions(args: readonly string[], folder: string): Promise<string[]> {
  const terminal = new SimulatedTerminal(args, { cwd: folder, env: { XDG_STATE_HOME: folder } });
  await terminal.ended;
  return terminal.raw.match(/\brun [\w-]+(?: --predict)?(?=\S*\r?\n)/g) ?? [];
}

test('a student who starts in the middle of the path is pointed to lesson 1, until it is read', () =>
  inFolder(async (folder) => {
    const lesson = (id: string) => listSuggestions(['run', id, '--no-pager'], folder);
    expect([
      await lesson('duplicate-900'),
      await listSuggestions(['list'], folder),
      await lesson('kafka-from-zero'),
      await lesson('duplicate-900'),
    ]).toEqual([
      ['run kafka-from-zero', 'run the-order-sent-twice'],
      ['run kafka-from-zero --predict'],
      ['run make-boris-pay-twice'],
      ['run the-order-sent-twice'],
    ]);
  }));
