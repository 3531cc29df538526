// Compares the loader of entries with Node. For TypeScript, Node runs the output of tsc.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inFolder } from '../../../support/cli.ts';
import { startTwice } from '../../../support/modules/started-service.ts';
import { root } from '../../../support/pages.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { generateGraph, type ProjectKind, projectKinds } from './loader-graphs.ts';

/** The number of graphs of each kind, and the first seed. docs/development/testing.md shows how to run more. */
const count = Number(process.env.INBOX_SIM_CASES ?? 10);
const firstSeed = Number(process.env.INBOX_SIM_SEED ?? 1);
const seeds = Array.from({ length: count }, (_, index) => firstSeed + index);
const timeout = 180_000 + count * 1000;

const compiler = join(root, 'node_modules/typescript/bin/tsc');
const driver = `const results = [];
  for (const seed of ${JSON.stringify(seeds)}) {
    const reports = [];
    globalThis.report = (line) => reports.push(line);
    await (await import('./' + seed + '/' + process.argv[2])).done;
    results.push(reports);
  }
  console.log(JSON.stringify(results));`;

function createSettings({ packageType, module }: ProjectKind): Record<string, string> {
  const compilerOptions = { module, target: 'es2022', esModuleInterop: true, noCheck: true, types: [] };
  return {
    'package.json': JSON.stringify({ type: packageType }),
    ...(module && { 'tsconfig.json': JSON.stringify({ compilerOptions }) }),
  };
}

function runInNode(kind: ProjectKind): Promise<string[][]> {
  return inFolder(async (cwd) => {
    const run = (...args: string[]) =>
      execFileSync(process.execPath, args, { cwd, encoding: 'utf8', maxBuffer: Infinity, timeout });
    writeFiles(cwd, { ...createSettings(kind), 'driver.mjs': driver });
    for (const seed of seeds) writeFiles(join(cwd, String(seed)), generateGraph(kind, seed));
    if (kind.module) run(compiler);
    // Node reports the error of an imported CommonJS file as unhandled too.
    const flags = ['--no-warnings', '--unhandled-rejections=none'];
    return JSON.parse(run(...flags, 'driver.mjs', kind.module ? 'main.js' : 'main.mjs'));
  });
}

test.for(projectKinds)('each start loads generated files as Node does: $name', { timeout }, async (kind) => {
  const expected = await runInNode(kind);
  for (const [index, seed] of seeds.entries()) {
    const starts = await startTwice({ ...generateGraph(kind, seed), ...createSettings(kind) }).catch(String);
    expect.soft(starts, `seed ${seed}`).toEqual([expected[index], expected[index]]);
  }
});
