import { expect } from 'vitest';
import type { Row, RowChange, SqlResult } from '../../src/common/model/sql.ts';
import {
  type Answer,
  type ResumedStatement,
  type Session,
  type SessionResult,
  UnsupportedError,
} from '../../src/servers/postgres/database.ts';

/** The reply to a statement that succeeds and commits `changes`. */
export function done(
  tag: string,
  { columns = [], rows = [], changes = [] }: Partial<Omit<SqlResult, 'tag'>> & { changes?: readonly RowChange[] } = {},
): SessionResult {
  return {
    answer: { kind: 'done', result: { tag, columns, rows } },
    changes,
    transaction: anyTransaction(),
    resumed: [],
  };
}

/** The reply to a statement that fails. Any message matches, because the wording is the server's. */
export function failed(code: string, constraint: string | null = null): SessionResult {
  const position = expect.toSatisfy((value: unknown) => value === null || typeof value === 'number');
  const answer: Answer = { kind: 'error', failure: { code, constraint, message: expect.any(String), position } };
  return { answer, changes: [], transaction: anyTransaction(), resumed: [] };
}

/** The reply to a statement that waits for the named sessions. */
export function blocked(...by: readonly string[]): SessionResult {
  return { answer: { kind: 'blocked', by }, changes: [], transaction: anyTransaction(), resumed: [] };
}

/** A resumed statement of `session`, with its reply. */
export function resumedWith(session: Session, { answer, changes, transaction }: SessionResult): ResumedStatement {
  // Matches the session by identity, not by equality.
  const same = expect.toSatisfy((found: unknown) => found === session);
  return { session: same, answer: answer as ResumedStatement['answer'], changes, transaction };
}

/** The reply to a call that unblocks other sessions. */
export function releasing(executed: SessionResult, ...resumed: readonly ResumedStatement[]): SessionResult {
  return { ...executed, resumed };
}

/** Most tests check the state of the transaction in other ways. */
function anyTransaction(): SessionResult['transaction'] {
  return expect.any(String);
}

export function inserted(table: string, ...after: Row): RowChange {
  return { table, kind: 'insert', before: null, after };
}

export function updated(table: string, before: Row, after: Row): RowChange {
  return { table, kind: 'update', before, after };
}

export function deleted(table: string, ...before: Row): RowChange {
  return { table, kind: 'delete', before, after: null };
}

export function truncated(table: string): RowChange {
  return { table, kind: 'truncate', before: null, after: null };
}

/** Use for a statement that an engine may reject with a known reason. Any other error fails the test. */
export function refusedByName(error: unknown): void {
  expect(error).toBeInstanceOf(UnsupportedError);
}
