import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundledChallengeIds, bundledIds, bundledText } from '../../../support/bundled.js';
import { cli, inFolder } from '../../../support/cli.js';
import { smallWorld } from '../../../support/play.js';

const good = bundledText('duplicate-900');
const bad = good.replace('processes:', 'procesess:');
const numeric = smallWorld('  - publisher: {produce: {event: e1, value: {event_id: 7}}}\n  - run: p');

describe('validate', () => {
  test('checks every bundled scenario if none is named', async () => {
    const { code, out, err } = await cli(['validate']);
    const count = bundledIds().length + bundledChallengeIds().length;
    expect([code, err]).toEqual([0, '']);
    expect(out.trimEnd().split('\n').at(-1)).toMatch(new RegExp(`^${count} scenarios, 0 with errors, \\d+ warnings?$`));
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
      writeFileSync(join(folder, 'lessons/b/a.yml'), good);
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
      expect(out).toMatch(/^bad\.yaml:29:1 [\s\S]*\n 29 \| procesess:\n/);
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
              line: 29,
              column: 1,
              endLine: 29,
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
