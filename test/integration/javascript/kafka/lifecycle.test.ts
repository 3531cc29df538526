import { expect, test } from 'vitest';
import { type Handler, runScenario } from '../../../../src/index.ts';
import { batch, consumer } from './services.ts';

const process = '{ program: handler, database: shop, group: billing, subscribe: true }';

/** The old instance has charged for the first record, and has not committed its offset. */
function deploy(step: string): string {
  const setup = batch.slice(0, batch.indexOf('processes:'));
  return `${setup}processes: { old: ${process}, new: ${process} }
invariants: [drained]
steps:
  - start: old
  - { run: old, until: commit-offset }
  - ${step}: old
  - start: new
  - run: { until: idle }
`;
}

async function summarize(step: string, options: Parameters<typeof runScenario>[1]) {
  const { trace } = await runScenario({ yaml: deploy(step) }, options);
  const countStatements = (actor: string) =>
    trace.steps
      .flatMap(({ operations }) => operations)
      .filter((operation) => operation.actor === actor && operation.name === 'sql').length;
  return {
    statements: { old: countStatements('old'), new: countStatements('new') },
    committedBeforeDrain: trace.steps.slice(0, 5).flatMap(({ changes }) => changes.offsets.map(({ to }) => to)),
    problems: trace.problems,
  };
}

const slowHandler: Handler =
  ({ pool }) =>
  async (record) => {
    await pool.query('SELECT 1');
    await record.commitOffset();
    await new Promise((resolve) => setTimeout(resolve, 1000));
    await pool.query('SELECT 2');
  };

test.each([
  ['stop', { old: 4, new: 0 }],
  ['crash', { old: 1, new: 4 }],
])('a function in a rolling deploy with %s', async (step, statements) => {
  expect(await summarize(step, { programs: { old: slowHandler, new: slowHandler } })).toEqual({
    statements,
    committedBeforeDrain: [1, 2],
    problems: [],
  });
});

test.each([
  ['stop', 'yes', { old: 2, new: 0 }],
  ['stop', '', { old: 2, new: 2 }],
  ['crash', 'yes', { old: 2, new: 2 }],
])('an entry in a rolling deploy with %s; SIGTERM listener: %s', async (step, hasListener, statements) => {
  const { billing: entry = '' } = consumer({ STOPS_GRACEFULLY: hasListener });
  expect(await summarize(step, { entries: { old: entry, new: entry } })).toEqual({
    statements,
    committedBeforeDrain: [2],
    problems: [],
  });
});

test.each([
  ['a lone entry', '', []],
  ['a member', ', subscribe: true', []],
  ['a restarted member', ', subscribe: true', ['start: old', 'crash: old', 'restart: old']],
])('the first run of %s gets a record', async (_, setting, earlierSteps) => {
  const steps = [...earlierSteps, '{ run: old, until: sql }'].map((step) => `  - ${step}\n`).join('');
  const yaml = `${batch.slice(0, batch.indexOf('processes:'))}processes:
  old: { program: handler, database: shop, group: billing${setting} }
steps:
${steps}`;
  const { billing: entry = '' } = consumer();
  const { trace } = await runScenario({ yaml }, { entries: { old: entry } });
  expect(trace.steps.at(-1)?.operations.map(({ name }) => name)).toEqual(['fetch']);
});
