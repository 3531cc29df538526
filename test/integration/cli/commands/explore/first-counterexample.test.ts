import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.js';
import { SimulatedTerminal } from '../../../../support/terminal.js';

const args = ['explore', 'split-transaction-bug', '--format', 'json'];

test('a terminal shows the first counterexample during the search, and then gets the same result as a pipe', () =>
  inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(args, { cwd });
    expect(await terminal.shown(/✗/)).toMatch(/A first counterexample, not yet shortened.*\n1 .*✗/s);
    const output = await terminal.shown(/\n\}\n/);
    const piped = await cli(args, { cwd });
    expect([JSON.parse(output.slice(output.indexOf('{\n'))), piped.err]).toEqual([JSON.parse(piped.out), '']);
  }));
