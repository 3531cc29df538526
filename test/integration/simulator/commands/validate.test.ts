import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundledChallengeIds, bundledIds, bundledText } from '../../../support/bundled.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { smallWorld } from '../../../support/play.ts';

const good = bundledText('duplicate-900');
const bad = good.replace('processes:', 'procesess:');
const numeric = smallWorld('  - publisher: {produce: {event: e1, value: {event_id: 7}}}\n  - run: p');

describe('validate', () => {
  test('accepts every bundled scenario', async () => {
    const { code, out, err } = await cli(['validate', 'scenarios']);
    const count = bundledIds().length + bundledChallengeIds().length;
    expect([code, err]).toEqual([0, '']);
    expect(out.trimEnd().split('\n').at(-1)).toMatch(new RegExp(`^${count} scenarios, 0 with errors, \\d+ warnings?$`));
  });

  test('reports two scenarios with the same id, as test does, but not one file that is named twice', async () => {
    await inFolder(async (cwd) => {
      for (const name of ['a.yaml', 'b.yaml']) writeFileSync(join(cwd, name), good);
      const errorsOf = async (...paths: string[]) => {
        const { code, out } = await cli(['validate', ...paths], { cwd });
        return [code, out.split('\n').filter((line) => line.includes(' error '))];
      };
      const line = good.split('\n').findIndex((text) => text.startsWith('id:')) + 1;
      expect([await errorsOf('a.yaml', 'b.yaml'), await errorsOf('a.yaml', './a.yaml')]).toEqual([
        [
          2,
          [
            `b.yaml:${line}:5 error duplicate-name: the id "duplicate-900" is already used by a.yaml; change one of them, because results are named by id`,
          ],
        ],
        [0, []],
      ]);
    });
  });

  test('names a merge conflict in a scenario, an included file, a course and a service file', async () => {
    const conflict = '<<<<<<< HEAD\ntitle: a\n=======\ntitle: b\n>>>>>>> other\n';
    const files = {
      'scenario.yaml': `id: a\n${conflict}`,
      'including.yaml': 'id: b\ninclude: [shared.yml]\n',
      'course.yaml': `chapters: []\n${conflict}`,
      'service.yaml': `input: []\n${conflict}`,
    };
    await inFolder(async (cwd) => {
      for (const [name, text] of Object.entries({ ...files, 'shared.yml': `define: {}\n${conflict}` }))
        writeFileSync(join(cwd, name), text);
      const { out } = await cli(['validate', ...Object.keys(files)], { cwd });
      const message =
        'error yaml-syntax: invalid YAML: unresolved merge conflict; keep one version, and delete the lines with <<<<<<<, ======= and >>>>>>>';
      expect(out.split('\n').filter((line) => line.includes(' error '))).toEqual(
        ['scenario.yaml', 'shared.yml', 'course.yaml', 'service.yaml'].map((file) => `${file}:2:1 ${message}`),
      );
    });
  });

  test('reports a missing column in a scenario with inline code', async () => {
    const input = `id: seats
databases:
  cinema: { schema: CREATE TABLE tickets (seat text), roles: { effect: tickets } }
processes:
  api: { program: endpoint, database: cinema, code: respond 200 }
steps:
  - { run: api, request: { seat: a } }
`;
    await inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'seats.yaml'), input);
      const { code, out } = await cli(['validate', 'seats.yaml'], { cwd });
      expect([code, out]).toEqual([2, expect.stringContaining('there is no column "event_id" of tickets (roles)')]);
    });
  });

  test('checks the files of a folder in path order, and lessons by id', async () => {
    await inFolder(async (folder) => {
      mkdirSync(join(folder, 'lessons/b'), { recursive: true });
      mkdirSync(join(folder, 'lessons/node_modules'));
      writeFileSync(join(folder, 'lessons/c.yaml'), bad);
      writeFileSync(join(folder, 'lessons/b/a.yml'), good.replace('id: duplicate-900', 'id: copy'));
      writeFileSync(join(folder, 'lessons/readme.md'), 'no scenario');
      writeFileSync(join(folder, 'lessons/node_modules/x.yaml'), bad);
      writeFileSync(join(folder, 'lessons/.hidden.yaml'), bad);
      symlinkSync('..', join(folder, 'lessons/b/round'), 'junction');
      const { code, out } = await cli(['validate', 'lessons', 'duplicate-900', '--format', 'json'], { cwd: folder });
      expect(code).toBe(2);
      expect((JSON.parse(out) as { file: string; valid: boolean }[]).map(({ file, valid }) => [file, valid])).toEqual([
        [join('lessons', 'b', 'a.yml'), true],
        [join('lessons', 'c.yaml'), false],
        ['scenarios/duplicate-900.yaml', true],
      ]);
    });
  });

  test('prints all problems of all files to stdout, and the totals in the last line', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'bad.yaml'), bad);
      writeFileSync(join(folder, 'good.yaml'), good);
      writeFileSync(join(folder, 'latin1.yaml'), Buffer.from('id: é', 'latin1'));
      const paths = ['bad.yaml', 'good.yaml', 'latin1.yaml', 'missing.yaml', 'duplicat-900'];
      const { code, out, err } = await cli(['validate', ...paths], { cwd: folder });
      expect([code, err]).toEqual([2, '']);
      expect(out).toMatch(/^bad\.yaml:36:1 [\s\S]*\n 36 \| procesess:\n/);
      expect(out).toContain('\nlatin1.yaml is not UTF-8 text; save it as UTF-8\n');
      expect(out).toContain('\nmissing.yaml cannot be read: there is no such file or folder\n');
      expect(out).toContain('\nthere is no scenario "duplicat-900"; did you mean duplicate-900?\n');
      expect(out).toMatch(/\n5 scenarios, 4 with errors, 0 warnings\n$/);
    });
  });

  test('each JSON diagnostic has a code, severity, location and message', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'bad.yaml'), bad);
      const { code, out } = await cli(['validate', 'bad.yaml', 'missing.yaml', '--format', 'json'], { cwd: folder });
      expect(code).toBe(2);
      expect(JSON.parse(out)).toEqual([
        {
          file: 'bad.yaml',
          valid: false,
          problem: null,
          diagnostics: [
            {
              code: 'unknown-key',
              severity: 'error',
              line: 36,
              column: 1,
              endLine: 36,
              endColumn: 10,
              message: expect.stringContaining('procesess'),
            },
          ],
        },
        {
          file: 'missing.yaml',
          valid: false,
          problem: 'missing.yaml cannot be read: there is no such file or folder',
          diagnostics: [],
        },
      ]);
    });
  });

  test('warnings fail only with --strict', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'numeric.yaml'), numeric);
      const usual = await cli(['validate', 'numeric.yaml'], { cwd: folder });
      expect([usual.code, usual.out]).toEqual([
        0,
        expect.stringMatching(/\n1 scenario, 0 with errors, \d+ warnings?\n$/),
      ]);
      expect(usual.out).toContain('numeric-event-id');
      expect((await cli(['validate', 'numeric.yaml', '--strict'], { cwd: folder })).code).toBe(2);
    });
  });

  test('rejects a folder that contains no scenarios', async () => {
    await inFolder(async (folder) => {
      const { code, err } = await cli(['validate', '.'], { cwd: folder });
      expect([code, err]).toEqual([2, 'inbox-sim: . contains no scenarios (.yaml or .yml files)\n']);
    });
  });
});

test('schema prints the JSON Schema that the package exports', async () => {
  const { code, out, err } = await cli(['schema']);
  expect([code, err]).toEqual([0, '']);
  expect(JSON.parse(out)).toMatchObject({ title: 'A scenario of inbox-sim', type: 'object' });
});
