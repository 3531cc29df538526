import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { challengeTemplate } from '../../../src/cli/new/templates/challenge.ts';
import { cli, inFolder } from '../../support/cli.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { writeFiles } from '../../support/write-files.ts';

const page = readText('docs/guide/06-challenges.md');
const excerpts = codeBlocks(page, 'yaml');
const [answer = '', courseKey = ''] = excerpts.splice(-2);
const course = `title: A\nchapters:\n  - title: A\n    lessons: [kafka-from-zero]\n    ${courseKey}`;
const commandsIn = (text: string) => codeBlocks(text, '').flatMap((code) => code.trimEnd().split('\n'));
const commands = [...commandsIn(page), ...commandsIn(readText('docs/reference/scenarios/challenges.md'))];
const unindent = (text: string) => text.replace(/^ +/gm, '');

test('the guide quotes the template', () => {
  for (const excerpt of excerpts) expect(unindent(challengeTemplate('bonus', 'en'))).toContain(unindent(excerpt));
});

/** Searches every file below `folder`, including compressed ones. */
function findFilesWith(texts: readonly string[], folder: string): string[][] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => {
      const bytes = readFileSync(join(parentPath, name));
      return { name, content: name.endsWith('gz') ? gunzipSync(bytes) : bytes };
    });
  return texts.map((text) => files.flatMap(({ name, content }) => (content.includes(text) ? name : [])).sort());
}

test(
  'the commands of the guide and the reference work, and no output contains the test solutions',
  { tags: 'slow', timeout: 300_000 },
  () =>
    inFolder(async (cwd) => {
      // The site's tarball contains the template itself, so the search needs words that only this copy has.
      const marked = challengeTemplate('bonus', 'en')
        .replace('  solution:', '  solution: # PUBLIC-MARK')
        .replace(
          / {2}must-win:.*/s,
          (tests) => `  # PRIVATE-MARK\n${tests.replaceAll('commit offset', '$& -- PRIVATE-MARK')}`,
        );
      writeFiles(cwd, { 'bonus-solution.yaml': answer, 'submissions/anna/a.yaml': answer, 'course.yaml': course });
      for (const line of commands) {
        const args = line.replaceAll('"', '').split(' ').slice(1);
        // The test of all three guides covers the site without solutions.
        const { code, out, err } = await cli(args[0] === 'site' ? [...args, '--solutions'] : args, { cwd });
        expect([code, /warning(?!s)/.test(out + err)], `${line}\n${out}${err}`).toEqual([
          args.includes('--solution') ? 1 : 0,
          false,
        ]);
        if (args[1] === 'bonus.yaml' && args[0] === 'test') writeFiles(cwd, { 'bonus.yaml': marked });
      }
      await cli(['run', 'bonus.yaml', '--format', 'html', '--out', 'run.html'], { cwd });
      await cli(['run', 'bonus.yaml', '--format', 'json', '--out', 'run.json'], { cwd });
      writeFiles(cwd, { 'idle.yaml': 'code: { loyalty: commit offset }' });
      await cli(['run', 'bonus.yaml', '--solution', 'idle.yaml', '--save', 'no-faults.yaml'], { cwd });
      expect(readdirSync(cwd)).toEqual(expect.arrayContaining(['run.html', 'run.json']));
      expect((await cli(['validate', '--strict', 'no-faults.yaml'], { cwd })).code).toBe(0);
      expect(findFilesWith(['PRIVATE-MARK', 'PUBLIC-MARK', 'Anna never got the points for purchase-1.'], cwd)).toEqual([
        ['bonus.yaml'],
        ['bonus.html', 'bonus.yaml'],
        ['bonus.csv'],
      ]);
    }),
);
