import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unpackJson } from '../../../../../src/common/html/packed-json.ts';
import { cli, inFolder } from '../../../../support/cli.ts';

const dataOf = (html: string) => unpackJson(JSON.parse(/id="data">(.*?)<\/script>/s.exec(html)?.[1] ?? ''));
const run = (flags: string) => cli(['run', 'duplicate-900', ...flags.split(' ')]);

test('a page holds the trace of each variant once; other formats take the last variant', async () => {
  const { code, out, err } = await run('--format html --variant no-inbox --variant inbox --variant no-inbox');
  const first = await run('--format json --variant inbox --variant no-inbox');
  const second = await run('--format json --variant inbox');
  expect([code, err]).toEqual([0, '']);
  expect(dataOf(out)).toEqual({ lang: 'en', traces: [JSON.parse(first.out), JSON.parse(second.out)] });
  for (const tag of ['script', 'style']) {
    const text = new RegExp(`<${tag}>(.*?)</${tag}>`, 's').exec(out)?.[1] ?? '';
    expect(out).toContain(`${tag}-src 'sha256-${createHash('sha256').update(text).digest('base64')}';`);
  }
});

test('every variant of a page is checked', async () => {
  const ended = await run('--format html --variant inbx --variant inbox');
  expect(ended).toMatchObject({ code: 2, out: '', err: expect.stringContaining('inbx') });
});

test('markup in a title stays text, and a large page is written with a warning', () =>
  inFolder(async (cwd) => {
    const title = `</title></script><!--<script> ##[error] $& ${'word '.repeat(30_000)}.`;
    const lesson = readFileSync(new URL('../../../../../scenarios/duplicate-900.yaml', import.meta.url), 'utf8');
    writeFileSync(
      join(cwd, 'a.yaml'),
      lesson.replace(/^title:.*(\n .*)*/m, () => `title: "${title}"`),
    );
    const { code, out, err } = await cli(['run', 'a.yaml', '--format', 'html'], { cwd });
    expect([code, err]).toEqual([0, expect.stringMatching(/the page is \d+ KB, more than the 300 KB/)]);
    expect(out.match(/<\/title|<\/?script|<!--/g)).toEqual(['</title', '<script', '</script', '<script', '</script']);
    expect(dataOf(out)).toMatchObject({ traces: [{ picture: { title: { en: title } } }] });
  }));

test.each([
  ['svg', /<svg /],
  ['mermaid', /^sequenceDiagram$/m],
  ['markdown', /^# \p{sc=Cyrillic}/u],
])('--format %s', async (format, start) => {
  expect(await run(`--format ${format} --lang ru`)).toMatchObject({
    code: 0,
    err: '',
    out: expect.stringMatching(start),
  });
});

test('--branch limits a diagram to one branch', async () => {
  const args = ['run', 'dual-write-four-outcomes', '--format', 'mermaid'];
  const results = [await cli(args), await cli([...args, '--branch', '2'])];
  expect(results.map(({ code, out }) => [code, /^ *else /m.test(out)])).toEqual([
    [0, true],
    [0, false],
  ]);
});
