// Edits valid scenarios at random, as an author might. A valid scenario never ends in an internal error.
// EDITS_SEED and EDITS_RUNS choose another or a longer series.

import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { seededRandom } from '../../../src/common/base/random.ts';
import type { PgliteServer } from '../../../src/servers/postgres/pglite/pglite-server.ts';
import { ScenarioFailed } from '../../../src/simulator/engine/scenario-failed.ts';
import { StepRefused } from '../../../src/simulator/engine/step-runner.ts';
import { renderJson } from '../../../src/simulator/report/json-trace.ts';
import { renderText } from '../../../src/simulator/report/run-report/render.ts';
import { loadScenario } from '../../../src/simulator/scenario/load.ts';
import type { Scenario } from '../../../src/simulator/scenario/scenario.ts';
import { renderSnapshot } from '../../../src/simulator/stored/snapshot/snapshot.ts';
import { createCase } from '../../../src/simulator/suite/cases.ts';
import { runAllBranches } from '../../../src/simulator/suite/run-all-branches.ts';
import { loadValidScenario } from '../../support/play.ts';
import { openServer } from '../../support/server.ts';

type Definitions = Record<string, Record<string, unknown>>;

interface Draft {
  steps?: unknown[];
  branches?: Record<string, { steps?: unknown[]; processes?: Definitions }>;
  processes?: Definitions;
  actors?: Definitions;
  topics?: Definitions;
  groups?: Definitions;
}

const seed = Number(process.env.EDITS_SEED ?? 1);
const runCount = Number(process.env.EDITS_RUNS ?? 200);
const below = seededRandom(seed);
const pick = <T>(items: readonly T[]) => items[below(Math.max(1, items.length))] as T;

const sources = ['../../../scenarios/', '../../compat/v0.12.0/scenarios/'].flatMap((folder) => {
  const url = new URL(folder, import.meta.url);
  const files = readdirSync(url).filter((file) => file.endsWith('.yaml'));
  return files.sort().map((file) => readFileSync(new URL(file, url), 'utf8'));
});

function listParticipants({ processes = {}, actors = {} }: Draft): string[] {
  const instances = Object.entries(processes).flatMap(([name, { instances: count }]) =>
    count ? Array.from({ length: Number(count) }, (_, index) => `${name}-${index + 1}`) : name,
  );
  return [...instances, ...Object.keys(actors)];
}

function randomStep(draft: Draft): unknown {
  const name = pick(listParticipants(draft));
  const topic = pick(Object.keys(draft.topics ?? {}));
  const operation = pick(['fetch', 'commit', 'sql', 'produce', 'commit-offset']);
  const fault = pick([
    'lost-request',
    'lost-reply',
    'crash-before',
    'crash-after',
    { delay: '5s' },
    { 'late-reply': 'later' },
  ]);
  const record = { topic, key: 'k', value: pick([null, 'text', { event_id: 'x' }]) };
  return pick([
    { [pick(['crash', 'restart', 'freeze', 'thaw', 'kill-session'])]: name },
    { advance: pick(['3s', '1m', '10m', '8d']) },
    { rebalance: pick(Object.keys(draft.groups ?? {})) },
    { 'add-partitions': { topic, partitions: 4 } },
    { 'delete-records': { topic, partition: 0, before: 'end' } },
    { broker: pick(['down', 'up', { 'fail-over': topic }, { 'pause-replication': topic }]) },
    { postgres: pick(['down', 'up']) },
    { run: name, until: pick(['idle', operation]) },
    { run: name, fault: { [operation]: fault } },
    { run: name, request: { event_id: 'x' } },
    { [name]: pick(['pause', { seek: { partition: 0, offset: 0 } }]) },
    { [name]: { produce: record }, fault },
    { publisher: { produce: record } },
  ]);
}

function edit(draft: Draft): void {
  const branch = pick(Object.values(draft.branches ?? {}));
  draft.steps ??= [];
  const steps = branch?.steps && below(2) ? branch.steps : draft.steps;
  const declared = pick([...Object.values(draft.processes ?? {}), ...Object.values(draft.actors ?? {})]) ?? {};
  const consumer = pick([{ 'enable.auto.commit': true }, { 'max.poll.interval.ms': '10s' }, { 'max.poll.records': 3 }]);
  const kind = below(13);
  if (kind < 7) steps.splice(below(steps.length + 1), 0, randomStep(draft));
  else if (kind === 7) steps.splice(below(steps.length + 1), 1);
  else if (kind === 8) declared.subscribe = !declared.subscribe;
  else if (kind === 9) declared.producer = pick([{ acks: 0 }, { retries: 2 }, { retries: 1, acks: 1 }]);
  else if (kind === 10 && branch) branch.processes = { [pick(listParticipants(draft))]: { consumer } };
  else declared.consumer = { ...Object(declared.consumer), ...consumer };
}

function nextValidScenario(): { yaml: string; scenario: Scenario } {
  const withoutQuestions = (key: string, value: unknown) => (key === 'ask' ? undefined : value);
  for (;;) {
    const draft: Draft = JSON.parse(JSON.stringify(parse(pick(sources))), withoutQuestions);
    for (let count = 1 + below(4); count > 0; count--) edit(draft);
    const yaml = stringify(draft, { aliasDuplicateObjects: false });
    const loaded = loadScenario(yaml);
    if (loaded.kind === 'scenario') return { yaml, scenario: loaded.scenario };
  }
}

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

/** Returns the internal error, if there is one. */
async function runAndReport(scenario: Scenario): Promise<string | null> {
  try {
    const runs = await runAllBranches(scenario, server, { withPicture: true, explainsSettings: true });
    const report = { scenario, runs, options: { target: scenario.id, variant: null, lang: 'en' } } as const;
    renderText(report, { columns: 80, color: 0, tables: 'changed', branch: 'all' });
    renderJson(report);
    renderSnapshot(createCase(scenario, null), runs);
    return null;
  } catch (error) {
    if (error instanceof StepRefused || error instanceof ScenarioFailed) return null;
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
}

test('a randomly edited scenario runs, and has a report', { timeout: runCount * 2000 }, async () => {
  const failures: string[] = [];
  for (let run = 0; run < runCount && failures.length < 3; run++) {
    const { yaml, scenario } = nextValidScenario();
    const error = await runAndReport(scenario);
    if (error) failures.push(`${error}\n${yaml}`);
  }
  expect(failures).toEqual([]);
});

test('a branch is the same in any order of the branches', () => {
  const withoutLines = (key: string, value: unknown) => (/line|^stepNodes$/i.test(key) ? undefined : value);
  const describeBranches = ({ branches }: Scenario) => branches.map((branch) => JSON.stringify(branch, withoutLines));
  for (let run = 0; run < runCount; run++) {
    const { yaml, scenario } = nextValidScenario();
    const draft: Draft = parse(yaml);
    if (!draft.branches) continue;
    draft.branches = Object.fromEntries(Object.entries(draft.branches).reverse());
    const reversed = loadValidScenario(stringify(draft));
    expect(describeBranches(reversed).sort(), yaml).toEqual(describeBranches(scenario).sort());
  }
});

test('added partitions do not carry over to a branch that overrides a process', async () => {
  const scenario = loadValidScenario(`id: added
databases: { d: { schema: CREATE TABLE x (a int) } }
topics: { t: { partitions: 1 } }
groups: { g: { topic: t, reset: earliest } }
processes: { c: { program: handler, database: d, group: g, code: commit offset } }
steps: [{ add-partitions: { topic: t, partitions: 2 } }, { run: c }]
branches:
  one: { steps: [] }
  two: { steps: [], processes: { c: { code: commit offset } } }
`);
  expect(scenario.branches[1]?.processes?.[0]?.consumer?.partitions).toEqual([0]);
  expect(await runAndReport(scenario)).toBeNull();
});
