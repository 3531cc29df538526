import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bundledText } from '../support/bundled.js';
import { cli, inFolder } from '../support/cli.js';

const lesson = bundledText('duplicate-900');
const files = {
  'a.yaml': lesson.replace(/^id: .*/m, 'id: a').replace(/^databases:\n/m, '$&  shop: { schema: ./a.sql }\n'),
  'a.sql': 'CREATE TABLE t(id int)',
  'b.yaml': lesson,
};

describe.each(['a.yaml', 'a.sql'] as const)('%s is not overwritten', (name) => {
  test.each([
    'run ./a.yaml --answers FILE',
    'run ./a.yaml --out FILE',
    'compare ./a.yaml inbox split-inbox-first --out FILE',
    'explore ./a.yaml --budget 5 --out FILE',
    'explore ./a.yaml --budget 5 --save FILE',
    'test ./a.yaml --reporter json:FILE',
    'test . --filter duplicate-900 --reporter json:FILE',
  ])('by "%s"', async (line) => {
    await inFolder(async (cwd) => {
      for (const [file, text] of Object.entries(files)) writeFileSync(join(cwd, file), text);
      const { code, err } = await cli(line.replace('FILE', name).split(' '), { cwd });
      expect([code, err]).toEqual([2, expect.stringContaining(`${name} is part of the scenario`)]);
      expect(readFileSync(join(cwd, name), 'utf8')).toBe(files[name]);
    });
  });
});
