// Runs only through main.mjs, because `npm test` must not need Go, Python or Java.

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { inboxSim, runInShell } from '../../support/examples/project.ts';
import { selection } from './selection.ts';
import { services, sourcesOf } from './services.ts';

const { folder, names, repeat, isBuildOnly, flags } = selection;

/** Returns the service's folder. Keeps a build of the same sources. */
async function build(name: string): Promise<string> {
  const service = services[name];
  if (!service) throw new Error(`There is no service "${name}". Choose from: ${Object.keys(services).join(', ')}`);
  const cwd = join(folder, `service-${name}`);
  const sources = sourcesOf(service);
  const stampFile = join(cwd, 'built-from.json');
  const stamp = JSON.stringify([service.build, sources]);
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return cwd;
  rmSync(cwd, { recursive: true, force: true });
  for (const [file, text] of sources) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  }
  await runInShell(cwd, service.build);
  writeFileSync(stampFile, stamp);
  return cwd;
}

/** A replay has a heading for each schedule, and any other report one for each bug. */
const namesIn = (report: string, heading: RegExp) => [...new Set(report.match(heading))];

async function expectVerdict(name: string, round: number): Promise<void> {
  const cwd = await build(name);
  const { findings, warnings, flags: own = [] } = services[name]!;
  const { code, out, err } = await inboxSim(cwd, 'verify', 'service.yaml', '--yes', ...own, ...flags);
  writeFileSync(join(cwd, `report-${round}.txt`), out + err);
  const named = namesIn(out, /(?<=^✗ Bug(?: \d+)?: ).+?(?= in |$)|(?<=^✗ )[A-Z][\w ]+(?= \(\S+\): )/gm);
  expect({ code, named }, out + err).toEqual({ code: findings.length > 0 ? 1 : 0, named: findings });
  if (warnings) expect(namesIn(out, /(?<=^! )[A-Z].*?(?= \(\S+\): | in |$)/gm), out + err).toEqual(warnings);
}

for (const name of names.length > 0
  ? names.filter((candidate) => !/^(?:labelled|reported|quick)/.test(candidate))
  : Object.keys(services)) {
  if (isBuildOnly) test(`${name} builds`, () => build(name));
  const verdict = services[name]?.findings.join(', ') || 'passes';
  for (let round = 1; !isBuildOnly && round <= repeat; round++) {
    test(`${name}: ${verdict}${repeat > 1 ? `, round ${round}` : ''}`, () => expectVerdict(name, round));
  }
}
