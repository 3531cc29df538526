import { expect, test } from 'vitest';
import { isTableRead, summarizeStatements } from '../../../../src/verify/baseline/statement-summary.ts';
import { Journal } from '../../../../src/verify/harness/journal.ts';
import type { Checkpoint } from '../../../../src/verify/model/checkpoint.ts';
import type { Clock } from '../../../../src/verify/model/clock.ts';

const update = { kind: 'commit', writes: [{ table: 'tasks', kind: 'update' }] } as const;

/** Returns a run with one input, in which each statement is committed on its own. */
function runOf(...texts: string[]) {
  const journal = new Journal({ now: () => 0 } as Clock);
  for (const text of texts) {
    const [verb = ''] = text.split(' ');
    journal.recordExecution({ text, verb, kind: 'write', parameters: [] } as never, {});
    journal.recordSideEffect(update);
  }
  const checkpoint = { ...journal.drainStatements(), sideEffects: journal.drainSideEffects() };
  return { checkpoints: [{ statements: [] }, checkpoint] as unknown as Checkpoint[], polled: [] };
}

test('a statement keeps only the literals that all its executions share', () => {
  const set = (id: number, owner: string) => `UPDATE tasks SET status = 'done', owner = '${owner}' WHERE id = ${id}`;
  const statements = summarizeStatements([runOf(set(1, 'a'), set(2, 'a')), runOf(set(1, 'b'))]);
  expect(statements.map(({ text }) => text)).toEqual(["UPDATE tasks SET status = 'done', owner = ? WHERE id = ?"]);
});

test('statements that write the same table belong to their own commits', () => {
  const statements = summarizeStatements([runOf('UPDATE tasks SET a = $1', 'UPDATE tasks SET b = $1')]);
  expect(statements.map(({ commits }) => commits)).toEqual(
    [1, 2].map((occurrence) => [{ input: 0, change: update, occurrence }]),
  );
});

const inserts = runOf('INSERT INTO outbox SELECT id FROM orders');

test.each([
  ['only gets inserts is not read', inserts, false],
  ['is polled is read', { ...inserts, polled: ['outbox'] }, true],
  ['returns its deleted rows is read', runOf('DELETE FROM outbox RETURNING *'), true],
])('a table that %s', (_, run, isRead) => {
  expect(isTableRead('outbox', run)).toBe(isRead);
});
