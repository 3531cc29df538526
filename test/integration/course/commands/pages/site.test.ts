import { appendFileSync, chmodSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { playgroundAssets } from '../../../../../src/course/commands/pages/playground-assets.ts';
import { writeSite } from '../../../../../src/course/commands/pages/site-folder.ts';
import { courseSite } from '../../../../../src/course/site/site.ts';
import { bundledCourse } from '../../../../../src/simulator/catalog/current-course.ts';
import { cli, inFolder } from '../../../../support/cli.ts';

test('the pages link to every file of the site and to nothing else', async () => {
  const assets = { folder: 'assets/lab-1/', files: new Map() };
  const site = courseSite(bundledCourse(), { lang: 'ru', assets, storesAllLessons: true }, async (lesson) => ({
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
      await writeSite(new Map(paths.map((path) => [path, () => text])), folder, {}, () => {});
    const firstLines = [...paths, 'CNAME'].map((path) => readFileSync(join(folder, path), 'utf8').split('\n')[0]);
    expect(firstLines).toEqual(['new', 'new', 'mine']);
  }));

const bytes = Buffer.from([0x1f, 0x8b, 0, 0xff]);
const siteOf = (...paths: string[]) =>
  new Map(paths.map((path) => [path, () => (path.endsWith('.gz') ? bytes : 'page')]));
const treeOf = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .sort();

test('a new release removes the outdated files, but none that the user has added or replaced', () =>
  inFolder(async (parent) => {
    const folder = join(parent, 'site');
    await writeSite(siteOf('assets/lab-1/pglite/a.gz', 'gone.html', 'replaced.html'), folder, {}, () => {});
    for (const path of ['assets/lab-1/mine', 'replaced.html', '../outside']) writeFileSync(join(folder, path), 'mine');
    appendFileSync(join(folder, 'assets/inbox-sim-files.txt'), 'assets/lab-1/../../../outside\n');
    await writeSite(siteOf('assets/lab-2/a.gz'), folder, {}, () => {});
    expect(treeOf(folder)).toEqual([
      'assets',
      'assets/inbox-sim-files.txt',
      'assets/lab-1',
      'assets/lab-1/mine',
      'assets/lab-2',
      'assets/lab-2/a.gz',
      'replaced.html',
    ]);
    expect(readdirSync(parent).sort()).toEqual(['outside', 'site']);
    expect(readFileSync(join(folder, 'assets/lab-2/a.gz'))).toEqual(bytes);
  }));

test('an unrelated or read-only file is overwritten only with --force', () =>
  inFolder(async (folder) => {
    const write = (force: boolean) => writeSite(siteOf('index.html'), folder, { force }, () => {});
    writeFileSync(join(folder, 'index.html'), 'mine');
    await expect(write(false)).rejects.toThrow('add --force');
    await write(true);
    chmodSync(join(folder, 'index.html'), 0o444);
    await expect(write(false)).rejects.toThrow('index.html is read-only');
    await write(true);
    expect(readFileSync(join(folder, 'index.html'), 'utf8')).toMatch(/^page/);
  }));

test('a binary file is overwritten only if a run wrote it, even an interrupted one', () =>
  inFolder(async (folder) => {
    const site = siteOf('assets/lab-1/a.gz', 'index.html');
    await expect(writeSite(site, folder, {}, () => expect.fail('interrupted'))).rejects.toThrow('interrupted');
    await writeSite(site, folder, {}, () => {});
    writeFileSync(join(folder, 'assets/lab-1/b.gz'), 'mine');
    await expect(writeSite(siteOf('assets/lab-1/b.gz'), folder, {}, () => {})).rejects.toThrow('b.gz exists');
  }));

test('the playground includes package licenses and a manifest of all its files', async () => {
  const { files } = playgroundAssets();
  const licences = String(await files.get('licences.txt')!());
  for (const name of ['preact', 'yaml', 'fflate', '@codemirror/view'])
    expect(licences).toContain(`${name}\n\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8').trim()}`);
  const { sizes } = JSON.parse(String(gunzipSync(await files.get('files.json.gz')!())));
  expect(['files.json.gz', ...Object.keys(sizes)]).toEqual([...files.keys()]);
});

test.each([
  ['.', 'index.html exists and was not written by'],
  ['index.html', 'is not a folder'],
  ['', 'is empty'],
])('site "%s" writes nothing next to an index that it did not generate', (folder, message) =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'index.html'), 'mine');
    expect(await cli(['site', folder], { cwd })).toMatchObject({ code: 2, err: expect.stringContaining(message) });
    expect([readdirSync(cwd), readFileSync(join(cwd, 'index.html'), 'utf8')]).toEqual([['index.html'], 'mine']);
  }),
);

test('a site offers its package, replaces it on the next run, and does not store it offline', { tags: 'slow' }, () =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'course.yaml'), 'title: T\nchapters: [{title: C, lessons: [duplicate-900]}]');
    const read = (name: string) => readFileSync(join(cwd, 'public', name));
    expect((await cli(['site', 'public', '--course', 'course.yaml'], { cwd })).code).toBe(0);
    const node = JSON.parse(readFileSync('package.json', 'utf8')).engines.node.slice('>='.length);
    for (const text of ['href="inbox-sim.tgz"', 'npm install -g ./inbox-sim.tgz', `Node.js ${node} `])
      expect(String(read('index.html'))).toContain(text);
    expect(gunzipSync(read('inbox-sim.tgz')).includes('package/bin')).toBe(true);
    expect(String(read('inbox-sim-offline.js'))).not.toContain('.tgz');
    await writeSite(new Map([['inbox-sim.tgz', () => bytes]]), join(cwd, 'public'), {}, () => {});
    expect(read('inbox-sim.tgz')).toEqual(bytes);
  }),
);
