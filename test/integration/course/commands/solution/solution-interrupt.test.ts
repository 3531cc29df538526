import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { bin } from '../../../../support/built.ts';
import { cli, ended, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const losing = 'code: { billing: commit offset }';
const endless = 'code:\n  billing: SELECT count(*) FROM generate_series(1, 1000000), generate_series(1, 1000000) other';
const files = { 'a.yaml': losing, 'b.yaml': endless, 'c.yaml': losing };
const message = 'Not graded: grading was interrupted.';

/** Sends the signals while `b.yaml` is being graded. */
function interruptGrading(cwd: string, flags: readonly string[], signals: readonly NodeJS.Signals[]) {
  const args = ['run', 'save-boris', '--solution', '*.yaml', '--statement-timeout', '1m', '--lang', 'en', ...flags];
  const child = spawn(process.execPath, [bin, ...args], { cwd });
  child.stderr.on('data', async (text) => {
    if (!String(text).includes('b.yaml')) return;
    for (const signal of signals) {
      child.kill(signal);
      await sleep(1);
    }
  });
  return ended(child);
}

describe('interrupted class grading', { tags: ['posix', 'slow'], timeout: 90_000 }, () => {
  test('prints the finished grades', () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, files);
      const { code, out, err } = await interruptGrading(cwd, ['--format', 'json'], ['SIGINT']);
      expect(code).toBe(130);
      expect(err).toContain('Interrupted after 1 of 3');
      expect(JSON.parse(out)).toEqual({
        format: 'inbox-sim/solutions',
        version: 1,
        challenge: 'save-boris',
        challengeVersion: expect.stringMatching(/^[\da-f]{12}$/),
        gradedAt: expect.any(String),
        language: 'en',
        totals: { won: 0, lost: 1, error: 0, undecided: 2 },
        solutions: [
          expect.objectContaining({ solution: 'a.yaml', result: 'lost' }),
          { solution: 'b.yaml', result: 'undecided', message, interrupted: true },
          { solution: 'c.yaml', result: 'undecided', message, interrupted: true },
        ],
      });
    }));

  test('leaves the other scores empty, also if the signal arrives twice', () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, files);
      expect((await interruptGrading(cwd, ['--out', 'grades.csv'], ['SIGTERM', 'SIGTERM'])).code).toBe(143);
      expect(readFileSync(join(cwd, 'grades.partial.csv'), 'utf8').split('\r\n').slice(1)).toEqual([
        expect.stringMatching(/^"a.yaml","lost",0,/),
        `"b.yaml","undecided",,"${message}",`,
        `"c.yaml","undecided",,"${message}",`,
        '',
      ]);
    }));

  test('keeps the complete report, whose grades still count, and any file with the name of a partial one', () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, { ...files, 'b.yaml': losing, 'out/grades.partial.json': '{ "format": "inbox-sim/class" }' });
      await cli(['run', 'save-boris', '--solution', '*.yaml', '--out', 'out/grades.json'], { cwd });
      const readKept = () => ['grades.json', 'grades.partial.json'].map((name) => readFileSync(join(cwd, 'out', name)));
      const summarize = async () => (await cli(['results', 'out', '--summary'], { cwd })).out;
      const before = { kept: readKept(), summary: await summarize() };
      writeFiles(cwd, files);
      const { code, err } = await interruptGrading(cwd, ['--out', 'out/grades.json'], ['SIGINT']);
      expect({ code, names: readdirSync(join(cwd, 'out')), kept: readKept(), summary: await summarize() }).toEqual({
        code: 130,
        names: ['grades.json', 'grades.partial-2.json', 'grades.partial.json'],
        ...before,
      });
      expect(err).toContain(
        'Wrote the partial report to out/grades.partial-2.json, and left out/grades.json as it was.',
      );
    }));

  test('keeps an earlier report if nothing was graded', () =>
    inFolder(async (cwd) => {
      writeFiles(cwd, { 'b.yaml': endless, 'grades.csv': 'earlier' });
      const { code } = await interruptGrading(cwd, ['--out', 'grades.csv'], ['SIGINT']);
      expect([code, readFileSync(join(cwd, 'grades.csv'), 'utf8')]).toEqual([130, 'earlier']);
    }));
});
