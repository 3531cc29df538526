import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { generateScenarioYaml } from '../../../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { type Scenario, withBranchCode } from '../../../../src/simulator/scenario/scenario.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { loadValidScenario } from '../../../support/play.ts';

const withBranch = (branch: string) => `id: settings
databases: { d: { schema: CREATE TABLE t (event_id text) } }
topics: { in: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest } }
processes:
  worker:
    program: handler
    instances: 2
    database: d
    group: g
    consumer: { enable.auto.commit: true, auto.commit.interval.ms: 1000 }
    code: SELECT 1
  api: { program: endpoint, database: d, code: SELECT 1 }
actors:
  reader: { group: g, consumer: { enable.auto.commit: true, max.poll.records: 5 } }
  writer: { producer: { enable.idempotence: true } }
branches:
  plain: {}
  changed: ${branch}`;

function listSettings({ processes, actors }: Scenario) {
  return [...processes, ...actors].map(({ name, consumer, producer }) => [name, { ...consumer?.config, ...producer }]);
}

test('settings merge key by key, in the branch and in a scenario generated from it', () => {
  const source = withBranch(`
    processes:
      worker-2: { consumer: { auto.commit.interval.ms: 3s }, code: SELECT 2 }
      worker: { consumer: { auto.commit.interval.ms: 2s, max.poll.records: 1 } }
      api: { producer: { retries: 7 } }
    actors:
      reader: { consumer: { enable.auto.commit: false } }
      writer: { producer: { transactional.id: w } }
    steps: [writer: init-transactions]`);
  const scenario = loadValidScenario(source);
  const script = { id: 'copy', title: scenario.title, teaches: null, steps: [], without: {}, end: {} };
  const generated = generateScenarioYaml({ source, scenario, branch: 'changed', variant: null, processes: 1 }, script);
  const changed = [
    ['worker-1', { 'enable.auto.commit': true, 'auto.commit.interval.ms': 2000, 'max.poll.records': 1 }],
    ['worker-2', { 'enable.auto.commit': true, 'auto.commit.interval.ms': 3000, 'max.poll.records': 1 }],
    ['api', { retries: 7 }],
    ['reader', { 'enable.auto.commit': false, 'max.poll.records': 5 }],
    ['writer', { 'enable.idempotence': true, 'transactional.id': 'w' }],
  ];
  const setups = [...scenario.branches.map((branch) => withBranchCode(scenario, branch)), loadValidScenario(generated)];
  expect(setups.map(listSettings)).toEqual([listSettings(scenario), changed, changed]);
});

test.each([
  ['processes: { api: { consumer: { max.poll.records: 1 } } }', 'unknown-key'],
  ['processes: { wroker: { consumer: { max.poll.records: 1 } } }', 'unknown-name'],
  ['processes: { worker: { consumer: { max.pol.records: 1 } } }', 'unknown-name'],
  ['processes: { worker: {} }', 'missing-key'],
  ['processes: { api: { producer: { transactional.id: a } } }', 'process-acts'],
  ['actors: { reader: { consumer: { enable.auto.commit: never } } }', 'wrong-value'],
  ['actors: { writer: { consumer: { max.poll.records: 1 } } }', 'missing-key'],
  ['actors: { writer: { producer: { acks: 1 } } }', 'conflicting-settings'],
])('%s is reported once, in the branch', (override, code) => {
  const source = withBranch(`{ ${override} }`);
  const loaded = loadScenario(source);
  const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
  const errors = diagnostics.map((error) => [error.code, error.span.start > source.indexOf('changed:')]);
  expect(errors).toEqual([[code, true]]);
});

const shutdown = `id: shutdown
databases: { d: { schema: CREATE TABLE t (event_id text PRIMARY KEY), roles: { effect: t } } }
topics: { in: { partitions: 1 } }
groups: { g: { topic: in, reset: earliest } }
actors:
  reader: { database: d, group: g, consumer: { enable.auto.commit: false } }
invariants: [no-lost-event]
steps:
  - site: { produce: { topic: in, value: { event_id: e1 } } }
  - reader: { fetch: 1 }
  - restart: reader
branches:
  fix: {}
  bug:
    actors: { reader: { consumer: { enable.auto.commit: true } } }
    end: { violates: [no-lost-event] }`;

test('run, explore, a saved counterexample and its token use the settings of the branch', () =>
  inFolder(async (cwd) => {
    writeFileSync(join(cwd, 's.yaml'), shutdown);
    const explored = await cli(['explore', 's.yaml', '--branch', 'bug', '--save', 'saved.yaml', '--format', 'json'], {
      cwd,
    });
    const { violated, token } = JSON.parse(explored.out).counterexample;
    const codes = [];
    for (const args of [['s.yaml', '--branch', 'bug'], ['saved.yaml'], ['s.yaml', '--replay', token]])
      codes.push((await cli(['run', ...args], { cwd })).code);
    expect({ violated, codes }).toEqual({ violated: ['no-lost-event'], codes: [0, 0, 0] });
  }));
