// Finds the expected output that has some text, and the tests that write it. Paths are relative to the repository.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';

const root = fileURLToPath(new URL('..', import.meta.url));
const snapshotCall = /\.to(?:Match|ThrowErrorMatching)\w*Snapshot\(/;
const fileSnapshotCall = /\.toMatchFileSnapshot\(/;
/** The folders whose tests write the snapshots outside `test`. */
const testFolders = { docs: 'test/suites/docs', scenarios: 'test/suites/lessons' };

const read = (file) => readFileSync(root + file, 'utf8');
const list = (patterns, ignore) => globSync(patterns, { cwd: root, ignore: ['**/node_modules/**', ...ignore] }).sort();

/** The words may be wrapped, also inside a table's cell. */
export function findFilesWith(texts) {
  const patterns = texts.map((text) => text.trim().split(/\s+/).map(RegExp.escape).join('(?: +|(?: .*)?\\n.*?)'));
  const pattern = new RegExp(patterns.join('|'));
  return list(['{test,docs,scenarios}/**', 'README*.md'], ['test/compat/**']).filter((file) =>
    pattern.test(read(file)),
  );
}

/** The test files that may write one of `files`, or without `files`, any snapshot. */
export function findSnapshotTests(files) {
  const tests = list('test/**/*.test.ts', ['test/{e2e,weekly,manual}/**']);
  const writers = tests.filter((test) => snapshotCall.test(read(test)));
  const selected = new Set(files?.flatMap((file) => findWriters(file, writers)) ?? writers);
  return writers.filter((writer) => selected.has(writer));
}

/** A file snapshot is in the folder of its test, or below it. */
function findWriters(file, writers) {
  const source = file.replace(/__snapshots__\/(.*)\.snap$/, '$1');
  if (/\.(?:ts|mjs|yaml)$/.test(source)) return writers.filter((writer) => writer === source);
  let folder = testFolders[file.split('/')[0]] ?? posix.dirname(file);
  for (; folder !== '.'; folder = posix.dirname(folder)) {
    const found = writers.filter((writer) => posix.dirname(writer) === folder && fileSnapshotCall.test(read(writer)));
    if (found.length > 0) return found;
  }
  return [];
}
