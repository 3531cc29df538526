import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { showStepProgress } from '../../../../src/cli/run/run-progress.ts';
import { bin } from '../../../support/built.ts';
import { ended, inFolder } from '../../../support/cli.ts';

const { stderr } = Object.getOwnPropertyDescriptors(process);

afterEach(() => {
  Object.defineProperty(process, 'stderr', stderr);
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

/** Returns the stderr output after a step that emits no event for the given time. */
function writtenDuring(
  milliseconds: number,
  { isTTY = false, hasExternalHandler = false, term = 'xterm', columns = 80 } = {},
): string[] {
  const written: string[] = [];
  const write = (text: string) => written.push(text);
  Object.defineProperty(process, 'stderr', { value: { isTTY, write, columns }, configurable: true });
  vi.stubEnv('TERM', term);
  vi.useFakeTimers();
  const progress = showStepProgress(() => 'step 3', hasExternalHandler);
  vi.advanceTimersByTime(milliseconds);
  progress.end();
  vi.advanceTimersByTime(60_000);
  return written;
}

test('a long step shows a status line on a terminal, and erases it', () => {
  expect(writtenDuring(1900, { isTTY: true })).toEqual([]);
  expect(writtenDuring(2100, { isTTY: true })).toEqual(['\r\u001b[Kstep 3', '\r\u001b[K']);
  expect(writtenDuring(25_000, { isTTY: true, hasExternalHandler: true })).toEqual([]);
});

test('a status line leaves room for ^C in the terminal, and a dumb terminal counts as a log', () => {
  expect(writtenDuring(2100, { isTTY: true, columns: 5 })[0]).toBe('\r\u001b[Kst…');
  expect(writtenDuring(11_000, { isTTY: true, term: 'dumb' })).toEqual(['step 3\n']);
});

test('a long step writes a line to a log every ten seconds', () => {
  expect(writtenDuring(9900)).toEqual([]);
  expect(writtenDuring(25_000, { hasExternalHandler: true })).toEqual(['step 3\n', 'step 3\n']);
});

const endless = (judge: string) => `id: endless
databases: { d: { schema: CREATE TABLE t (n int) } }
actors: { a: { database: d } }
steps:
  - a: INSERT INTO t VALUES (1)
  - a: SELECT count(*) FROM generate_series(1, 100000) x, generate_series(1, 100000) y
${judge}
`;

for (const [name, judge, stream, sign] of [
  ['without invariants prints a step at once', 'end: { tables: { d.t: [[1]] } }', 'stdout', 'INSERT INTO t'],
  [
    'with an invariant prints its steps on Ctrl-C',
    'invariants: [once-per-fact: { table: d.t, fact: n }]',
    'stderr',
    'running step 2',
  ],
] as const)
  test(`a run ${name}`, { tags: ['slow', 'posix'], timeout: 90_000 }, () =>
    inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'endless.yaml'), endless(judge));
      const child = spawn(process.execPath, [bin, 'run', 'endless.yaml', '--statement-timeout', '60s'], {
        cwd,
        env: {},
      });
      const end = ended(child);
      child[stream].on('data', (text: string) => text.includes(sign) && child.kill('SIGINT'));
      const { code, out } = await end;
      expect([code, out]).toEqual([130, expect.stringMatching(/\n1 {2}a inserts into t[\s\S]*\+ 1\n$/)]);
    }),
  );
