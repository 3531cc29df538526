import { afterAll, expect, test } from 'vitest';
import { runBranch } from '../../../src/simulator/engine/run.js';
import { generateScenarioYaml } from '../../../src/simulator/scenario/generate/scenario-yaml.js';
import { loadScenario } from '../../../src/simulator/scenario/load.js';
import { loadValidScenario } from '../../support/play.js';
import { openServer } from '../../support/server.js';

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
    expect((await runBranch(scenario, branch, server)).verdict, String(branch.name)).toBe('as-announced');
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
