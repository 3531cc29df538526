import { afterAll, expect, test } from 'vitest';
import { runBranch } from '../../../../src/simulator/engine/run.ts';
import { generateScenarioYaml } from '../../../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const source = `id: keys
databases:
  shop: { schema: CREATE TABLE inbox (id text), rows: { inbox: [[a]] } }
actors:
  writer: { database: shop }
steps:
  - writer: INSERT INTO inbox VALUES ('a') ON CONFLICT DO NOTHING
branches:
  keyed:
    databases:
      shop: { schema: CREATE TABLE inbox (id text PRIMARY KEY); CREATE TABLE extra (id text) }
    end: { tables: { shop.inbox: [[a]], shop.extra: [] } }
  plain:
    end: { tables: { shop.inbox: [[a], [a]] } }
`;

test('a schema applies only to the branch that overrides it', async () => {
  const scenario = loadValidScenario(source);
  for (const branch of scenario.branches)
    expect((await runBranch(scenario, branch, server)).verdict, String(branch.name)).toBe('as-expected');
});

test('a scenario generated from a branch has its schema', () => {
  const scenario = loadValidScenario(source);
  const script = { id: 'copy', title: scenario.title, teaches: null, steps: [], without: {}, end: {} };
  const hasKey = (branch: string) =>
    generateScenarioYaml({ source, scenario, branch, variant: null, processes: 1 }, script).includes('PRIMARY KEY');
  expect(['keyed', 'plain'].map(hasKey)).toEqual([true, false]);
});

test.each([
  ['a database that the scenario lacks', source.replace('      shop:', '      shpo:'), 'shpo'],
  ["another branch's table", source.replace('[[a], [a]]', '[], shop.extra: []'), 'shop.extra'],
])('a branch cannot name %s', (_, text, name) => {
  const loaded = loadScenario(text);
  const [first] = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
  expect(first).toMatchObject({ code: 'unknown-name', args: { name } });
});

const withCode = `id: code
databases: { shop: { schema: CREATE TABLE t (n int) } }
processes: { api: { program: endpoint, database: shop, code: respond 200 } }
steps: [{ run: api, request: { n: 1 } }]
branches:
  stores:
    processes: { api: { code: INSERT INTO t VALUES (:n) } }
    end: { tables: { shop.t: [[1]] } }
  plain:
    end: { tables: { shop.t: [] } }
`;

test('code applies only to the branch that overrides it, also in a generated scenario', async () => {
  const scenario = loadValidScenario(withCode);
  const script = { id: 'copy', title: scenario.title, teaches: null, steps: [], without: {}, end: {} };
  const found = [];
  for (const branch of scenario.branches) {
    const base = { source: withCode, scenario, branch: branch.name, variant: null, processes: 1 };
    const { verdict } = await runBranch(scenario, branch, server);
    found.push({ verdict, inserts: generateScenarioYaml(base, script).includes('INSERT') });
  }
  expect(found).toEqual([
    { verdict: 'as-expected', inserts: true },
    { verdict: 'as-expected', inserts: false },
  ]);
});

test.each([
  ['an unknown process', withCode.replace('{ api: { code: I', '{ app: { code: I'), 'unknown-name'],
  ['invalid code', withCode.replace('INSERT INTO t VALUES (:n)', 'commit offset'), 'wrong-code'],
  ['a challenge', `${withCode}challenge: { goal: g, solution: { code: { api: respond } } }`, 'wrong-challenge'],
])('a branch cannot override code with %s', (_, text, code) => {
  expect(loadScenario(text)).toMatchObject({ diagnostics: [{ code }] });
});

const withKafka = `id: kafka
databases: { shop: { schema: CREATE TABLE seen (who text) } }
topics:
  orders: { partitions: 1, config: { retention.ms: 3600000, segment.ms: 60000 }, records: [{ value: { event_id: e1 } }] }
groups:
  shared: { topic: orders, reset: earliest, committed: { 0: 1 } }
  own: { topic: orders, reset: earliest }
processes:
  mailer: { program: handler, database: shop, group: shared, code: INSERT INTO seen VALUES ('mailer') }
steps: [{ advance: 2h }, { run: { until: idle } }]
branches:
  kept:
    topics: { orders: { config: { retention.ms: 604800000 } } }
    processes: { mailer: { group: own } }
    end: { tables: { shop.seen: [[mailer]] }, log: { orders: { 0: [e1] } } }
  same-group:
    topics: { orders: { config: { retention.ms: 604800000 } } }
    end: { tables: { shop.seen: [] }, log: { orders: { 0: [e1] } } }
  expired:
    processes: { mailer: { group: own } }
    end: { tables: { shop.seen: [] }, log: { orders: { 0: [] } } }
`;

test("a topic's settings and a group apply only to the branch that overrides them, also in a generated scenario", async () => {
  const scenario = loadValidScenario(withKafka);
  const script = { id: 'copy', title: scenario.title, teaches: null, steps: [], without: {}, end: {} };
  const found = [];
  for (const branch of scenario.branches) {
    const base = { source: withKafka, scenario, branch: branch.name, variant: null, processes: 1 };
    const { topics, processes } = loadValidScenario(generateScenarioYaml(base, script));
    const { verdict } = await runBranch(scenario, branch, server);
    found.push([verdict, topics[0]?.config, processes[0]?.consumer?.group]);
  }
  expect(found).toEqual([
    ['as-expected', { 'retention.ms': 604800000, 'segment.ms': 60000 }, 'own'],
    ['as-expected', { 'retention.ms': 604800000, 'segment.ms': 60000 }, 'shared'],
    ['as-expected', { 'retention.ms': 3600000, 'segment.ms': 60000 }, 'own'],
  ]);
});

test.each([
  ['unknown-name', 'topics: { ordres: { config: { retention.ms: 1 } } }'],
  ['unknown-name', 'processes: { mailer: { group: onw } }'],
  ['conflicting-settings', 'topics: { orders: { config: { min.insync.replicas: 2 } } }'],
  ['unknown-key', 'topics: { orders: { partitions: 2, config: {} } }'],
])('a branch gets %s for %s', (code, override) => {
  const loaded = loadScenario(`${withKafka}  wrong: { ${override} }\n`);
  expect(loaded.kind === 'diagnostics' && loaded.diagnostics.map((diagnostic) => diagnostic.code)).toEqual([code]);
});

test("a branch's topic setting that cannot take effect gets a warning", () => {
  const compacted = withKafka
    .replace(', segment.ms: 60000', '')
    .replace('{ retention.ms: 604800000 }', '{ cleanup.policy: compact }');
  const notCompacted = withKafka.replace('{ retention.ms: 604800000 }', '{ delete.retention.ms: 1000 }');
  const warnings = (text: string) => {
    const loaded = loadScenario(text);
    return (
      loaded.kind === 'scenario' &&
      loaded.warnings.map(({ code, span }) => `${code} ${text.slice(span.start, span.end)}`)
    );
  };
  expect([warnings(compacted), warnings(notCompacted)]).toEqual([
    ['never-compacted compact'],
    ['no-effect delete.retention.ms'],
  ]);
});
