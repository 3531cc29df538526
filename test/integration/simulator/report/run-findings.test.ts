import { afterAll, expect, test } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { runFindings } from '../../../../src/simulator/stored/problems/run-findings.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { loadValidScenario, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

async function textsOf(text: string, variant?: string, lang: 'en' | 'ru' = 'en'): Promise<string[]> {
  server.setLimits({ rowsPerAnswer: 3 });
  const runs = await runAllBranches(loadValidScenario(text), server, { variant });
  return runFindings(runs, wordings[lang], limits.report).map((finding) => finding.text);
}

test("an unexpected invariant violation reports the step's line and all evidence", async () => {
  const world = smallWorld(
    '  - publisher: {produce: e1}\n  - run: p\n  - publisher: {produce: e2}\n  - run: p',
    'invariants: [marker-with-row]',
  );
  expect(await textsOf(world, 'no-inbox')).toEqual([
    'line 14: marker-with-row: violated, not expected. e1 has a row in history.history_events but is not marked as processed. (step 2) e2 has a row in history.history_events but is not marked as processed. (step 4)',
  ]);
  expect(await textsOf(world, 'no-inbox', 'ru')).toEqual([
    'строка 14: marker-with-row: нарушен, этого не ожидалось. У e1 есть строка в history.history_events, а отметки об обработке нет. (шаг 2) У e2 есть строка в history.history_events, а отметки об обработке нет. (шаг 4)',
  ]);
});

test('an expected violation that did not occur, and an invariant that was not exercised', async () => {
  const world = smallWorld(
    '  - publisher: {produce: e1}\n  - run: p',
    'invariants: [marker-with-row, key-order, {name: own, sql: SELECT 1 WHERE false, message: never}]\nend: {violates: [marker-with-row]}',
  );
  expect(await textsOf(world)).toEqual([
    'marker-with-row: expected a violation, found none',
    'key-order: not exercised. No two events with the same key reached the same destination.',
    'line 12: violates: expected marker-with-row, found -',
  ]);
});

test('expectations, faults that never fired, steps that were not taken', async () => {
  const steps = [
    '  - publisher: {produce: e1}',
    '  - run: p',
    '    expect: {outcome: unknown}',
    '    fault: {rollback: lost-reply}',
    '  - crash: p',
    '  - run: p',
  ];
  expect(await textsOf(smallWorld(steps.join('\n'), 'end: {tables: {history.inbox: [[e1], [e2]]}}'))).toEqual([
    'line 16: the fault lost-reply of step 2 never triggered: no rollback number 1 was sent',
    'line 15: outcome: expected unknown, found applied',
    'line 18: step 4 was skipped',
    'line 11: history.inbox (- expected, + found):\n  ["e1"]\n- ["e2"]',
  ]);
});

test('each finding names its branch if there are several', async () => {
  const world = smallWorld('  - publisher: {produce: e1}', 'invariants: [marker-with-row]');
  const branches = [
    'branches:',
    '  right:',
    '    steps: [{run: p}]',
    '  wrong:',
    '    steps: [{run: p, expect: {outcome: unknown}}]',
  ];
  expect(await textsOf(`${world}\n${branches.join('\n')}`)).toEqual([
    'branch wrong: line 18: outcome: expected unknown, found applied',
  ]);
});

test('a stopped run is reported as stopped, without the invariants that it did not check', async () => {
  const world = smallWorld('  - A: SELECT * FROM generate_series(1, 4)', 'invariants: [drained]').replace(
    'processes:',
    'actors: {A: {database: history}}\nprocesses:',
  );
  expect(await textsOf(world)).toEqual([
    'line 14: step 1 was stopped: a statement returned more than 3 rows (--max-rows raises the limit)',
  ]);
});

test('escapes control characters, and keeps the line breaks of a diff', async () => {
  const world = smallWorld(
    '  - A: SELECT 1 AS a\n    expect: {rows: [[1], [2]]}',
    String.raw`actors: {A: {database: history}}
invariants: [{name: own, sql: SELECT 1 AS a, message: "turned \u202e round"}]`,
  );
  expect(await textsOf(world)).toEqual([
    String.raw`own: violated, not expected. turned \u{202e} round (a=1)`,
    'line 15: rows (- expected, + found):\n  ["1"]\n- ["2"]',
  ]);
});
