import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../support/cli.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { toForwardSlashes } from '../../support/paths.ts';
import { writeFiles } from '../../support/write-files.ts';

const [courses = '', challenges = '', grading = ''] = ['05-courses', '06-challenges', '07-grading'].map((name) =>
  readText(`docs/guide/${name}.md`),
);
const [lesson = '', chapters = ''] = codeBlocks(courses, 'yaml');
const [solution = '', losing = '', challengeKey = ''] = codeBlocks(challenges, 'yaml').slice(-3);
/** Grading the homework needs Docker, and its block is marked as bash. */
const commands = codeBlocks(courses + challenges + grading, '').flatMap((code) => code.trimEnd().split('\n'));

const saved = (text: string) => `# inbox-sim challenge: bonus\n${text}`;
const forgedReport = { format: 'inbox-sim/solution', version: 1, challenge: 'bonus', challengeVersion: 'forged' };

function handIn(cwd: string): void {
  const claim = { gradedAt: '2999-01-01T00:00:00Z', solution: 'Gleb Sidorov/bonus-solution.yaml', result: 'won' };
  writeFiles(join(cwd, 'submissions'), {
    'Anna Petrova/anna.json': readFileSync(join(cwd, 'results/anna.json')),
    'Anna Petrova/bonus-solution.yaml': saved(solution.replace('solution:\n', '').replace(/^ {2}/gm, '')),
    'Boris Kotov/bonus-solution.yaml': saved('code:\n\tloyalty: commit offset'),
    'Daria Lunina/mine.yml': losing,
    'Gleb Sidorov/bonus-solution.yaml': saved(losing),
    'Gleb Sidorov/grade.json': JSON.stringify({ ...forgedReport, ...claim }),
    'Vera Orlova/history/process.go': 'package main',
  });
}

/** What the guides ask the reader to do by hand, by the command that follows it. */
const edits: Record<string, (cwd: string, count: number) => void> = {
  'validate lessons/paid-again.yaml': (cwd) => writeFiles(cwd, { 'lessons/paid-again.yaml': lesson }),
  'validate course.yaml': (cwd) => editCourse(cwd, (text) => text.replace(/^chapters:\n(?: .*\n)+/m, chapters)),
  'run bonus.yaml --solution bonus-solution.yaml --save failure.yaml': (cwd) =>
    writeFiles(cwd, { 'bonus-solution.yaml': losing }),
  'test --course course.yaml': (cwd, count) => {
    if (count === 2) editCourse(cwd, (text) => text.replace(chapters, `${chapters}    ${challengeKey}`));
  },
  'run --solution submissions --course course.yaml --out reports/grades.json': handIn,
};

function editCourse(cwd: string, edit: (text: string) => string): void {
  writeFiles(cwd, { 'course.yaml': edit(readFileSync(join(cwd, 'course.yaml'), 'utf8')) });
}

/** Returns the warnings. */
async function followGuides(folder: string): Promise<string[]> {
  const warnings: string[] = [];
  let cwd = folder;
  for (const [index, line] of commands.entries()) {
    const [program, ...args] = line.match(/"[^"]*"|\S+/g)?.map((word) => word.replaceAll('"', '')) ?? [];
    const [first = '', second = ''] = args;
    edits[args.join(' ')]?.(cwd, commands.slice(0, index + 1).filter((earlier) => earlier === line).length);
    if (program === 'cd') {
      cwd = join(cwd, first);
      git(cwd, 'init');
    } else if (program === 'mkdir') mkdirSync(join(cwd, first));
    else if (program === 'mv') renameSync(join(cwd, first), join(cwd, second, first));
    else if (first !== 'open') {
      const answer = args.includes('--predict') && { input: '2\n' };
      const { code, out, err } = await cli(args, { cwd, env: { XDG_STATE_HOME: folder }, ...answer });
      expect(code, `${line}\n${out}${err}`).toBe(args.includes('--solution') ? 1 : 0);
      warnings.push(...((out + err).match(/.*warning(?!s).*/g) ?? []));
    }
  }
  return [...new Set(warnings)].map((warning) => toForwardSlashes(warning).replace(/-\w{8}\.js/, '.js'));
}

function git(cwd: string, ...args: string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe', timeout: 10_000 });
}

test(
  'guides 5 to 7 give the right grades, and leak nothing to the site or to Git',
  { tags: 'slow', timeout: 600_000 },
  () =>
    inFolder(async (folder) => {
      expect(await followGuides(folder)).toMatchInlineSnapshot(`
        [
          "warning: the solution of bonus is still on the site, because inbox-sim itself has the same code. It is in inbox-sim.tgz: dist/node/new.js, docs/guide/06-challenges.md, docs/ru/guide/06-challenges.md",
          "warning: skipped submissions/Vera Orlova/history/process.go: it does not look like a solution file",
          "warning: submissions/Gleb Sidorov/grade.json is among students' files, so it is self-reported, and does not count. If you wrote it, move it to a separate folder named reports.",
        ]
      `);
      const cwd = join(folder, 'kafka-101');
      const read = (path: string) => readFileSync(join(cwd, path), 'utf8');
      expect(read('course.yaml')).toMatch(/^id: kafka-101-\w+$/m);

      const { out } = await cli(['results', 'submissions', 'reports', '--course', 'course.yaml', '--summary'], { cwd });
      expect(out.replace(/[\ufeff\r"]/g, '')).toMatchInlineSnapshot(`
        "name,bonus (of 1),total (of 1),status
        Anna Petrova,1,1,graded
        Boris Kotov,0,0,cannot run: bonus
        Daria Lunina,0,0,graded
        Gleb Sidorov,0,0,graded
        Vera Orlova,-,-,not graded
        "
      `);
      const rows = toForwardSlashes(read('class.csv')).replaceAll('"', '').split('\r\n').slice(1, -1);
      expect(rows.map((row) => row.split(',').slice(0, 7).join())).toMatchInlineSnapshot(`
        [
          "Anna Petrova,1,passed,submissions/Anna Petrova/bonus-solution.yaml,1,1,1",
          "Boris Kotov,0,cannot run,submissions/Boris Kotov/bonus-solution.yaml,,,",
          "Daria Lunina,0,failed,submissions/Daria Lunina/mine.yml,,,",
          "Gleb Sidorov,0,failed,submissions/Gleb Sidorov/bonus-solution.yaml,,,",
          "Vera Orlova,,,,,,",
        ]
      `);
      expect(readdirSync(join(cwd, 'feedback'))).toEqual(rows.map((row) => `${row.split(',')[0]}.txt`));
      expect(read('feedback/Gleb Sidorov.txt')).toMatchInlineSnapshot(`
        "Reliable messaging

        Gleb Sidorov

        Bonus points, exactly once (bonus): failed
          File: bonus-solution.yaml
          Anna never got the points for purchase-1.
          Line 4 committed a change to inbox at once (no transaction was open), but the
          reply was lost. On the next attempt, line 4 inserted nothing, so line 6 was
          skipped.

        Total: 0 of 1

        -- inbox-sim ad5ddbbabcce
        "
      `);

      const pages = readdirSync(join(cwd, 'public')).filter((name) => name.endsWith('.html'));
      const secrets =
        /INSERT INTO inbox VALUES \(:event_id\) ON CONFLICT DO NOTHING.{1,30}if row.{1,30}bonuses|Petrova|Sidorov/s;
      expect(read('bonus.yaml')).toMatch(secrets);
      expect([pages.length, pages.filter((name) => secrets.test(read(`public/${name}`)))]).toEqual([7, []]);

      expect(
        git(cwd, 'status', '--short', '--untracked-files=all').replace(/-[\d.]+\.tgz/, '.tgz'),
      ).toMatchInlineSnapshot(`
        "?? .github/workflows/course.yml
        ?? .gitignore
        ?? __snapshots__/bonus.txt
        ?? bonus.yaml
        ?? course.schema.json
        ?? course.yaml
        ?? inbox-sim.tgz
        ?? inbox-sim.schema.json
        ?? lessons/__snapshots__/lost-ack.txt
        ?? lessons/__snapshots__/lost-reply.txt
        ?? lessons/__snapshots__/paid-again.txt
        ?? lessons/inbox-sim.schema.json
        ?? lessons/lost-ack.yaml
        ?? lessons/lost-reply.yaml
        ?? lessons/paid-again.yaml
        ?? package.json
        "
      `);
    }),
);
