// The end of the output of `.ci/run`: the slowest files, each part's time beside its budget, the failures and the totals.

import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root, runsTest } from './parts.mjs';

const slowestFileCount = 10;
const maxMessageLines = 5;
const maxLineLength = 300;

/** A report also lists the tests that its tag filter leaves out. */
function listTests(part, files) {
  return files.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ tags }) => runsTest(part, tags))
      .map(({ status, fullName, failureMessages }) => ({
        status,
        name: `${relative(root, name)} > ${fullName}`,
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

function countResults({ part, exitCode, seconds, files = [] }) {
  const tests = listTests(part, files);
  // A skipped test counts as failed, so a missing tool cannot make CI pass.
  const failures = tests.filter(({ status }) => status !== 'passed').map(describeFailure);
  const passed = tests.length - failures.length;
  // A file has its own message if an import or a hook failed.
  for (const file of files)
    if (file.message) failures.push(describeFailure({ ...file, name: relative(root, file.name) }));
  if (failures.length === 0 && exitCode !== 0) failures.push(`exit code ${exitCode}`);
  if (failures.length === 0 && part.projects && tests.length === 0) failures.push('no test ran');
  return { name: part.name, budget: part.budget, seconds, tests: tests.length, passed, failures };
}

function addUp(rows) {
  const sum = (key) => rows.reduce((total, row) => total + row[key], 0);
  return {
    name: 'total',
    budget: sum('budget'),
    seconds: sum('seconds'),
    tests: sum('tests'),
    passed: sum('passed'),
    failures: rows.flatMap(({ name, failures }) => failures.map((failure) => `${name}: ${failure}`)),
  };
}

function formatTime(seconds) {
  const rounded = Math.round(seconds);
  return `${Math.floor(rounded / 60)}:${String(rounded % 60).padStart(2, '0')}`;
}

function formatColumns(name, result, ...numbers) {
  return name.padEnd(17) + result.padEnd(6) + numbers.map((number) => number.padStart(8)).join('');
}

function formatRow({ name, budget, seconds, tests, failures }) {
  const result = failures.length === 0 ? 'ok' : 'FAILED';
  const row = formatColumns(name, result, tests > 0 ? String(tests) : '', formatTime(seconds), formatTime(budget * 60));
  return Math.round(seconds) > budget * 60 ? `${row}  over budget` : row;
}

function listSlowestFiles(results) {
  const lines = results
    .flatMap(({ part, durations = [] }) => durations.map((file) => ({ ...file, part })))
    .sort((first, second) => second.seconds - first.seconds)
    .slice(0, slowestFileCount)
    .map(({ part, name, seconds }) => `${formatTime(seconds).padStart(7)}  ${relative(root, name)} (${part.name})`);
  return lines.length === 0 ? [] : ['Slowest files:', ...lines, ''];
}

export function summarize(results) {
  const rows = results.map(countResults);
  const total = addUp(rows);
  const lines = [
    ...listSlowestFiles(results),
    formatColumns('part', 'result', 'tests', 'time', 'budget'),
    ...[...rows, total].map(formatRow),
    '',
    ...total.failures,
    `${total.passed} passed, ${total.failures.length} failed`,
  ];
  return { lines, isPassed: total.failures.length === 0 };
}
