import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listPages, readText, root } from '../../support/pages.js';
import { levels } from '../conventions/rules.js';

const contributorPages = ['CONTRIBUTING.md', ...listPages('docs/development'), 'src/page/README.md'];

test.each(contributorPages)('the paths in %s exist', (page) => {
  const paths = readText(page).match(/(?<=`)(?:src|test|docs|scenarios)\/[\w./-]+(?=`)/g);
  expect(paths?.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test('the documented levels are the enforced ones', () => {
  const rows = [...readText('docs/development/architecture.md').matchAll(/^\| (\d+) +\| `src\/(.+?)`/gm)];
  expect(Object.fromEntries(rows.map(([, level, folder]) => [folder, Number(level)]))).toEqual(levels);
});
