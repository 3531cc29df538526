// An expiry check is a statement that looks for old values of a column, such as `WHERE locked_until < now()`.

import { type Token, tokenize } from '../../../servers/postgres/sql/lexer.ts';
import type { Journal } from '../../harness/journal.ts';
import type { TimeColumn } from '../../model/aging.ts';
import { qualifyStatement, splitStatement } from '../../model/database-names.ts';
import { referencedTables } from '../../model/statement.ts';

const conditionBoundaries = new Set(
  'select from where and or on having when then else set order group limit for returning'.split(' '),
);

function splitConditions(sql: string): Token[][] {
  const conditions: Token[][] = [[]];
  for (const token of tokenize(sql)) {
    if (token.kind === 'word' && conditionBoundaries.has(token.value)) conditions.push([]);
    else conditions.at(-1)?.push(token);
  }
  return conditions;
}

/** Whether the statement has a comparison that becomes true when the column's value moves back. */
export function checksExpiry(sql: string, column: string): boolean {
  const isColumn = ({ kind, value }: Token) => (kind === 'word' || kind === 'identifier') && value === column;
  // In `now() - locked_at` and `age(locked_at)`, an older value makes the operand larger.
  const isInverted = (operand: readonly Token[]) =>
    operand.slice(0, operand.findIndex(isColumn)).some(({ text }) => /^(?:-|age)$/i.test(text));
  return splitConditions(sql).some((tokens) => {
    const operatorIndex = tokens.findIndex(({ text }) => /^[<>]=?$/.test(text));
    if (operatorIndex < 0) return false;
    const left = tokens.slice(0, operatorIndex);
    const right = tokens.slice(operatorIndex + 1);
    const isLessThan = tokens[operatorIndex]?.text.startsWith('<');
    const smaller = isLessThan ? left : right;
    const larger = isLessThan ? right : left;
    if (smaller.some(isColumn) && !isInverted(smaller)) return true;
    return larger.some(isColumn) && isInverted(larger);
  });
}

/** Returns the expiry checks on this column that the service has sent, with their timings. */
export function findExpiryChecks(statements: Journal['statementTimes'], { table, column }: TimeColumn) {
  return [...statements].flatMap(([shape, times]) => {
    if (!times.text.toLowerCase().includes(column.toLowerCase())) return [];
    const qualified = qualifyStatement(splitStatement(shape).database, times.text);
    const isCheck = referencedTables(qualified, [table]).length > 0 && checksExpiry(times.text, column);
    return isCheck ? [{ shape, ...times }] : [];
  });
}

/** The times come from the `Clock`. */
interface AgingHistory {
  readonly now: number;
  readonly movedAt: number;
  readonly lastFaultAt: number;
  readonly hasRestarted: boolean;
}

/**
 * Whether an expiry check has yet to get a fair chance at an aged value. A run before the last fault does not count,
 * because the fault may have rejected its write. If a frequent check no longer runs, its loop has died instead.
 */
export function isCheckStillExpected(
  { lastRunAt, longestPause }: { readonly lastRunAt: number; readonly longestPause: number },
  { now, movedAt, lastFaultAt, hasRestarted }: AgingHistory,
): boolean {
  // After a restart, the pause between two executions says nothing about the sweeper's interval.
  const isOverdue = !hasRestarted && longestPause > 0 && now - lastRunAt > 2 * longestPause;
  return lastRunAt < Math.max(movedAt, lastFaultAt) && !isOverdue;
}
