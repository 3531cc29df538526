import { mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../support/cli.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { writeFiles } from '../../support/write-files.ts';

test('the guide works from an empty folder through to a site and a results table', { tags: 'slow' }, () =>
  inFolder(async (folder) => {
    const page = readText('docs/guide/05-courses.md') + readText('docs/guide/07-grading.md');
    const [lesson = '', course = ''] = codeBlocks(page, 'yaml');
    let cwd = folder;
    for (const line of codeBlocks(page, '').flatMap((code) => code.trimEnd().split('\n'))) {
      const [program, ...args] = line.match(/"[^"]*"|\S+/g)?.map((word) => word.replaceAll('"', '')) ?? [];
      const [first = '', second = ''] = args;
      if (first === 'validate') writeFiles(cwd, { [second]: second === 'course.yaml' ? course : lesson });
      if (program === 'cd') cwd = join(cwd, first);
      else if (program === 'mkdir') mkdirSync(join(cwd, first));
      else if (program === 'mv') renameSync(join(cwd, first), join(cwd, second, first));
      else if (first !== 'open') {
        const { code, out, err } = await cli(args, { cwd, env: { XDG_STATE_HOME: folder }, input: '2\n' });
        expect([code, /warning(?!s)/.test(out + err)], `${line}\n${out}${err}`).toEqual([0, false]);
      }
    }
    expect(readdirSync(join(cwd, 'lessons/__snapshots__'))).toContain('paid-again.txt');
    expect(readdirSync(join(cwd, 'public')).filter((name) => name.endsWith('.html'))).toHaveLength(6);
    expect(readFileSync(join(cwd, 'class.csv'), 'utf8')).toContain('\r\n"Anna Petrova",1,1,1,');
  }),
);
