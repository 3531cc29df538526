import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundledText } from '../../../support/bundled.ts';
import { type CliResult, cli, inFolder, shell } from '../../../support/cli.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { withPosixRows } from '../../../support/tagged-rows.ts';

type Files = Readonly<Record<string, string | Buffer>>;

const lesson = bundledText('duplicate-900');
const snapshot = readFileSync('scenarios/__snapshots__/duplicate-900.txt', 'utf8');
const tiny = (id: string, title = id) =>
  `id: ${id}\ntitle: ${title}\ntopics: {t: {partitions: 1}}\nsteps: [check: {log: {t: {0: []}}}]\n`;

interface Project {
  readonly cwd: string;
  run(line: string): Promise<CliResult>;
  read(name: string): string;
  /** Every file with its bytes. */
  state(): Record<string, string>;
}

/** `-> path` makes a symlink. A file whose name starts with `locked` is read-only. */
function inProject(files: Files, use: (project: Project) => Promise<void>): Promise<void> {
  return inFolder((cwd) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      if (typeof text === 'string' && text.startsWith('-> ')) symlinkSync(text.slice(3), join(cwd, name));
      else writeFileSync(join(cwd, name), text, { mode: name.startsWith('locked') ? 0o444 : 0o644 });
    }
    const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
    const names = () => readdirSync(cwd, { recursive: true, encoding: 'utf8' });
    const state = () =>
      Object.fromEntries(names().map((name) => [name, lstatSync(join(cwd, name)).isFile() ? read(name) : '']));
    return use({ cwd, run: (line) => cli(line.split(' '), { cwd, input: '1\n1\n' }), read, state });
  });
}

const commands = [
  'run ./a.yaml --answers FILE',
  'run ./a.yaml --out FILE',
  'compare ./a.yaml inbox split-inbox-first --out FILE',
  'explore ./a.yaml --budget 5 --out FILE',
  'explore ./a.yaml --variant no-inbox --max-faults 0 --save FILE',
  'test ./a.yaml --filter ^a$ --no-snapshots --reporter json:FILE',
];

const files = {
  'a.yaml': lesson.replace(/^id: .*/m, 'id: a\ninclude: ./common.yaml'),
  'common.yaml': 'databases:\n  shop: { schema: ./a.sql }\n',
  'a.sql': 'CREATE TABLE t(id int)',
  'b.yaml': lesson,
};

describe.each(['a.yaml', 'a.sql', 'common.yaml'])('%s, which the command reads, is not overwritten', (name) => {
  test.each([...commands, 'test . --filter duplicate-900 --reporter json:FILE'])('by "%s --force"', (line) =>
    inProject(files, async ({ run, state }) => {
      const { code, err } = await run(`${line.replace('FILE', name)} --force`);
      expect([code, err, state()]).toEqual([2, expect.stringContaining(`${name} is an input of this command`), files]);
    }),
  );
});

test.each([...commands, 'check false duplicate-900 --reporter tap:FILE'])(
  '"%s" needs --force for another scenario, and then replaces its own output',
  (template) =>
    inProject(files, async ({ run, read, state }) => {
      const line = template.replace('FILE', 'b.yaml');
      const { code, out, err } = await run(line);
      expect([code, out, state()]).toEqual([2, '', files]);
      expect(err).toBe(
        'inbox-sim: b.yaml is a scenario that was written or edited by hand; choose another file, or add --force to overwrite it\n',
      );
      const forced = await run(`${line} --force`);
      expect(read('b.yaml')).not.toBe(lesson);
      expect([forced.code === 2, (await run(line)).code]).toEqual([false, forced.code]);
    }),
);

withPosixRows(test, ['link', 'dir/new.txt', 'b.sql', 'out.json']).each<[string, Files, string]>([
  ['__snapshots__/x.txt', { '__snapshots__/x.txt': 'old' }, 'is reserved for a snapshot'],
  ['__snapshots__/new.txt', { '__snapshots__/x.txt': 'old' }, 'is reserved for a snapshot'],
  ['__snapshots__/a.test.ts.snap', { '__snapshots__/a.test.ts.snap': '// Vitest' }, 'is reserved for a snapshot'],
  ['golden/duplicate-900.txt', { 'golden/duplicate-900.txt': snapshot }, 'is reserved for a snapshot'],
  ['link', { '__snapshots__/x.txt': 'old', link: '-> __snapshots__/x.txt' }, 'is reserved for a snapshot'],
  ['link', { '__snapshots__/x.txt': 'old', link: '-> __snapshots__/new.txt' }, 'is reserved for a snapshot'],
  ['dir/new.txt', { '__snapshots__/x.txt': 'old', dir: '-> __snapshots__' }, 'is reserved for a snapshot'],
  ['scenario', { scenario: lesson }, 'is a scenario'],
  ['b.json', { 'b.json': '{"id": "b", "steps": []}' }, 'is a scenario'],
  ['b.txt', { 'b.txt': Buffer.from(`\ufeff${tiny('b').replaceAll('\n', '\r\n')}`, 'utf16le') }, 'is a scenario'],
  ['broken.yml', { 'broken.yml': 'id: b\nsteps: [' }, 'is a scenario'],
  ['V1.SQL', { 'V1.SQL': 'SELECT 1' }, 'is an SQL file'],
  ['b.sql', { 'b.sql': '-> hop', hop: '-> schema', schema: 'SELECT 1' }, 'is an SQL file'],
  ['shared.yaml', { 'shared.yaml': 'define: {a: BEGIN}' }, 'looks like a source file'],
  ['package.json', { 'package.json': '{}' }, 'looks like a source file'],
  ['out.json', { 'package.json': '{}', 'out.json': '-> package.json' }, 'looks like a source file'],
  ['history/main.py', { 'history/main.py': 'import sys' }, 'looks like a source file'],
  ['locked.txt', { 'locked.txt': '' }, 'is read-only'],
])('%s needs --force', (name, own, reason) =>
  inProject({ 't.yaml': tiny('t'), ...own }, async ({ cwd, run, read, state }) => {
    const before = state();
    for (const line of ['run t.yaml --out ', 'test t.yaml --reporter json:']) {
      const { code, err } = await run(line + name);
      expect([code, err, state()]).toEqual([2, expect.stringContaining(`${name} ${reason}`), before]);
    }
    const kind = () => lstatSync(join(cwd, name), { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
    const wasLink = kind();
    expect((await run(`run t.yaml --force --out ${name}`)).code).toBe(0);
    expect([read(name), kind()]).toEqual([expect.stringMatching(/^t\n\n1 /), wasLink]);
  }),
);

test.each<[string, Files]>([
  ['notes.txt', { 'notes.txt': 'old' }],
  ['empty.yaml', { 'empty.yaml': '' }],
  ['t.txt', {}],
])("every format overwrites %s and the previous format's output", (name, own) =>
  inProject({ 't.yaml': tiny('t'), ...own }, async ({ run }) => {
    const formats = name.endsWith('.txt') ? ['html', 'svg', 'mermaid', 'markdown'] : [];
    for (const format of ['text', 'json', ...formats, 'text', 'text']) {
      expect(await run(`run t.yaml --format ${format} --out ${name}`)).toMatchObject({ code: 0, err: '' });
    }
  }),
);

test(
  'a saved scenario is overwritten unless it was edited, even if an earlier release saved it',
  { tags: 'slow' },
  () =>
    inProject({}, async ({ cwd, run, read }) => {
      const save = async (text?: string) => {
        if (text !== undefined) writeFileSync(join(cwd, 'found.yaml'), text);
        return (await run('explore duplicate-900 --quick --variant no-inbox --max-faults 0 --save found.yaml')).code;
      };
      await save();
      const saved = read('found.yaml');
      const unmarked = saved.replace(/^# Saved by.*\n.*\n/m, '');
      expect([await save(), await save(saved.replaceAll('\n', '\r\n')), await save(unmarked)]).toEqual([0, 0, 0]);
      expect([await save(saved.replace('steps:', '# mine\nsteps:')), await save(`${saved}# mine\n`)]).toEqual([2, 2]);
    }),
);

test('/dev/stdout appends to a log, and preserves the output order', { tags: ['slow', 'posix'] }, () =>
  inProject({ 'log.sql': 'before\n', 't.yaml': tiny('t'), link: '-> /dev/stdout' }, async ({ cwd, read }) => {
    const line = 'test t.yaml --no-snapshots --reporter default --reporter tap:link';
    expect(await shell(`{ inbox-sim ${line}; echo after; } >> log.sql`, cwd)).toMatchObject({ code: 0 });
    expect(read('log.sql')).toBe('before\n✓ t\n\n1 case: 1 passed\nTAP version 14\n1..1\nok 1 - t\nafter\n');
  }),
);

withPosixRows(test, ['loop']).each<[string, Files, string]>([
  ['loop', { loop: '-> loop' }, 'loop cannot be written'],
  ['new/', {}, 'new/ is a folder; --out needs the name of a file'],
])('rejects --out %s', (name, own, message) =>
  inProject(own, async ({ run }) => {
    expect(await run(`run duplicate-900 --out ${name}`)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
  }),
);

test('a read-only snapshot is updated only with --force, and stays read-only', () =>
  inProject({ 't.yaml': tiny('t'), '__snapshots__/t.txt': 'old' }, async ({ cwd, run, read }) => {
    const path = '__snapshots__/t.txt';
    chmodSync(join(cwd, path), 0o444);
    const { code, out } = await run('test t.yaml -u');
    expect([code, out, read(path)]).toEqual([2, expect.stringContaining('it is read-only'), 'old']);
    expect([(await run('test t.yaml -u --force')).code, statSync(join(cwd, path)).mode & 0o777]).toEqual([0, 0o444]);
  }));

describe('an id that two files use', () => {
  test.each([
    ['a-copy.yaml', tiny('a', 'copy'), 'test . -u'],
    ['a-copy.yaml', tiny('a', 'copy'), 'test a-copy.yaml -u --force'],
    ['a-copy.yaml', tiny('a', 'copy'), 'test . -u --filter copy'],
    [
      'z.yml',
      '{"id": "a", "topics": {"t": {"partitions": 1}}, "steps": [{"check": {"log": {"t": {"0": []}}}}]}',
      'test z.yml -u',
    ],
    ['A/a.yaml', tiny('a', 'copy'), 'test .'],
  ])('gets no snapshot from %s', (name, copy, line) =>
    inProject({ 'a.yaml': tiny('a') }, async ({ cwd, run, state }) => {
      await run('test .');
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), copy);
      const before = state();
      const { code, out } = await run(line);
      expect([code, state()]).toEqual([2, before]);
      expect(out.replace(/\s+/g, ' ')).toContain('a.txt cannot be written: a.yaml has the same id');
    }),
  );

  test('is not a symlink to the same file', { tags: 'posix' }, () =>
    inProject({ 'a.yaml': tiny('a'), 'b.yaml': '-> a.yaml' }, async ({ run }) => {
      expect((await run('test .')).out).toContain('snapshot written');
    }),
  );
});

// A limit of 0 on the size of files acts like a full disk: a file can be created, but not filled.
withSlowRows(test, { except: ['program'] }).each<readonly [string, number]>([
  ...['go', 'typescript', 'python', 'java', 'service', 'program'].map((template) => [template, 0] as const),
  ['go', 1],
  ['operations', 8],
])('new --template %s leaves nothing on a disk that fills up after %i KiB', { tags: 'posix' }, (template, size) =>
  inProject({}, async ({ cwd, state }) => {
    const { code, err } = await shell(`ulimit -f ${size} && inbox-sim new mine --template ${template}`, cwd);
    expect([code, err, state()]).toEqual([2, expect.stringContaining('cannot be written'), {}]);
  }),
);
