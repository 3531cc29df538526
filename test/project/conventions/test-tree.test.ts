// The rules of test/README.md.

import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { readText, root } from '../../support/pages.ts';

const files = globSync('test/**/*.{ts,mjs}', { cwd: root, ignore: '**/node_modules/**' }).sort();

function listFolders(parent: string): string[] {
  const entries = readdirSync(join(root, parent), { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? entry.name : [])).sort();
}

/** A folder whose tests may share helpers, such as `test/integration/cli` or `test/e2e/browser`. */
function findSuite(path: string): string {
  return path.split('/', 3).join('/');
}

function listImportedFiles(file: string): string[] {
  const imports = readText(file).matchAll(/^(?:import|export|\}).*? '(\.[^']+)';$/gm);
  return [...imports].map(([, specifier = '']) => posix.join(file, '..', specifier));
}

test('the README has a row for each folder', () => {
  const [introduction = ''] = readText('test/README.md').split('\n## ');
  const folders = introduction.match(/(?<=^\| `)[a-z0-9]+(?=`)/gm);
  expect(folders?.sort()).toEqual(listFolders('test'));
});

test.each(['unit', 'integration'])('test/%s has only the folders of src', (folder) => {
  const products = listFolders('src');
  expect(listFolders(`test/${folder}`).filter((name) => !products.includes(name))).toEqual([]);
});

test.each(['e2e', 'weekly', 'manual'])('each folder of test/%s has an npm script', (folder) => {
  const { scripts } = JSON.parse(readText('package.json'));
  const withoutScript = listFolders(`test/${folder}`).filter((name) => !scripts[`test:${name}`] && !scripts[name]);
  expect(withoutScript).toEqual(folder === 'manual' ? ['generators'] : []);
});

test('only a file named *.test.ts declares a test when it is imported', () => {
  const declaration = /^(?:test|it|describe|withSlowRows)[.(]/m;
  expect(files.filter((file) => !file.endsWith('.test.ts') && declaration.test(readText(file)))).toEqual([]);
});

test('test/support has no tests, because no command would run them', () => {
  expect(files.filter((file) => file.startsWith('test/support/') && file.endsWith('.test.ts'))).toEqual([]);
});

test('a helper that two suites import is in test/support', () => {
  const isShared = (imported: string) => !imported.startsWith('test/') || /^test\/(?:support|compat)\//.test(imported);
  // The tests in test/project check the other suites.
  const importers = files.filter((file) => !file.startsWith('test/project/') && file.split('/').length > 2);
  const violations = importers.flatMap((file) =>
    listImportedFiles(file)
      .filter((imported) => !isShared(imported) && findSuite(imported) !== findSuite(file))
      .map((imported) => `${file} imports ${imported}`),
  );
  expect(violations).toEqual([]);
});
