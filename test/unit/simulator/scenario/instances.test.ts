import { expect, test } from 'vitest';
import { applyPartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { complete } from '../../../../src/explain/completion/complete.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { diagnosticSentence } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { generateScenarioYaml } from '../../../../src/simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import type { ProcessSpec } from '../../../../src/simulator/scenario/setup.ts';
import { root } from '../../../support/pages.ts';
import { loadValidScenario } from '../../../support/play.ts';

const source = `id: instances
databases: {db: {schema: history}}
processes:
  w: {program: poller, instances: 2, database: db, code: SELECT 1}
steps: [run: w-1, run: w-2]
branches:
  all: {processes: {w: {code: SELECT 2}}}
  mixed: {processes: {w-2: {code: SELECT 3}, w: {code: SELECT 2}}}
`;
const listCode = (processes: readonly ProcessSpec[] = []) =>
  processes.map(({ name, programOptions }) => `${name} ${programOptions.code?.split('\n')[0]}`).join(', ');

test('a branch replaces the code of all instances, or of one', () => {
  const scenario = loadValidScenario(source);
  expect([scenario, ...scenario.branches].map(({ processes }) => listCode(processes))).toEqual([
    'w-1 SELECT 1, w-2 SELECT 1',
    'w-1 SELECT 2, w-2 SELECT 2',
    'w-1 SELECT 2, w-2 SELECT 3',
  ]);
});

test.each([
  ['run: w-1', 'run: w'],
  ['run: w-1', 'crash: w'],
  ['instances: 2', 'instances: 1'],
  ['instances: 2', 'instances: 17'],
  ['database: db', 'database: bd'],
  ['steps:', 'actors: {w: {}}\nsteps:'],
  ['steps:', 'actors: {w-2: {}}\nsteps:'],
  ['steps:', '  w-2: {program: poller, database: db, code: SELECT 1}\nsteps:'],
])('replacing %j with %j is an error', (from, to) => {
  const loaded = loadScenario(source.replace(from, to));
  const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
  expect(
    diagnostics.flatMap((diagnostic) => [diagnosticSentence(diagnostic, 'en'), diagnosticSentence(diagnostic, 'ru')]),
  ).toMatchSnapshot();
});

test.each([
  ['all', 2, [], 'w-1 SELECT 2, w-2 SELECT 2', 1],
  ['all', 3, [], 'w-1 SELECT 2, w-2 SELECT 2, w-3 SELECT 2', 1],
  ['all', 3, ['w-2'], 'w-1 SELECT 2, w-3 SELECT 2', 2],
  ['mixed', 2, [], 'w-1 SELECT 2, w-2 SELECT 3, w-3 SELECT 2, w-4 SELECT 3', 4],
])('branch %s is generated for %i processes without %j', (branch, processes, omitted, code, entryCount) => {
  const text = generateScenarioYaml(
    { source, scenario: loadValidScenario(source), branch, variant: null, processes },
    { id: 'a', title: { en: 'a', ru: 'a' }, teaches: null, steps: [], without: { processes: omitted }, end: {} },
  );
  expect([listCode(loadValidScenario(text).processes), text.match(/code:/g)?.length]).toEqual([code, entryCount]);
});

test('the only instance of a process can be named without its number', () => {
  const linkSteps = (name: string) =>
    loadValidScenario(`id: single
databases: {db: {schema: history}}
topics: {t: {partitions: 1}}
groups: {g: {topic: t, reset: earliest}}
processes:
  w: {program: handler, instances: 1, database: db, group: g, subscribe: true, code: commit offset}
actors: {A: {database: db}}
steps:
${['run', 'freeze', 'thaw', 'kill-session', 'crash', 'restart'].map((word) => `  - ${word}: ${name}`).join('\n')}
  - rebalance: {group: g, without: [${name}]}
  - ${name}: {seek: {partition: 0, offset: 0}}
  - {A: SELECT 1, expect: {blocked: ${name}, resumed: [${name}]}}
  - check: {assignment: {g: {${name}: [0]}}, paused: {${name}: []}}
`).branches[0]?.steps;
  expect(linkSteps('w')).toEqual(linkSteps('w-1'));
});

test('a student edits one program for all instances', () => {
  const file = readScenario(`${root}/scenarios/challenges/move-the-commit.yaml`);
  const text = file.text.replace('program: handler', '$&\n    instances: 2').replaceAll('run: billing', '$&-2');
  const { scenario } = applyPartTexts(loadFile({ ...file, text }, 'en'), { 'code:billing': 'commit offset' });
  expect(scenario.challenge?.parts.map(({ id }) => id)).toEqual(['schema:billing', 'code:billing']);
  expect(listCode(scenario.processes)).toBe('billing-1 commit offset, billing-2 commit offset');
});

test.each([
  'processes:\n  a: &a\n    instances: 2\n  b:\n    <<: [*a]',
  'processes: {a: &a {instances: 2}, b: *a}',
  'processes: {a: &a {instances: &n 2, <<: *a}, b: {instances: *n}}',
])('completion suggests the instances of %j', async (setup) => {
  const text = `${setup}\nsteps:\n  - crash: `;
  const { suggestions } = await complete({ text, offset: text.length }, { lang: 'en' });
  expect(suggestions.map(({ label }) => label)).toEqual(['a-1', 'a-2', 'b-1', 'b-2']);
});
