// Runs only through main.mjs, because `npm test` must not need Go, Python or Java.

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { ExampleName } from '../../../src/cli/new/templates/template.ts';
import { gradedLessons, testCases } from '../../../src/simulator/catalog/check-lessons.ts';
import { bugPatterns } from '../../../src/simulator/messages/bug-patterns.en.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { type BrokenRule, brokenRules, failedComparison } from '../../support/examples/broken-rules.ts';
import { edits } from '../../support/examples/edits.ts';
import {
  attemptInShell,
  buildProject,
  inboxSim,
  newHomework,
  type Project,
  prepare,
  printedCommands,
  runInShell,
  solveHomework,
} from '../../support/examples/project.ts';
import { codeBlocks, readText } from '../../support/pages.ts';

const { folder, languages, parts } = JSON.parse(process.env.INBOX_SIM_CLIENTS!) as {
  folder: string;
  languages: ExampleName[];
  parts: string[];
};
const projects = new Map<ExampleName, Promise<Project>>();

function projectOf(language: ExampleName): Promise<Project> {
  if (!projects.has(language)) projects.set(language, buildProject(join(folder, `example-${language}`), language));
  return projects.get(language)!;
}

function part(name: string, define: (language: ExampleName) => void): void {
  if (parts.includes(name)) describe(name, () => languages.forEach(define));
}

async function expectToPass(language: ExampleName, lessons: readonly string[], ...flags: string[]): Promise<void> {
  const { cwd, start } = await projectOf(language);
  const { code, out, err } = await inboxSim(cwd, 'check', start, ...lessons, ...flags);
  expect({ code, err }, out).toEqual({ code: 0, err: '' });
  expect(out.match(/^✓ /gm), out).toHaveLength(lessons.length);
  expect(mistakesIn(out), out).toEqual([]);
}

async function outcomesOf(language: ExampleName, scenario: string): Promise<string[]> {
  const { cwd, start } = await projectOf(language);
  const { code, out, err } = await inboxSim(cwd, 'run', scenario, '--program', start, '--format', 'json');
  expect({ code, err }, out).toEqual({ code: 0, err: '' });
  const { steps } = JSON.parse(out) as { steps: { outcome: string | null }[] };
  return steps.flatMap(({ outcome }) => outcome ?? []);
}

function mistakesIn(report: string): string[] {
  // A lesson's title can contain the name of a bug.
  const findings = report.replaceAll(/^\S [a-z\d-]+ · .*/gm, '');
  return Object.entries(bugPatterns).flatMap(([kind, { name }]) => (findings.includes(name) ? [kind] : []));
}

part('build', (language) => {
  test.concurrent(`${language}: the commands that new prints succeed`, () => projectOf(language));
});

part('lesson', (language) => {
  test.concurrent(`${language} recovers from a lost reply to COMMIT`, async () => {
    expect(await outcomesOf(language, 'commit-lost-in-network')).toEqual(['unknown', 'already-applied']);
  });
});

part('poison', (language) => {
  test.concurrent(`${language} survives poison records and reconnects`, async () => {
    const outcomes = await outcomesOf(language, fileURLToPath(new URL('poison.yaml', import.meta.url)));
    expect(outcomes).toEqual(['unknown', 'unknown', 'unknown', 'unknown', 'applied', 'already-applied']);
  });
});

part('check', (language) => {
  test.concurrent(`${language} passes the course`, () => expectToPass(language, [...gradedLessons, ...testCases]));
});

part('mistakes', (language) => {
  for (const edit of edits.filter((candidate) => candidate.language === language)) {
    test.concurrent(`${language}: ${edit.mistake} is caught and named`, async () => {
      const { cwd, start } = await buildProject(join(folder, `example-${edit.mistake}`), language, edit);
      const { code, out, err } = await inboxSim(cwd, 'check', start, '--bail');
      expect({ code, err, named: mistakesIn(out) }, out).toEqual({ code: 1, err: '', named: [edit.mistake] });
    });
  }
});

part('homework', (language) => {
  test.concurrent(`homework-${language} builds and fails, and passes with the body of the example`, async () => {
    const cwd = join(folder, `homework-${language}`);
    const printed = await newHomework(cwd, language);
    const check = async () => inboxSim(cwd, 'check', await prepare(cwd, printed), 'commit-lost-in-network');
    const failed = await check();
    expect(failed).toMatchObject({ code: 1, out: expect.stringContaining('The handler is not written yet') });
    solveHomework(join(cwd, 'history'), language);
    expect(await check()).toMatchObject({ code: 0, err: '' });
  });
});

part('rules', (language) => {
  test.concurrent(`the unit test of homework-${language} passes only a solution that keeps every rule`, async () => {
    const cwd = join(folder, `rules-${language}`);
    const printed = await newHomework(cwd, language);
    const { setup, unitTest } = printedCommands(printed);
    const runUnitTest = async () => {
      // The other languages' test commands use the source files.
      if (language === 'typescript') await runInShell(cwd, setup.at(-1)!);
      const { code, out, err } = await attemptInShell(cwd, unitTest);
      if (code === 0) return 'passes';
      return failedComparison.test(out + err) ? 'fails' : out + err;
    };
    await prepare(cwd, printed);
    const results: Record<string, string> = { starter: await runUnitTest() };
    const rules = Object.keys(brokenRules) as BrokenRule[];
    for (const rule of [...rules, undefined]) {
      solveHomework(join(cwd, 'history'), language, rule);
      results[rule ?? 'solution'] = await runUnitTest();
    }
    const failures = Object.fromEntries(['starter', ...rules].map((name) => [name, 'fails']));
    expect(results).toEqual({ ...failures, solution: 'passes' });
  });
});

if (languages.includes('go'))
  part('manual', (language) => {
    const lines = codeBlocks(readText('docs/guide/02-check.md'), '').join('').split('\n');
    const commands = language === 'go' ? lines.filter((line) => line.includes('"go run ./history"')) : [];
    for (const command of commands) {
      test.concurrent(command, async () => {
        const [, ...args] = command.match(/"[^"]*"|\S+/g)!.map((word) => word.replaceAll('"', ''));
        const { code, out, err } = await inboxSim((await projectOf(language)).cwd, ...args);
        // On a slow machine, explore runs out of its time budget.
        expect(args[0] === 'explore' ? [0, 3] : [0], out + err).toContain(code);
      });
    }
  });

part('postgres', (language) => {
  test.concurrent(`${language} passes the course on a server`, async () => {
    await expectToPass(language, [...gradedLessons, ...testCases], '--postgres', (await sharedServer()).url);
  });
});

part('every-fault', (language) => {
  for (const lesson of gradedLessons) {
    test.concurrent(`${language} passes ${lesson}`, () => expectToPass(language, [lesson], '--every-fault'));
  }
});
