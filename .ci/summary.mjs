// Counts the tests in the JSON reports of `.ci/run`: `node .ci/summary.mjs FOLDER PART:EXIT_CODE:SECONDS...`.
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

/** A report also lists the tests that its tag filter leaves out. Only these belong to the part. */
const belongsTo = {
  quick: (tags) => !tags.includes('slow'),
  slow: (tags) => tags.includes('slow'),
  verify: (tags) => tags.includes('slow'),
  package: () => true,
  browser: (tags) => !tags.includes('matrix'),
};

const [folder, ...results] = process.argv.slice(2);
const print = (line) => process.stdout.write(`${line}\n`);

function readTests(part) {
  const path = join(folder, `${part}.json`);
  if (!existsSync(path)) return [];
  return JSON.parse(readFileSync(path, 'utf8')).testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ tags }) => belongsTo[part](tags))
      .map(({ status, fullName }) => ({ status, name: `${relative('.', name)} > ${fullName}` })),
  );
}

let passed = 0;
let failed = 0;
for (const result of results) {
  const [part, exitCode, seconds] = result.split(':');
  const tests = readTests(part);
  // A skipped test counts as failed, so a missing tool cannot make CI pass.
  const failures = tests.filter(({ status }) => status !== 'passed').map(({ status, name }) => `${status}: ${name}`);
  passed += tests.length - failures.length;
  if (failures.length === 0 && exitCode !== '0') failures.push(`exit code ${exitCode}`);
  if (failures.length === 0 && part in belongsTo && tests.length === 0) failures.push('no test ran');
  failed += failures.length;
  const count = part in belongsTo ? `${tests.length} tests, ` : '';
  print(`${part}: ${failures.length === 0 ? 'ok' : 'FAILED'} (${count}${seconds} s)`);
  for (const failure of failures) print(`  ${failure}`);
}
print(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
