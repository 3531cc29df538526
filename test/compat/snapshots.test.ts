import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openProgressFile } from '../../src/course/commands/progress-store.ts';
import type { PgliteServer } from '../../src/servers/postgres/pglite/pglite-server.ts';
import { relativeFileReader } from '../../src/simulator/load/scenario-files.ts';
import { renderJson } from '../../src/simulator/report/json-trace.ts';
import { toScenarioResult } from '../../src/simulator/run/scenario-result.ts';
import { loadScenario } from '../../src/simulator/scenario/load.ts';
import type { Scenario } from '../../src/simulator/scenario/scenario.ts';
import { createCase, findVariantCase } from '../../src/simulator/suite/cases.ts';
import { compareSnapshot, type SnapshotFile } from '../../src/simulator/suite/snapshot.ts';
import { runCached } from '../support/cached-run.ts';
import { inFolder } from '../support/cli.ts';
import { openServer } from '../support/server.ts';
import { corrections } from './corrections.ts';
import { original, pathOf, stored } from './stored.ts';
import { printed, withoutPictures, withStoredKeys } from './trace.ts';

/** Each release whose output users have stored, with the digest of its files. The files never change. */
const releases = [
  ['v0.1.0', '05d2b66658201bce2862e2953ddaadf0e16ca3d102ee3a0c67c84e6769fca8f1'],
  ['v0.2.0', '95779b8627ce722ee1f38e1c0e168326d4ec626990ab90eccbeac63faafc19ea'],
  ['v0.3.0', '5951e0720e50efba82190b3758e196a686bcc43a7a8213664c6be71a9b52e59a'],
  ['v0.4.0', 'f1f4247ee9e9372276090f8acd55f67357088e15c1c713f844e8643bfd732c73'],
  ['v0.5.0', '40963190d828836eab341580873fc4649e832809773f73745f5730e1f3a544d3'],
  ['v0.6.0', 'bd5fd4d8489026f36d110d0df6306bd0070e750ef2b2fe000e6b0b3d2fd39a24'],
  ['v0.7.0', '7967d8fdeb7ba48e8bd186a2526985933142e8740b69745c1fe5c880dcafcb6c'],
  ['v0.8.0', '27f8b6613b99de40ef9b9c0e1c047c6eef9812b4e235a59926062f64b0d1150d'],
  ['v0.9.0', '9b55dfaad4a1304f9277380134ba9f87638ba6096925391bd9bb6cf7f04e4dbf'],
  ['v0.10.0', '1085a6ffd1d6d29fe1a35ad60f269e4bcb19097b24f92bb025193d11f06421d4'],
  ['v0.11.0', '5163a6e96ecfb6b6052dc4e90152e48145efa5525426a80af28f1e3a8a2e84bd'],
  ['v0.12.0', 'c781299f5acf19225710f65a8be8ab8ec2fcc26f9f9c1dd83e72bffb1890581f'],
  ['v0.13.0', '8f589a623fa34c7590e634b5c1405bd56785665b3fcbe35e260d33c7f5c69518'],
  ['v0.14.0', '21d154f4a79d9869c63b3150e26031382d18e9a1a9bead1efbb4ab8d7d01f10d'],
] as const;

function digestOf(folder: string): string {
  const files = readdirSync(pathOf(folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== 'README.md')
    .map((entry) => `${entry.parentPath.slice(pathOf('.').length)}/${entry.name}`.replaceAll('\\', '/'))
    .sort();
  const hash = createHash('sha256');
  for (const file of files) hash.update(`${file}\n${original(file)}\n`);
  return hash.digest('hex');
}

function scenarioIn(path: string): Scenario {
  const loaded = loadScenario(readFileSync(path, 'utf8'), relativeFileReader(path));
  if (loaded.kind === 'scenario') return loaded.scenario;
  throw new Error(JSON.stringify(loaded.diagnostics, null, 2));
}

/** A read-only snapshot. */
function placeOf(file: string): SnapshotFile {
  return {
    name: file,
    read: () => ({ text: stored(file) }),
    write: () => Promise.reject(new Error(`${file} never changes`)),
  };
}

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

test('each correction belongs to a stored file', () => {
  for (const { file } of corrections) stored(file);
});

test('the progress file keeps its format', async () => {
  await inFolder(async (folder) => {
    const path = join(folder, 'inbox-sim', 'progress.json');
    mkdirSync(join(folder, 'inbox-sim'));
    writeFileSync(path, stored('v0.1.0/progress.json'));
    const file = openProgressFile({ XDG_STATE_HOME: folder });
    const progress = file.read();
    expect(progress).toEqual({ done: ['duplicate-900', 'two-events-901'], last: 'commit-lost-in-network' });
    writeFileSync(path, '');
    file.write(progress);
    expect(readFileSync(path, 'utf8')).toBe(stored('v0.1.0/progress.json'));
  });
});

describe.each(releases)('the stored output of release %s', (release, digest) => {
  test('is unchanged; corrections of wrong values go into corrections.ts', () => {
    expect(digestOf(release), `test/compat/${release} has a file more, less or changed; put it back`).toBe(digest);
  });

  if (!existsSync(pathOf(`${release}/results`))) return;

  /** `duplicate-900` is a scenario as written, and `duplicate-900.no-inbox` is one with a variant. */
  const names = readdirSync(pathOf(`${release}/results`)).map((file) => file.replace(/\.json$/, ''));

  test.each(names)('%s', async (name) => {
    const [id = '', variant] = name.split('.');
    const scenario = scenarioIn(pathOf(`${release}/scenarios/${id}.yaml`));
    const suiteCase = (variant === undefined ? null : findVariantCase(scenario, variant)) ?? createCase(scenario, null);

    const runs = await runCached(scenario, suiteCase.variant, server);
    const result = toScenarioResult(suiteCase, runs, variant ?? null, '');

    const snapshot = `${release}/snapshots/${name}.txt`;
    expect(result.text).toBe(stored(snapshot));
    const isAsAnnounced = result.verdict === 'as-announced';
    expect(await compareSnapshot(result.text, placeOf(snapshot), 'compare', isAsAnnounced)).toEqual({
      kind: 'matched',
    });

    const storedResult = { ...JSON.parse(stored(`${release}/results/${name}.json`)), text: stored(snapshot) };
    expect(Object.keys(result)).toEqual(Object.keys(storedResult));
    expect(result).toStrictEqual(storedResult);

    const options = { target: id, variant: suiteCase.variant, lang: 'ru' } as const;
    const traces = { en: () => printed(result.trace), ru: () => renderJson({ scenario, runs, options }) };
    for (const [lang, trace] of Object.entries(traces)) {
      const file = `${release}/traces/${name}.${lang}.json`;
      if (!existsSync(pathOf(file))) continue;
      const now = trace();
      expect(printed(JSON.parse(now))).toBe(now);
      const then = withoutPictures(stored(file));
      expect(withStoredKeys(now, then)).toBe(then);
    }
  });
});
