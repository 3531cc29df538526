import { afterAll, describe, expect, it } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { type GradeOptions, gradeLesson } from '../../../../src/course/check/grade.ts';
import { toLessonResult } from '../../../../src/course/report/grade/lesson-result.ts';
import { createFault } from '../../../../src/explore/free-run/move.ts';
import { gradedLessons, testCases } from '../../../../src/simulator/catalog/check-lessons.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { bundledScenarios, courseIds } from '../../../support/bundled.ts';
import { type FakeHandler, fakeProgram } from '../../../support/fake-program.ts';
import { correct, wrong } from '../../../support/graded-handlers.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const lessonOf = (id: string) =>
  assertDefined(
    bundledScenarios().find((lesson) => lesson.id === id),
    id,
  );
const grade = (handler: FakeHandler, id: string, options?: GradeOptions) =>
  gradeLesson(lessonOf(id), fakeProgram(handler), server, options);

it('grades every lesson whose only program is history', () => {
  const programsOf = (id: string) => [...new Set(lessonOf(id).processes.map(({ program }) => program))].join();
  expect(gradedLessons.toSorted()).toEqual(
    courseIds()
      .filter((id) => programsOf(id) === 'history')
      .sort(),
  );
});

it.each([
  ['inbox', 'crash-before-first-commit', 2],
  ['oneStatement', 'commit-lost-in-network', 2],
  ['oneStatement', 'concurrent-duplicate', 6],
  ['catchesConflict', 'select-then-insert-race', 1],
  ['selectsAndCatches', 'select-then-insert-race', 1],
  ['commitsDuplicate', 'duplicate-900', 2],
  ['upserts', 'duplicate-900', 2],
  ['retries', 'commit-lost-in-network', 1],
  ['readsAfterwards', 'commit-lost-in-network', 1],
  ['readsFirst', 'commit-never-arrived', 1],
  ['checksTablesAtStart', 'storage-unavailable', 5],
  ['closesOnError', 'storage-unavailable', 5],
  ['rollsBackAfterReconnect', 'storage-unavailable', 5],
  ['rollsBackAfterAnswer', 'crash-before-offset-commit', 1],
] as const)('%s passes %s', async (handler, lesson, schedules) => {
  expect(await grade(correct[handler], lesson)).toEqual({ failure: null, bugs: [], schedules });
});

it.each([
  ['answersFromSnapshot', 'concurrent-duplicate', ['applied-for-duplicate']],
  ['doesNothing', 'duplicate-900', ['nothing-stored']],
  ['alwaysUnknown', 'select-then-insert-race', ['never-stored']],
  ['autocommits', 'split-transaction-bug', ['two-transactions']],
  ['splitsAndCatchesConflict', 'duplicate-900', ['two-transactions']],
  ['selects', 'select-then-insert-race', ['select-then-insert']],
  ['offsetKey', 'duplicate-900', ['offset-as-key']],
  ['ticketKey', 'two-events-901', ['ticket-as-key']],
  ['swallows', 'storage-unavailable', ['swallowed-error']],
  ['trustsOneStatement', 'commit-never-arrived', ['swallowed-error']],
  ['needsRow', 'duplicate-900', ['no-rows-is-error']],
  ['failsOnConflict', 'duplicate-900', ['duplicate-is-error']],
  ['ignoresLostCommit', 'commit-never-arrived', ['applied-after-failed-commit']],
  ['ignoresRefusedCommit', 'storage-unavailable', ['applied-after-failed-commit']],
  ['noInbox', 'duplicate-900', ['no-inbox']],
  ['neverApplied', 'duplicate-900', ['wrong-answer']],
  ['doubtsCommit', 'duplicate-900', ['wrong-answer']],
  ['appliesConflict', 'duplicate-900', ['applied-for-duplicate']],
  ['appliesFoundMarker', 'duplicate-900', ['applied-for-duplicate']],
  ['cachesBeforeCommit', 'duplicate-900', ['memory-decides']],
  ['swapsStatuses', 'duplicate-900', ['wrong-values']],
  ['hidesCommitError', 'commit-never-arrived', ['applied-after-failed-commit']],
  ['overwrites', 'duplicate-900', ['overwrites-duplicate']],
  ['appliesUpsert', 'duplicate-900', ['applied-for-duplicate']],
  ['savesThroughPool', 'duplicate-900', ['other-connection']],
  ['beginsOnPool', 'split-transaction-bug', ['other-connection']],
  ['commitsAfterSavepoint', 'storage-unavailable', ['commit-after-error']],
  ['keepsLatestRow', 'two-events-901', ['deletes-row']],
  ['answersFirst', 'two-events-901', ['answer-before-commit']],
  ['noRollback', 'duplicate-900', ['transaction-left-open']],
  ['noRollback', 'crash-before-offset-commit', ['transaction-left-open']],
] as const)('%s fails %s', async (handler, lesson, expected) => {
  const { failure, bugs } = await grade(wrong[handler], lesson);
  expect([failure?.kind, bugs]).toEqual(['violation', expected]);
});

it.each([
  ['exitsOnError', 'commit-never-arrived', 'program', 'exits-on-error'],
  ['autocommits', 'two-events-901', undefined, 'two-transactions'],
  ['sendsAllThroughPool', 'storage-unavailable', undefined, 'stray-rollback'],
] as const)('identifies the bug of %s, which violates no invariant', async (handler, lesson, kind, mistake) => {
  const { failure, bugs } = await grade(wrong[handler], lesson);
  expect([failure?.kind, bugs]).toEqual([kind, [mistake]]);
});

describe('the test cases', () => {
  const testCaseOf = (id: string) => loadValidScenario(readScenario(id).text);
  const faultsOf = (operation: string) => [createFault('error', operation)];
  const tryOut = (handler: FakeHandler, id: string) =>
    gradeLesson(testCaseOf(id), fakeProgram(handler), server, { kind: 'test-case', faultsOf });

  it.each(testCases)('%s holds for the built-in variant and for a correct program', async (id) => {
    const verdicts = (await runAllBranches(testCaseOf(id), server)).map(({ verdict }) => verdict);
    expect([...new Set(verdicts)]).toEqual(['as-expected']);
    expect(await tryOut(correct.inbox, id)).toMatchObject({ failure: null, bugs: [] });
  });

  it.each([
    ['readsAfterwards', 'each-fault'],
    ['needsRollback', 'each-fault'],
    ['closesOnError', 'each-fault'],
    ['rejectsInvalid', 'invalid-records'],
    ['retries', 'retries-run-out'],
    ['retries', 'error-in-a-race'],
    ['oneStatement', 'again-without-restart'],
  ] as const)('%s passes %s', async (handler, id) => {
    expect(await tryOut(correct[handler], id)).toMatchObject({ failure: null, bugs: [] });
  });

  it.each([
    ['exitsAtBegin', 'each-fault', 'program', 'exits-on-error'],
    ['rejectsOnError', 'each-fault', 'violation', 'rejects-valid'],
    ['conflictIsDuplicate', 'each-fault', 'violation', 'swallowed-error'],
    ['lockTimeoutIsDuplicate', 'each-fault', 'violation', 'swallowed-error'],
    ['leaksOnDuplicate', 'long-run', 'violation', 'never-stored'],
    ['rejectsIfReadOnly', 'long-run', 'violation', 'rejects-valid'],
    ['retriesInAutocommit', 'each-fault', 'violation', 'two-transactions'],
    ['remembersMarkerInRetry', 'error-in-a-race', 'violation', 'applied-for-duplicate'],
    ['savesDuplicateToo', 'same-transition', 'violation', 'overwrites-duplicate'],
    ['retriesRunOut', 'retries-run-out', 'violation', 'swallowed-error'],
    ['highestOffset', 'again-without-restart', 'violation', 'memory-decides'],
    ['neverReconnects', 'again-without-restart', 'violation', 'no-reconnect'],
    ['anyConstraint', 'invalid-records', 'violation', 'any-constraint'],
    ['skipsUnreadable', 'invalid-records', 'violation', 'accepts-invalid'],
    ['defaultsStatus', 'invalid-records', 'violation', 'accepts-invalid'],
    ['exitsOnUnreadable', 'invalid-records', 'program', 'exits-on-invalid'],
    ['sameTransition', 'same-transition', 'violation', 'other-duplicate-test'],
    ['skipsOlder', 'same-transition', 'violation', 'other-duplicate-test'],
    ['dropsTimeZone', 'unusual-values', 'violation', 'wrong-values'],
    ['twelveHours', 'unusual-values', 'violation', 'wrong-values'],
    ['lowersId', 'unusual-values', 'violation', 'other-key'],
    ['concatenates', 'unusual-values', 'violation', 'never-stored'],
  ] as const)('%s fails %s', async (handler, id, kind, mistake) => {
    const { failure, bugs } = await tryOut(wrong[handler], id);
    expect([failure?.kind, bugs]).toEqual([kind, [mistake]]);
  });
});

it('shows the end of the log with a violation, and tabs as spaces', async () => {
  const graded = await grade(async (_, { log }) => {
    log.push('1', '2', '3', '4', '5', '\tmain.go:6');
    return 'applied';
  }, 'duplicate-900');
  const [finding] = toLessonResult({ name: '', file: '' }, graded, () => 'again', 'en').findings;
  expect(finding?.text.split('\n').slice(1, -1)).toEqual([
    'Last lines of output:',
    '  2',
    '  3',
    '  4',
    '  5',
    '      main.go:6',
  ]);
});

it('tries each given fault at each operation', async () => {
  const fault = { kind: 'lost-reply' } as const;
  const options = { everyFault: true, faultsOf: () => [fault] };
  expect(await grade(correct.inbox, 'duplicate-900', options)).toEqual({ failure: null, bugs: [], schedules: 13 });
  const { failure } = await grade(wrong.swallowsLostMarker, 'duplicate-900', options);
  expect(failure?.variation).toEqual({ branch: 0, addedFault: { step: 5, operation: 'begin', occurrence: 1, fault } });
});

it('reports where two runs diverged', async () => {
  let records = 0;
  const graded = await grade(
    (...args) => (records++ === 0 ? wrong.doesNothing() : correct.inbox(...args)),
    'duplicate-900',
  );
  const [finding] = toLessonResult({ name: '', file: '' }, graded, () => 'again', 'en').findings;
  expect(finding?.text.split('\n').slice(1)).toEqual([
    'A confirmation run had a different result. The runs diverged at step 5 (- first, + second):',
    '- applied',
    '+ BEGIN',
    '$ again',
  ]);
});
