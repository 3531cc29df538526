import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listPages, readText, root } from '../../support/pages.ts';
import { usedProducts } from '../conventions/rules.ts';

const products = Object.keys(usedProducts).filter((name) => name !== 'common');
const readmes = products.map((name) => `src/${name}/README.md`);
const contributorPages = ['CONTRIBUTING.md', ...listPages('docs/development'), ...readmes];

test.each(contributorPages)('the paths in %s exist', (page) => {
  const paths = readText(page).match(/(?<=`)(?:src|test|docs|scenarios)\/[\w./-]+(?=`)/g) ?? [];
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test.each(products)('the README of %s fits a screen, and its paths exist', (product) => {
  const text = readText(`src/${product}/README.md`);
  const paths = text.match(/(?<=`)(?!src\/|inbox-sim\/)[\w-]+(?:\/[\w./-]+|\.ts)(?=`)/g) ?? [];
  expect(paths.filter((path) => !existsSync(join(root, 'src', product, path)))).toEqual([]);
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
});

test('the documented table of imports is the enforced one', () => {
  const rows = [...readText('docs/development/architecture.md').matchAll(/^\| `src\/(\w+)` *\|[^|]*\|([^|]*)\|$/gm)];
  const documented = rows.map(([, product, used = '']) => [product, used.match(/(?<=`)\w+(?=`)/g) ?? []]);
  expect({ common: [], ...Object.fromEntries(documented) }).toEqual(usedProducts);
});
