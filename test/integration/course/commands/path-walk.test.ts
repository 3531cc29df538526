import { expect, test } from 'vitest';
import { inFolder } from '../../../support/cli.ts';
import { Emulator } from '../../../support/emulator.ts';
import { walkPath } from '../../../support/path-walk.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

test(
  'Enter leads through the first five items of the path, and nothing scrolls away unread',
  { tags: 'slow', timeout: 300_000 },
  () => inFolder(async (cwd) => expect(await walkPath(cwd, 'ru', 5)).toEqual([])),
);

test('without the pager, all but the last screen of a lesson counts as unread', () =>
  inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--no-pager'], { cwd });
    await terminal.ended;
    const emulator = new Emulator(terminal);
    await emulator.look();
    const lines = (await terminal.shown(/Try next/)).split('\n');
    expect([emulator.markRead(), emulator.markRead()]).toEqual([lines.slice(0, -24).filter(Boolean), []]);
  }));
