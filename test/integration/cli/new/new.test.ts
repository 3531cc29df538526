import '../../../support/built.ts';
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Ajv } from 'ajv';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { OnTerminal } from '../../../support/pty.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

const make = (folder: string, ...args: string[]) => cli(['new', ...args], { cwd: folder });
const schemaText = readFileSync(new URL('../../../../dist/scenario.schema.json', import.meta.url), 'utf8');
const schemaOf = (text: string) => /^# yaml-language-server: \$schema=(\S+)\n/.exec(text)?.[1] ?? '';

withSlowRows(describe, { except: ['ru'] }).each(LANGUAGES)('new --lang %s', (lang) => {
  test.each(['operations', 'program', 'challenge'])(
    '%s: loads without warnings and runs as expected',
    async (template) => {
      await inFolder(async (folder) => {
        const made = await make(folder, 'my-own', '--template', template, '--lang', lang);
        expect(made).toEqual({ code: 0, signal: null, out: 'my-own.yaml\n', err: '' });
        const text = readFileSync(join(folder, 'my-own.yaml'), 'utf8');
        expect(/\p{Script=Cyrillic}/u.test(text)).toBe(lang === 'ru');
        const checked = await cli(['validate', '--strict', 'my-own.yaml'], { cwd: folder });
        expect(checked).toMatchObject({ code: 0, out: '1 scenario, 0 with errors, 0 warnings\n' });
        expect(await cli(['run', './my-own.yaml', '--lang', lang], { cwd: folder })).toMatchObject({
          code: 0,
          err: '',
        });
        const tested = await cli(['test', 'my-own.yaml', '--no-snapshots'], { cwd: folder });
        expect(tested.out).not.toMatch(/no-effect|simplified/);
        const validate = new Ajv({ strict: false }).compile(JSON.parse(schemaText) as object);
        expect(validate(parse(text)), JSON.stringify(validate.errors)).toBe(true);
      });
    },
  );
});

describe('the schema for the editor', () => {
  test('is a copy next to the scenario if no package is installed', async () => {
    await inFolder(async (folder) => {
      for (const id of ['one', 'two']) await make(folder, id, '--template', 'program');
      expect(readdirSync(folder).sort()).toEqual(['inbox-sim.schema.json', 'one.yaml', 'two.yaml']);
      expect(schemaOf(readFileSync(join(folder, 'two.yaml'), 'utf8'))).toBe('./inbox-sim.schema.json');
      expect(readFileSync(join(folder, 'inbox-sim.schema.json'), 'utf8')).toBe(schemaText);
    });
  });

  test('is the one in the package that the project has installed', async () => {
    await inFolder(async (folder) => {
      mkdirSync(join(folder, 'node_modules/inbox-sim/dist'), { recursive: true });
      writeFileSync(join(folder, 'node_modules/inbox-sim/dist/scenario.schema.json'), schemaText);
      mkdirSync(join(folder, 'lessons/first'), { recursive: true });
      const { out } = await make(folder, 'one', '--template', 'program', '--dir', 'lessons/first');
      expect(out).toBe(`${join('lessons', 'first', 'one.yaml')}\n`);
      const reference = schemaOf(readFileSync(join(folder, out.trim()), 'utf8'));
      expect(reference).toBe('../../node_modules/inbox-sim/dist/scenario.schema.json');
      expect(readFileSync(resolve(folder, 'lessons/first', reference), 'utf8')).toBe(schemaText);
      expect(readdirSync(join(folder, 'lessons/first'))).toEqual(['one.yaml']);
    });
  });

  test('replaces an older copy, but no other file of that name', async () => {
    await inFolder(async (folder) => {
      const copy = join(folder, 'inbox-sim.schema.json');
      writeFileSync(copy, '{"title": "A scenario of inbox-sim"}');
      expect((await make(folder, 'one', '--template', 'program')).code).toBe(0);
      expect(readFileSync(copy, 'utf8')).toBe(schemaText);
      writeFileSync(copy, '{"title": "mine"}');
      const refused = await make(folder, 'two', '--template', 'program');
      expect([refused.code, refused.err]).toEqual([
        2,
        'inbox-sim: inbox-sim.schema.json already exists and is not an inbox-sim schema; rename it\n',
      ]);
      expect(readdirSync(folder).sort()).toEqual(['inbox-sim.schema.json', 'one.yaml']);
    });
  });
});

describe('usage errors of new', () => {
  test.each([
    [[], 'a new scenario needs an id: inbox-sim new <id>'],
    [
      ['one'],
      'a new scenario needs a template: use --template code or --template operations or --template program or --template challenge',
    ],
    [['One', '--template', 'program'], expect.stringMatching(/^"One" is not a valid id; /)],
    [['../one', '--template', 'program'], expect.stringMatching(/^"\.\.\/one" is not a valid id; /)],
    [['-', '--template', 'program'], expect.stringMatching(/^"-" is not a valid id; /)],
    [['a'.repeat(65), '--template', 'program'], expect.stringContaining('is not a valid id')],
    [
      ['one', '--template', 'program', '--dir', 'missing'],
      'there is no folder missing; create it, or choose another with --dir',
    ],
    [['one', '--template', 'program', '--dir', 'file'], 'file is not a folder; pass a folder to --dir'],
  ])('%j', async (args, message) => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'file'), '');
      const { code, out, err } = await make(folder, ...args);
      expect({ code, out, message: err.replace(/^inbox-sim: /, '').trimEnd() }).toEqual({ code: 2, out: '', message });
      expect(readdirSync(folder)).toEqual(['file']);
    });
  });

  test('an existing file is not overwritten', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'one.yaml'), 'mine');
      const { code, err } = await make(folder, 'one', '--template', 'program');
      expect([code, err]).toEqual([
        2,
        'inbox-sim: one.yaml already exists; choose another id, or another folder with --dir\n',
      ]);
      expect(readFileSync(join(folder, 'one.yaml'), 'utf8')).toBe('mine');
      expect(readdirSync(folder)).toEqual(['one.yaml']);
    });
  });

  test('rejects a read-only folder', { tags: 'posix' }, async () => {
    await inFolder(async (folder) => {
      // Root ignores permissions, but no user can write to /proc.
      const target = process.getuid?.() === 0 ? '/proc' : join(folder, 'locked');
      mkdirSync(join(folder, 'locked'));
      chmodSync(join(folder, 'locked'), 0o500);
      const { code, err } = await make(folder, 'one', '--template', 'program', '--dir', target);
      expect([code, err]).toEqual([2, expect.stringMatching(/^inbox-sim: \S+ cannot be written: /)]);
    });
  });

  test.each(['123', 'null', 'true'])('the id %s stays a string', async (id) => {
    await inFolder(async (folder) => {
      await make(folder, id, '--template', 'program');
      expect((parse(readFileSync(join(folder, `${id}.yaml`), 'utf8')) as { id: unknown }).id).toBe(id);
    });
  });
});

/** Runs the command line on a terminal, and types `keys` when `prompt` appears. */
async function onTerminal(folder: string, args: string, typed: readonly [prompt: RegExp, keys: string][]) {
  const terminal = new OnTerminal(args.split(' '), { cwd: folder });
  for (const [prompt, keys] of typed) {
    await terminal.shown(prompt);
    terminal.press(keys);
  }
  const code = await terminal.ended;
  return { code, out: terminal.raw };
}

test.each([
  [['new'], 'новому сценарию нужен id'],
  [['new', 'one', '--template', 'program', '--dir', 'missing'], 'папки missing нет; создайте её'],
  [['run', 'latin1.yaml'], 'latin1.yaml — не текст в UTF-8'],
  [['run', 'missing.yaml'], 'не удалось прочитать missing.yaml: нет такого файла'],
  [['show', 'missing'], 'сценария "missing" нет'],
  [['run', 'duplicate-900', '--variant', 'none-such'], 'варианта "none-such" нет'],
  [['validate', 'empty'], 'в папке empty нет сценариев'],
  [['run', 'duplicate-900', '--out', 'empty'], 'empty — папка; для --out нужно имя файла'],
])('%j is answered in the requested language', async (args, message) => {
  await inFolder(async (folder) => {
    mkdirSync(join(folder, 'empty'));
    writeFileSync(join(folder, 'latin1.yaml'), Buffer.from('id: é', 'latin1'));
    const { code, err } = await cli([...args, '--lang', 'ru'], { cwd: folder });
    expect([code, err]).toEqual([2, expect.stringContaining(`inbox-sim: ${message}`)]);
  });
});

describe('on a terminal', () => {
  test('it asks for the missing arguments', async () => {
    await inFolder(async (folder) => {
      const { code } = await onTerminal(folder, 'new', [
        [/Scenario id/, 'my-own\r'],
        [/Which template\?/, '\r'],
      ]);
      expect([code, readdirSync(folder).sort()]).toEqual([0, ['inbox-sim.schema.json', 'my-own.yaml']]);
    });
  });

  test.each([
    ['C', '\u0003'],
    ['D', '\u0004'],
  ])('Ctrl-%s at a prompt exits with 130 and a message, and writes nothing', async (_, key) => {
    await inFolder(async (folder) => {
      const { code, out } = await onTerminal(folder, 'new --template program', [[/Scenario id/, key]]);
      expect([code, out, readdirSync(folder)]).toEqual([
        130,
        expect.stringContaining('interrupted; nothing was written'),
        [],
      ]);
    });
  });

  test.each([
    ['false', 'Scenario id'],
    ['0', 'Scenario id'],
    ['true', 'needs an id'],
  ])('with CI=%s it prints "%s"', async (CI, expected) => {
    await inFolder(async (cwd) => {
      const terminal = new SimulatedTerminal(['new'], { cwd, env: { CI } });
      expect(await terminal.shown(/Scenario id|needs an id/)).toContain(expected);
    });
  });

  test('--no-input asks nothing', async () => {
    await inFolder(async (folder) => {
      const { code, out } = await onTerminal(folder, 'new --no-input', []);
      expect([code, out]).toEqual([2, expect.stringContaining('a new scenario needs an id')]);
    });
  });
});
