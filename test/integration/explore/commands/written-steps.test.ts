import { expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { consumer, exploreJson, exploreText, idempotentInsert } from '../../../support/explore-file.ts';

const correct = `${idempotentInsert}\ncommit offset`;
const deletion = '[{ delete-records: { topic: triggers, partition: 0, before: 1 } }, { run: starter }]';
const swallowsOneCode = `${correct}\non error 40001\n  commit offset`;
const rareError = '[{ run: starter, fault: { sql: { error: "40001" } } }]';
const shutdown = '[{ run: { process: starter, until: { line: 1 } } }, { restart: starter }, { run: starter }]';
const autoCommit = consumer(idempotentInsert, { settings: '{ enable.auto.commit: true }', steps: shutdown });
const rare = consumer(swallowsOneCode, { steps: rareError });
const declared = `${rare}end: { violates: [once-per-fact] }`;

const cases: [name: string, source: string, flags: string[], exitCode: number, excuse: string | null][] = [
  ['an error that the search does not inject', rare, [], 1, null],
  ['the same, with its kind chosen', rare, ['--faults', 'error'], 1, null],
  ['the same, as declared', declared, [], 1, null],
  ['--faults none', rare, ['--faults', 'none'], 0, 'excluded-fault'],
  ['another kind of fault', rare, ['--faults', 'crash-after'], 0, 'excluded-fault'],
  ['--max-faults 0', rare, ['--max-faults', '0'], 0, 'excluded-fault'],
  ['a limit on crashes only', rare, ['--crashes', '0'], 1, null],
  ['a restart, which is a shutdown', autoCommit, ['--faults', 'crash-after'], 0, 'excluded-fault'],
];

test.each(cases)('the written steps violate an invariant: %s', async (_, source, flags, exitCode, excuse) => {
  const { code, writtenSteps, counterexample } = await exploreJson(source, ...flags);
  expect({ code, writtenSteps, violated: counterexample?.violated }).toEqual({
    code: exitCode,
    writtenSteps: {
      violations: [{ invariant: 'once-per-fact', isDeclared: source === declared, excuse }],
      failsOtherwise: false,
    },
    violated: excuse ? undefined : ['once-per-fact'],
  });
});

test('the written steps are the counterexample', async () => {
  expect(await exploreText(rare)).toMatchSnapshot();
});

test('a declared violation is no pass either', async () => {
  expect((await exploreText(declared)).split('\n\n')[0]).toMatchSnapshot();
});

test('the library never says that such an invariant held', async () => {
  const unavoidable = consumer(correct, { steps: deletion }).replace('invariants: [', 'invariants: [no-lost-event, ');
  const results = [];
  for (const yaml of [rare, declared, unavoidable])
    results.push((await exploreScenario({ yaml }, { quick: true })).verdict);
  results.push((await exploreScenario({ yaml: rare }, { faults: [], quick: true })).verdict);
  expect(results).toEqual(['violated', 'violated', 'violated', 'held']);
});

test('an unmet expectation is named, and every ignored step is listed', async () => {
  const steps = `[{ crash: starter }, { restart: starter }, { freeze: starter }, { thaw: starter }, { run: starter },
    { kill-session: starter }, { broker: down }, { broker: up }, { check: { tables: { flows.workflows: [] } } }, { say: Bye. }]`;
  const source = consumer(correct, { steps });
  const { code, skippedSteps } = await exploreJson(source, '--faults', 'none');
  expect([code, skippedSteps]).toEqual([
    0,
    [
      'crash starter',
      'restart starter',
      'freeze starter',
      'thaw starter',
      'kill-session starter',
      'broker down',
      'broker up',
      'check',
    ],
  ]);
  expect(await exploreText(source, '--faults', 'none')).toMatchSnapshot();
});
