import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { OnTerminal } from '../../../support/pty.ts';

/** One order, and the program that charges the customer for it. */
const charge = `id: charge
title: charge
teaches: charge
databases: {billing: {schema: billing}}
topics: {orders: {partitions: 1}}
events: {order-1: {topic: orders, key: k, value: {event_id: order-1, order_id: order-1, customer_id: anna}}}
groups: {billing: {topic: orders, reset: earliest}}
processes: {billing: {program: billing, variant: charge-once, group: billing, database: billing}}
invariants: [effect-once]
steps:
  - publisher: {produce: order-1}
  - run: billing
`;

/** A buggy handler, with a message in one language. The title of a replay has two. */
const untranslated = `id: charge
databases: {billing: {schema: CREATE TABLE charges (event_id text)}}
topics: {orders: {partitions: 1, records: [{value: {event_id: e1}}]}}
groups: {billing: {topic: orders, reset: earliest}}
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      INSERT INTO charges VALUES (:event_id)
      commit offset
invariants: [{name: once, message: Charged twice., sql: SELECT count(*) FROM charges HAVING count(*) > 1}]
steps:
  - run: billing
`;

describe('explore', () => {
  test('finds a counterexample for a buggy variant, and prints a replay command', async () => {
    const { code, out, err } = await cli(['explore', 'duplicate-900', '--quick', '--variant', 'split-inbox-first']);
    expect([code, err]).toEqual([0, '']);
    const [, token = ''] = /--replay (\S+)/.exec(out) ?? [];
    const replayed = await cli(['run', 'duplicate-900', '--replay', token]);
    expect([replayed.code, replayed.err]).toEqual([0, '']);
    expect(replayed.out).toContain('split-inbox-first');
    expect(replayed.out).toContain('marker-with-row');
  });

  test('a replay prints no warning about the text that it generates', async () => {
    await inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'charge.yaml'), untranslated);
      const { out, err } = await cli(['explore', 'charge.yaml', '--quick'], { cwd });
      const [, token = ''] = /--replay (\S+)/.exec(out) ?? [];
      const replayed = await cli(['run', 'charge.yaml', '--replay', token], { cwd });
      expect([err, replayed.code, replayed.err]).toEqual(['', 0, '']);
    });
  });

  test('saves a scenario that run and test accept', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const save = ['--save', 'broken.yaml', '--out', 'told.txt'];
      expect(await cli(['explore', 'split-transaction-bug', '--quick', ...save], { cwd })).toEqual({
        code: 0,
        signal: null,
        out: '',
        err: 'Saved as broken.yaml. Use it with "inbox-sim run" or "inbox-sim test".\n',
      });
      expect(readFileSync(join(cwd, 'told.txt'), 'utf8')).toContain('Complete. Schedules: 41;');
      expect((await cli(['run', 'broken.yaml'], { cwd })).code).toBe(0);
      expect((await cli(['test', 'broken.yaml'], { cwd })).code).toBe(0);
      expect((await cli(['validate', '--strict', 'broken.yaml'], { cwd })).code).toBe(0);
    });
  });

  test('saves the counterexample, whichever of two variants breaks', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const both = ['--variant', 'inbox', '--against', 'split-inbox-first', '--save', 'broken.yaml'];
      expect((await cli(['explore', 'split-transaction-bug', '--quick', ...both], { cwd })).code).toBe(0);
      expect(readFileSync(join(cwd, 'broken.yaml'), 'utf8')).toContain('variant: split-inbox-first');
    });
  });

  test('a correct variant may violate an invariant that no program can satisfy', async () => {
    await inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'charge.yaml'), charge);
      const { code, out } = await cli(['explore', 'charge.yaml', '--quick', '--faults', 'lost-reply'], { cwd });
      expect([code, out]).toEqual([0, expect.stringContaining('All invariants hold except effect-once')]);
    });
  });

  test('saves nothing if nothing breaks', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const { code, err } = await cli(['explore', 'duplicate-900', '--quick', '--save', 'none.yaml'], { cwd });
      expect([code, err]).toEqual([0, 'inbox-sim: nothing was saved: no failing schedule was found\n']);
      expect(existsSync(join(cwd, 'none.yaml'))).toBe(false);
    });
  });

  test('exits with 1 if a buggy variant passes, and with 3 if nothing was explored', async () => {
    const noFaults = ['explore', 'split-transaction-bug', '--quick', '--faults', 'none'];
    const held = await cli(noFaults);
    expect([held.code, held.out]).toEqual([1, expect.stringContaining('No violations within the limits')]);
    const nothing = await cli([...noFaults, '--sample', '0']);
    expect([nothing.code, nothing.out]).toEqual([3, expect.stringContaining('Nothing was explored.')]);
  });

  test('samples the same schedules for the same seed', { tags: 'slow' }, async () => {
    const sample = (seed: string) =>
      cli(['explore', 'two-events-901', '--quick', '--sample', '20', '--seed', seed, '--format', 'json']);
    const first = await sample('5');
    const again = await sample('5');
    const other = await sample('6');
    expect(again).toEqual(first);
    expect(other.out).not.toBe(first.out);
    expect(JSON.parse(first.out)).toMatchObject({ complete: false, played: 20 });
  });

  test.each([
    ['--crashes 2', { maxFaults: 2, crashes: 2 }],
    ['--crashes 0', { maxFaults: 1, crashes: 0 }],
    ['--max-faults 2', { maxFaults: 2, crashes: 2 }],
    ['--max-faults 2 --crashes 1', { maxFaults: 2, crashes: 1 }],
  ])('%s sets both limits', async (flags, limits) => {
    const { out } = await cli([
      'explore',
      'duplicate-900',
      '--quick',
      ...flags.split(' '),
      '--budget',
      '1',
      '--format',
      'json',
    ]);
    expect(JSON.parse(out).bound).toMatchObject(limits);
  });

  test.each([
    [['duplicate-900', '--variant', 'no-inbux'], 'there is no variant "no-inbux"; did you mean no-inbox?'],
    [['duplicate-900', '--branch', 'x'], 'there is no branch "x"; this scenario has none.'],
    [['claim-before-work', '--branch', 'marker-firs'], 'there is no branch "marker-firs"; did you mean marker-first?'],
    [['sticky-replica'], 'sticky-replica cannot be explored: its database'],
    [['duplicate-900', '--faults', 'crash'], 'Expected "all", "none", or a comma-separated list of crash-before'],
    [
      ['duplicate-900', '--budget', 'much'],
      'Expected a number of schedules, such as 5000, or a duration, such as 30s.',
    ],
    [['duplicate-900', '--processes', '0'], 'from 1 to 8'],
    [['duplicate-900', '--crashes', '2', '--max-faults', '1'], '--crashes 2 exceeds --max-faults 1'],
    [['duplicate-900', '--sample', '5', '--budget', '7'], 'cannot be used with option'],
    [['duplicate-900', '--out', 'a.txt', '--save', './a.txt'], '--out and --save name the same file'],
  ])('rejects %j', async (args, message) => {
    const { code, out, err } = await cli(['explore', '--quick', ...args]);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(message);
  });

  test('rejects a token from another scenario and explains why', async () => {
    const { code, out, err } = await cli(['run', 'duplicate-900', '--replay', '2.b4a732d23a4f.abc']);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain('this token does not match duplicate-900');
  });

  test('shows its progress, and the results so far on Ctrl-C', { tags: 'slow' }, async () => {
    await inFolder(async (cwd) => {
      const terminal = new OnTerminal(['explore', 'processed-events', '--quick', '--processes', '3'], { cwd });
      await terminal.shown(/\d schedules run, [\d,]+ states, [\d,]+ per second/);
      terminal.press('\u0003');
      await terminal.shown(/Incomplete\. Schedules so far: [\d,]+;/);
      expect(await terminal.ended).toBe(130);
    });
  });
});
