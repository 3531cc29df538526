import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { generateScenarioYaml } from '../../../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { cli, inFolder } from '../../../support/cli.ts';

const common = `databases: {shop: {schema: ./db}}
topics: {orders: {partitions: 1}, retry: {partitions: 1}}
events: {e1: {topic: orders, value: {event_id: e1}}}
actors: {C: {database: shop}, idle: {database: shop}}
define:
  save: WITH c AS (INSERT INTO cache VALUES (1, 2, 'x')) INSERT INTO items VALUES (1, 2, 'y')
invariants:
  - copy-matches-source: {copy: shop.cache, source: shop.items, key: id}
`;

function inProject(shared: string, use: (cwd: string) => Promise<void>) {
  const files = {
    '.git/HEAD': '',
    'shared/common.yaml': shared,
    'shared/db/1.sql': 'CREATE TABLE items (id int, n int, title text); CREATE TABLE cache (id int, n int, titel text)',
    'shared/other.sql': 'SELECT 1',
    'a.yaml': 'id: a\ninclude: shared/common.yaml\ntopics: {orders: {partitions: 3}}\nsteps: [C: {do: save}]',
    'more/b.yaml': 'id: b\ninclude: ../shared/common.yaml\nsteps: [C: {do: save}]',
  };
  return inFolder((cwd) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
    }
    return use(cwd);
  });
}

const load = (cwd: string) => loadFile(readScenario(join(cwd, 'a.yaml')), 'en');

test('an included setup runs without warnings, and the verdict names the columns of the copy', () =>
  inProject(common, async (cwd) => {
    const { code, out, err } = await cli(['run', 'more/b.yaml'], { cwd });
    expect([code, err]).toEqual([0, '']);
    expect(out).toMatch(/compared: id, n\.\n +Skipped, because the source lacks them: titel\./);
  }));

test('local entries override included ones, and a generated scenario is self-contained', () =>
  inProject(common, async (cwd) => {
    const { scenario, file } = load(cwd);
    const base = { source: file.text, scenario, branch: null, variant: null, processes: 1 };
    const script = { id: 'saved', title: scenario.title, teaches: null, steps: [], without: {}, end: {} };
    // Leaving out an entry once must not change the loaded scenario.
    generateScenarioYaml(base, { ...script, without: { actors: ['idle'] } });
    expect(loadScenario(generateScenarioYaml(base, script))).toMatchObject({
      scenario: {
        actors: scenario.actors,
        topics: [
          { name: 'retry', partitions: 1 },
          { name: 'orders', partitions: 3 },
        ],
      },
    });
  }));

test('two included files cannot define the same entry', () => {
  const text = 'topics: {orders: {partitions: 1}}\ninvariants: [drained]';
  expect(loadScenario('id: a\ninclude: [x.yaml, y.yaml]', () => ({ text }))).toMatchObject({
    diagnostics: [{ code: 'duplicate-name', args: { name: 'orders' }, included: { file: 'y.yaml' } }],
  });
});

test.each([
  [6, common.replace('INTO items', 'INTO itemz')],
  [9, `${common}  - {name: mine, sql: SELECT * FROM itemz, message: wrong}`],
])('an SQL error in line %i of an included file has one annotation there', (line, shared) =>
  inProject(shared, async (cwd) => {
    const { out } = await cli(['test', '.', '--no-snapshots', '--reporter', 'github'], { cwd });
    expect(out.match(/^::error [^%]*%2C b|^::error/gm)).toEqual([
      `::error file=shared/common.yaml,line=${line},title=a%2C b`,
    ]);
    expect((await cli(['run', 'more/b.yaml'], { cwd })).err).toContain(`shared/common.yaml:${line}: `);
  }),
);

test('a symlink cycle adds no migrations', { tags: 'posix' }, () =>
  inProject(common, async (cwd) => {
    const { databases } = load(cwd).scenario;
    symlinkSync('.', join(cwd, 'shared/db/again'));
    symlinkSync('..', join(cwd, 'shared/db/up'));
    expect(load(cwd).scenario.databases).toEqual(databases);
  }),
);

test.each([
  ['ALTER TABLE outbox ADD PRIMARY KEY (sku)', true],
  ['CREATE TABLE other (aggregate_id text)', true],
  ['ALTER TABLE outbox RENAME sku TO aggregate_id', false],
])('an outbox is keyless after %s: %s', (sql, warns) => {
  const loaded = loadScenario(`id: a
databases: {shop: {schema: "CREATE TABLE outbox (sku text); ${sql}"}}
topics: {orders: {partitions: 1}}
processes: {relay: {program: relay, database: shop, topic: orders}}
invariants: [drained]
steps: [run: relay]`);
  expect(loaded).toMatchObject({ warnings: warns ? [{ code: 'keyless-outbox' }] : [] });
});
