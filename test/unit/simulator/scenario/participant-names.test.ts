import { expect, test } from 'vitest';
import { ACTOR_STEPS, RESERVED_WORDS } from '../../../../src/common/model/names.ts';
import { step } from '../../../../src/simulator/scenario/grammar/step.ts';
import { loadValidScenario } from '../../../support/play.ts';

/** Never add to this list: every other name is valid in some release. */
const alwaysReserved = `run crash restart freeze thaw kill-session recreate-slot advance replay rebalance add-partitions
  delete-records broker check say as params each fault first-partition expect concludes writes reads label ask`.split(
  /\s+/,
);
const keywords = [...Object.keys(step.schema.properties as object), ...ACTOR_STEPS];
const setup = 'id: names\ndatabases: {db: {schema: history}}\ntopics: {t: {partitions: 1}}\n';

function listSteps(text: string): string[] {
  const steps = loadValidScenario(setup + text).branches.flatMap((branch) => branch.steps);
  return steps.map((linked) =>
    ['actor' in linked && linked.actor, linked.action, 'unless' in linked && linked.unless].filter(Boolean).join(' '),
  );
}

test('no new name is reserved', () => {
  expect(new Set(RESERVED_WORDS)).toEqual(new Set(alwaysReserved));
});

test.each(keywords.filter((word) => !alwaysReserved.includes(word)))('a participant can be named %s', (name) => {
  expect([
    ...listSteps(`actors: {${name}: {database: db}}\nsteps: [{${name}: COMMIT, say: done}]`),
    ...listSteps(`steps: [{${name}: {produce: {topic: t, value: v}}}]`),
    ...listSteps(`processes: {${name}: {program: poller, database: db, code: SELECT 1}}\nsteps: [run: ${name}]`),
  ]).toEqual([`${name} sql`, `${name} produce`, `${name} run`]);
});

test('unless is an actor and a modifier in one scenario', () => {
  const steps = listSteps(`actors: {unless: {database: db}, A: {database: db}}
define:
  read: SELECT 1
  both: [{unless: SELECT 2}, {unless: found, A: SELECT 3}]
steps:
  - {A: SELECT 1, as: found}
  - unless: {do: read}
  - {unless: found, A: {do: read}}
  - do: both
`);
  expect(steps).toEqual(['A sql', 'unless sql', 'A sql found', 'unless sql', 'A sql found']);
});
