// The parts of CI. The gate runs every test without the tag `slow`, and the slow parts divide the others by folder.

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** Every budget is in minutes on two cores. The summary prints it, and never fails a run because of it. */
export const installBudget = 1.5;

export const gateParts = [
  { name: 'lint', budget: 2, summary: 'the type checker, the linter, the format check and knip' },
  { name: 'unit', budget: 2, summary: 'npm test: the unit and smoke tests', projects: ['unit'] },
  {
    name: 'integration',
    budget: 13.5,
    summary: 'runs, commands, lessons, challenges and stored samples',
    projects: ['integration'],
  },
  {
    name: 'verify',
    budget: 4,
    summary: 'verify on correct and buggy services',
    projects: ['verify'],
    tools: ['postgresql'],
  },
  {
    name: 'package',
    budget: 3,
    summary: 'every command, from the installed tarball',
    projects: ['package'],
    tools: ['chromium', 'postgresql'],
  },
  {
    name: 'browser',
    budget: 4,
    summary: 'lessons, challenges and the playground in Chromium',
    projects: ['browser'],
    tools: ['chromium'],
  },
];

const slowIntegration = { isSlow: true, projects: ['unit', 'integration'], tools: ['postgresql'] };

/** A file of the projects `unit` and `integration` belongs to the first part that has one of its `paths`. */
export const slowParts = [
  {
    ...slowIntegration,
    name: 'slow-course',
    budget: 12,
    summary: 'grading, check, the gradebook and the playground',
    paths: ['test/unit/course/', 'test/integration/course/', 'test/suites/docs/challenges'],
  },
  {
    ...slowIntegration,
    name: 'slow-explore',
    budget: 11,
    summary: 'searches and conditions',
    paths: ['test/integration/explore/', 'test/suites/conformance/races/', 'test/suites/agreement/scenarios'],
  },
  {
    ...slowIntegration,
    name: 'slow-javascript',
    budget: 6,
    summary: 'modules and entries',
    paths: ['test/integration/javascript/', 'test/suites/conformance/modules/', 'test/suites/agreement/entries'],
  },
  {
    ...slowIntegration,
    name: 'slow-cli',
    budget: 4,
    summary: 'serve, new, explain, the terminal, and the reports of verify',
    paths: [
      'test/integration/cli/',
      'test/integration/explain/',
      'test/integration/serve/',
      'test/integration/verify/',
    ],
  },
  {
    ...slowIntegration,
    name: 'slow-core',
    budget: 6,
    summary: 'the simulator, the servers, lessons and docs',
    paths: ['test/unit/', 'test/project/', 'test/integration/', 'test/suites/', 'test/compat/'],
  },
  {
    name: 'slow-verify',
    budget: 13,
    summary: 'every kind of schedule, on more services',
    isSlow: true,
    projects: ['verify'],
    tools: ['postgresql'],
  },
  {
    name: 'slow-package',
    budget: 14,
    summary: 'templates, libraries, test runners and a git URL install',
    isSlow: true,
    projects: ['package'],
    tools: ['chromium', 'postgresql', 'go', 'python', 'java'],
  },
  {
    name: 'slow-browser',
    budget: 12,
    summary: 'every other page feature, on a sample of the lessons, and Firefox',
    isSlow: true,
    projects: ['browser'],
    tools: ['chromium', 'firefox'],
  },
];

export const allParts = [...gateParts, ...slowParts];

/** The words that `.ci/run` accepts, and the parts that each one selects. */
const partsByWord = new Map([['gate', gateParts], ['all', allParts], ...allParts.map((part) => [part.name, [part]])]);

export function isKnownWord(word) {
  return partsByWord.has(word);
}

/** Returns each part once, in the order of the tables. */
export function selectParts(words) {
  if (words.length === 0) return gateParts;
  return allParts.filter((part) => words.some((word) => partsByWord.get(word).includes(part)));
}

/** Whether the part runs a test that has these tags. It must agree with {@link tagFilter}. */
export function runsTest(part, tags) {
  return !tags.includes('matrix') && tags.includes('slow') === Boolean(part.isSlow);
}

export function tagFilter(part) {
  return part.isSlow ? 'slow and not matrix' : 'not slow and not matrix';
}

/** Returns an empty list if the part runs all files of its projects. */
export function listFiles(part) {
  if (!part.paths) return [];
  const files = readdirSync(`${root}test`, { recursive: true })
    .map((file) => `test/${file.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.test.ts'));
  const findOwner = (file) => slowParts.find(({ paths }) => paths?.some((path) => file.startsWith(path)));
  return files.filter((file) => findOwner(file) === part).sort();
}
