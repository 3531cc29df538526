// Summarizes the JSON reports of `.ci/run`: `node .ci/summary.mjs FOLDER PART:EXIT_CODE:SECONDS...`.

import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/** A report also lists the tests that its tag filter leaves out. Only these belong to the part. */
const belongsTo = {
  quick: (tags) => !tags.includes('slow'),
  integration: (tags) => !tags.includes('slow'),
  slow: (tags) => tags.includes('slow'),
  verify: () => true,
  package: () => true,
  browser: (tags) => !tags.includes('matrix'),
};

const slowestFileCount = 10;
const maxMessageLines = 5;
const maxLineLength = 300;

const [folder, ...results] = process.argv.slice(2);
const print = (line) => process.stdout.write(`${line}\n`);

function readReport(name) {
  const path = join(folder, `${name}.json`);
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : null;
}

function listTests(part, files) {
  return files.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ tags }) => belongsTo[part](tags))
      .map(({ status, fullName, failureMessages }) => ({
        status,
        name: `${relative('.', name)} > ${fullName}`,
        message: failureMessages?.[0],
      })),
  );
}

/** Includes the start of the message, because a CI system may keep only the end of the log. */
function describeFailure({ status, name, message = '' }) {
  const lines = stripVTControlCharacters(message)
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\s+at .*(node_modules|node:|<anonymous>\))/.test(line))
    .slice(0, maxMessageLines);
  return [`${status}: ${name}`, ...lines.map((line) => `    ${line.slice(0, maxLineLength)}`)].join('\n');
}

function printSlowestFiles(parts) {
  const slowest = parts
    .flatMap((part) => (readReport(`${part}.durations`) ?? []).map((file) => ({ ...file, part })))
    .sort((first, second) => second.seconds - first.seconds)
    .slice(0, slowestFileCount);
  if (slowest.length > 0) print('Slowest files:');
  for (const { part, name, seconds } of slowest)
    print(`${seconds.toFixed().padStart(5)} s  ${relative('.', name)} (${part})`);
}

printSlowestFiles(results.map((result) => result.split(':')[0]));

let passed = 0;
let failed = 0;
for (const result of results) {
  const [part, exitCode, seconds] = result.split(':');
  const files = readReport(part)?.testResults ?? [];
  const tests = listTests(part, files);
  // A skipped test counts as failed, so a missing tool cannot make CI pass.
  const failures = tests.filter(({ status }) => status !== 'passed').map(describeFailure);
  passed += tests.length - failures.length;
  // A file has its own message if an import or a hook failed.
  for (const file of files)
    if (file.message) failures.push(describeFailure({ ...file, name: relative('.', file.name) }));
  if (failures.length === 0 && exitCode !== '0') failures.push(`exit code ${exitCode}`);
  if (failures.length === 0 && part in belongsTo && tests.length === 0) failures.push('no test ran');
  failed += failures.length;
  const count = part in belongsTo ? `${tests.length} tests, ` : '';
  print(`${part}: ${failures.length === 0 ? 'ok' : 'FAILED'} (${count}${seconds} s)`);
  for (const failure of failures) print(`  ${failure}`);
}
print(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
