import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

const args = ['explore', 'split-transaction-bug', '--quick', '--format', 'json'];

test('a terminal shows the first counterexample during the search, and then gets the same result as a pipe', () =>
  inFolder(async (cwd) => {
    const terminal = new SimulatedTerminal(args, { cwd });
    expect(await terminal.shown(/✗/)).toMatch(/A first counterexample, not yet shortened.*\n1 .*✗/s);
    const output = await terminal.shown(/\n\}\n/);
    const piped = await cli(args, { cwd });
    expect([JSON.parse(output.slice(output.indexOf('{\n'))), piped.err]).toEqual([JSON.parse(piped.out), '']);
  }));

test('a terminal shows the failure of a condition before the other conditions are tested', () =>
  inFolder(async (cwd) => {
    const file = resolve('test/support/conditions/textbook/check-then-insert.wrong.yaml');
    const terminal = new SimulatedTerminal(['explore', file, '--depth', '1', '--format', 'json'], { cwd });
    expect(await terminal.shown(/✗/)).toMatch(/A first counterexample, for races\..*\n1 .*✗/s);
    expect(await terminal.ended).toBe(1);
  }));
