import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../../src/app/catalogue.js';
import { writeSite } from '../../src/cli/commands/pages/site-folder.js';
import { courseSite } from '../../src/report/html/site.js';
import { cli, inFolder } from '../support/cli.js';

test('the pages link to every file of the site and to nothing else', async () => {
  const assets = { folder: 'assets/lab-1/', files: new Map() };
  const site = courseSite(catalogue(), { lang: 'ru', assets, storesAllLessons: true }, async (lesson) => ({
    traces: [],
    source: { lesson },
    variants: [],
    asWritten: true,
  }));
  const html = `${await site.get('index.html')?.()}${await site.get('cdc-relay.html')?.()}`;
  const linked = [...html.matchAll(/(?:href|src|data-style|data-script)="(?!data:)([^"#?]+)/g)].map(([, path]) => path);
  expect(new Set([...linked, 'index.html', ...(/inbox-sim-offline\.js/.exec(html) ?? [])])).toEqual(
    new Set(site.keys()),
  );
});

test('a second run replaces its own files and keeps the others', () =>
  inFolder(async (folder) => {
    const paths = ['assets/a.js', 'index.html'];
    writeFileSync(join(folder, 'CNAME'), 'mine');
    for (const text of ['old\n', 'new\n'])
      await writeSite(new Map(paths.map((path) => [path, () => text])), folder, () => {});
    const firstLines = [...paths, 'CNAME'].map((path) => readFileSync(join(folder, path), 'utf8').split('\n')[0]);
    expect(firstLines).toEqual(['new', 'new', 'mine']);
  }));

test.each([
  ['.', 'index.html exists and was not written by'],
  ['index.html', 'is not a folder'],
  ['', 'is empty'],
])('site "%s" next to a foreign index writes nothing', (folder, message) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'index.html'), 'mine');
    expect(await cli(['site', folder], { cwd })).toMatchObject({ code: 2, err: expect.stringContaining(message) });
    expect([readdirSync(cwd), readFileSync(join(cwd, 'index.html'), 'utf8')]).toEqual([['index.html'], 'mine']);
  }),
);
