import { describe, expect, test } from 'vitest';
import { generateScenarioYaml } from '../../../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { bundledIds, bundledScenario, bundledText } from '../../../support/bundled.ts';

/** The setup of a bundled scenario without its steps, written out and loaded again. */
function free(id: string, branch: string | null, processes: number) {
  const source = bundledText(id);
  const scenario = bundledScenario(id);
  const world = { source, scenario, branch, variant: null, processes };
  const story = { id, title: scenario.title, teaches: scenario.teaches, steps: [], without: {}, end: {} };
  const text = generateScenarioYaml(world, story);
  const loaded = loadScenario(text);
  return { scenario, text, loaded };
}

describe('a generated scenario keeps the setup of its source', () => {
  const branches = bundledIds().flatMap((id) => {
    return bundledScenario(id).branches.map(({ name }) => [id, name] as const);
  });

  test.each(branches)('%s, branch %s', (id, branch) => {
    const { scenario, loaded } = free(id, branch, 2);
    if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
    const world = ({ databases, topics, events }: typeof scenario) => ({
      databases: databases.map(({ name, schema }) => [name, schema.kind === 'custom' ? schema.sql : schema]),
      topics,
      events,
    });
    const databases = scenario.branches.find(({ name }) => name === branch)?.databases ?? scenario.databases;
    expect(world(loaded.scenario)).toEqual(world({ ...scenario, databases }));
    expect(loaded.scenario.processes.map(({ name }) => name)).toEqual(
      expect.arrayContaining(scenario.processes.map(({ name }) => name)),
    );
  });
});

test('migrations are saved as a block, each under its file name', () => {
  const source = 'id: own\ndatabases: { app: { schema: [a.sql, b.sql] } }\nsteps: [advance: 1s]';
  const loaded = loadScenario(source, (name) => ({
    text: name === 'a.sql' ? 'CREATE TABLE a () -- first' : 'CREATE TABLE b ();',
  }));
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  const { scenario } = loaded;
  const script = { id: 'own', title: scenario.title, teaches: null, steps: [], without: {}, end: {} };
  expect(generateScenarioYaml({ source, scenario, branch: null, variant: null, processes: 1 }, script)).toContain(`
    schema: |
      -- a.sql
      CREATE TABLE a (); -- first
      COMMIT;

      -- b.sql
      CREATE TABLE b ();
      COMMIT;
`);
});
