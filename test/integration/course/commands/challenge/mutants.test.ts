import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bin } from '../../../../support/built.ts';
import { cli, ended, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const seats = `id: seats
databases:
  cinema:
    schema: |
      CREATE TABLE shows (id text, sold integer);
      CREATE TABLE tickets (booking text PRIMARY KEY);
topics:
  bookings: { partitions: 1 }
groups:
  office: { topic: bookings, reset: earliest }
processes:
  office:
    program: handler
    database: cinema
    group: office
    code: |
      commit offset
      INSERT INTO tickets VALUES (:booking)
invariants:
  - once-per-fact: { table: cinema.tickets, fact: booking, topic: bookings }
  - drained
events:
  anna: { topic: bookings, value: { booking: b-1, id: dune } }
steps:
  - web: { produce: anna }
  - run: office
challenge:
  goal: Sell each ticket once.
  faults: [crash-before]
  max-faults: 1
  solution:
    code:
      office: |
        INSERT INTO tickets VALUES (:booking) ON CONFLICT DO NOTHING
        UPDATE shows SET sold = 1 WHERE id = :id
        commit offset
`;

function runTest(cwd: string, flags: readonly string[], text = seats) {
  writeFiles(cwd, { 'seats.yaml': text });
  return cli(['test', 'seats.yaml', '--no-snapshots', ...flags], { cwd });
}

describe('test --mutants', { timeout: 120_000 }, () => {
  test('shows the survivors in every report, and passes', () =>
    inFolder(async (cwd) => {
      const names = ['json', 'tap', 'junit', 'github'];
      const reporters = ['default', ...names.map((name) => `${name}:${name}.out`)].map((name) => `--reporter=${name}`);
      const { code, out } = await runTest(cwd, ['--mutants', '--budget', '2', ...reporters]);
      expect(code).toBe(0);
      expect(out).toMatchSnapshot();
      const reports = names.map((name) => readFileSync(join(cwd, `${name}.out`), 'utf8'));
      for (const report of reports) expect(report).toMatch(/cinema\.shows.*\+ UPDATE shows SET sold = 1.*Graded 2 of/s);
      expect(JSON.parse(reports[0] ?? '').cases[0].mutants).toMatchSnapshot();
    }));

  test('shows a narrower key that wins, together with its ON CONFLICT', { tags: 'slow' }, () =>
    inFolder(async (cwd) => {
      const schema = 'CREATE TABLE tickets (booking text, show text, UNIQUE (booking, show));';
      const solution = `  solution:
    schema: { cinema: "${schema}" }
    code:
      office: |
        INSERT INTO tickets VALUES (:booking, :id) ON CONFLICT (booking, show) DO NOTHING
        commit offset
`;
      const { out } = await runTest(cwd, ['--budget', '8'], seats.replace(/ {2}solution:.*/s, solution));
      expect(out.replace(/\s+/g, ' ')).toContain(
        `- ${schema} + ${schema.replace('(booking, show)', '(show)')} ON CONFLICT in the code has the same change.`,
      );
    }),
  );

  test('does not count a mutant that the budget interrupts', () =>
    inFolder(async (cwd) => {
      const { code, out } = await runTest(cwd, ['--budget', '1ms', '--lang', 'ru']);
      expect(code).toBe(0);
      expect(out).toMatchSnapshot();
    }));

  test('keeps the verdict and the survivors after a signal', { tags: 'posix' }, () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, { 'seats.yaml': seats });
      // Only a terminal gets a progress line for each mutant.
      const asTerminal = '--import=data:text/javascript,process.stderr.isTTY=true';
      const args = ['test', 'seats.yaml', '--no-snapshots', '--mutants', '--reporter=json'];
      const child = spawn(process.execPath, [asTerminal, bin, ...args], { cwd, env: { TERM: 'xterm' } });
      child.stderr.on('data', (text) => {
        if (!child.killed && /[1-9] won/.test(text)) child.kill('SIGTERM');
      });
      const { code, out } = await ended(child);
      const report = JSON.parse(out);
      expect([code, report]).toMatchObject([143, { cases: [{ status: 'passed' }], notRun: [] }]);
      const { graded, total } = report.cases[0].mutants;
      expect(graded).toBeLessThan(total);
      expect(out).toMatch(new RegExp(`still wins.*Graded ${graded} of ${total}`, 's'));
    }),
  );

  test('skips a challenge that fails, and shows the warning that explains the failure', () =>
    inFolder(async (cwd) => {
      const text = seats.replace('- drained', '- drained\n  - no-lost-event');
      const { code, out } = await runTest(cwd, ['--mutants'], text);
      expect(code).toBe(1);
      expect(out).toMatchSnapshot();
    }));

  test.each([
    ['duplicate-900 --mutants', '--mutants needs a fix challenge'],
    ['save-boris --budget 0', 'number of mutants'],
    ['save-boris --mutants --program x', '--program'],
  ])('refuses %s', async (args, message) => {
    const { code, err } = await cli(['test', ...args.split(' ')]);
    expect([code, err.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(message)]);
  });
});

test('a condition that cannot be tested fails the challenge', { timeout: 120_000 }, () =>
  inFolder(async (cwd) => {
    const onlyAnna = `- { name: only-anna, sql: SELECT 1 FROM tickets WHERE booking <> 'b-1', message: Unknown. }`;
    const text = `survives: [backlog]\n${seats.replace('- drained', `- drained\n  ${onlyAnna}`)}`;
    const { code, out } = await runTest(cwd, [], text);
    expect([code, out.replace(/\s+/g, ' ')]).toEqual([1, expect.stringMatching(/backlog.*only-anna even without/)]);
  }),
);
