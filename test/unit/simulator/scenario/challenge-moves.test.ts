import { expect, test } from 'vitest';
import { listDiagnostics } from './diagnose.ts';

const story = (step: number) => `id: s
databases: { shop: { schema: "CREATE TABLE t (id int)" } }
processes: { worker: { program: poller, database: shop, code: "INSERT INTO t VALUES (1)" } }
invariants: [{ once-per-fact: { table: shop.t, fact: id } }]
steps: [{ run: { until: idle } }, { advance: 1s }, { stop: worker }]
challenge:
  goal: Insert twice.
  break: once-per-fact
  solution: { moves: [{ step: ${step}, operation: sql, fault: crash-after }] }`;

test.each([1, 2, 3])('a move in step %i is told which steps take a fault', (step) => {
  expect([...listDiagnostics(story(step)), ...listDiagnostics(story(step), 'ru')]).toEqual([
    `9 wrong-challenge: step ${step} takes no fault in a challenge; only a "run" step that names a process does`,
    `9 wrong-challenge: в шаг ${step} в задаче нельзя внести сбой; подходит только шаг "run" с именем процесса`,
  ]);
});

test('a move after the last step is told that there is no such step', () => {
  expect(listDiagnostics(story(4))).toEqual(['9 wrong-challenge: the challenge has no step 4']);
});
