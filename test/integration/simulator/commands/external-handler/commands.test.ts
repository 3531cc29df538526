import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { describe, expect, test } from 'vitest';
import { traceSchema } from '../../../../../src/simulator/json-trace/document-schema.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { SimulatedTerminal } from '../../../../support/terminal.ts';

const history = 'node test/support/programs/history.mjs';
const unwrapped = (text: string) => text.replace(/\s+/g, ' ');

describe('run --program', () => {
  test('shows the statements, the replies, the log and the bug', { tags: 'posix' }, async () => {
    const command = `DEBUG=1 printf 'port %s \\a\\n' $PGPORT; ${history} no-rows-is-error`;
    const { code, out, err } = await cli(['run', 'duplicate-900', '--program', command]);
    expect([code, err]).toEqual([1, '']);
    await expect(out).toMatchFileSnapshot('mistake.txt');
  });

  test('writes JSON that fits the schema', async () => {
    const { code, out } = await cli([
      'run',
      'commit-lost-in-network',
      '--program',
      `history=${history}`,
      '--format',
      'json',
    ]);
    const document = JSON.parse(out);
    const ajv = new Ajv({ strict: false });
    expect([code, ajv.validate(traceSchema, document), ajv.errors]).toEqual([0, true, null]);
    expect(document.programs).toEqual([{ process: 'history', mistakes: [], log: [] }]);
    expect(out).toContain('"reason": "Connection terminated unexpectedly"');
    expect(out).toContain('"text": "COMMIT"');
  });

  test('does not blame the program for a loss that the built-in inbox cannot prevent', async () => {
    const { code, out } = await cli(['run', 'relay-marks-first', '--program', history]);
    expect(code).toBe(0);
    expect(out).toContain('Ignored because the correct built-in program fails here too');
  });

  test('omits advice about scenario steps for an external handler', { tags: 'posix' }, async () => {
    const { code, out } = await cli(['run', 'duplicate-900', '--program', 'while read r; do echo unknown: no; done']);
    expect([code, out.includes('Not exercised'), out.includes('Add steps')]).toEqual([1, true, false]);
  });

  test('--step also runs the external handler', async () => {
    const terminal = new SimulatedTerminal(['run', 'duplicate-900', '--step', '--program', 'exit 7'], { cwd: '.' });
    await terminal.shown(/Your handler runs as history[\s\S]*↑ ↓/);
    terminal.choose(2);
    await terminal.shown(/cannot continue[\s\S]*exited with code 7[\s\S]*↑ ↓/);
    terminal.press('\u0004');
    await terminal.ended;
  });
});

test('test --program skips other scenarios, and prints a command that reproduces the failure', {
  tags: 'posix',
}, async () => {
  const { code, out, err } = await cli([
    'test',
    'duplicate-900',
    'batch-deadlock',
    '--program',
    'echo oops >&2; exit 3',
  ]);
  expect([code, err]).toEqual([1, 'Scenarios skipped because they have no consumer to replace: 1\n']);
  const [, args = '', command = ''] = /\$ inbox-sim (.*) '(.*)'/.exec(out) ?? [];
  for (const report of [out, (await cli([...args.split(' '), command])).out])
    expect(unwrapped(report)).toContain(
      'code 3 and left a record unanswered. The last lines that history printed: oops',
    );
});

test('compare --program compares the external handler with a variant', { tags: 'posix' }, async () => {
  const { code, out } = await cli([
    'compare',
    'duplicate-900',
    'inbox',
    '--program',
    'while read r; do echo applied; done',
  ]);
  expect(code).toBe(0);
  expect(unwrapped(out)).toMatch(/── inbox ─.*── own-program ─.*no-lost-event is violated.*Bug in step/);
});

test.each([
  ['run duplicate-900 --program histroy=x', 'no process "histroy"; you can replace history'],
  ['run duplicate-900 --program history=', 'Expected a command'],
  ['run duplicate-900 --program x --program y', 'two commands'],
  ['run duplicate-900 --program x --variant no-inbox', 'both choose the program of history'],
  ['run batch-deadlock --program x', 'nothing to replace'],
  ['test duplicate-900 --program x -u', 'cannot be used with'],
  ['compare duplicate-900 inbox no-inbox --program x', 'name one variant'],
  ['compare duplicate-900 inbox', "missing required argument 'other'"],
])('rejects %s', async (args, message) => {
  expect(await cli(args.split(' '))).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) });
});

test.each([
  'program: touch started',
  'program: history, command: touch started',
  'program: history, ownProgram: { command: touch started }',
  'program: history, variant: own-program',
])('a scenario file cannot start a program with %s', async (keys) => {
  await inFolder(async (cwd) => {
    const lesson = readFileSync('scenarios/duplicate-900.yaml', 'utf8');
    writeFileSync(join(cwd, 'a.yaml'), lesson.replace('program: history, variant: inbox', keys));
    expect((await cli(['run', 'a.yaml', '--no-isolate'], { cwd })).code).toBe(2);
    expect(readdirSync(cwd)).toEqual(['a.yaml']);
  });
});
