// Connects a statement with the changes that other iterations made to the rows that it looked for.

import type { Row, RowChange, SqlValue } from '../../common/model/sql.ts';
import { findEqualities } from '../../servers/postgres/sql/summary.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { findSnapshot, isQuery, listWrites, sqlWords, suppliesValue, type Write } from './writes.ts';

/** A result that the code relied on, and the change that made it stale. */
export interface StaleRead {
  readonly read: ExecutedLine;
  readonly change: Write;
}

/** Finds the latest stale result among those that the iteration tested or used, up to and including `line`. */
export function findStaleRead(
  explainer: LossExplainer,
  iteration: Iteration,
  line: ExecutedLine,
): StaleRead | undefined {
  const earlierLines = iteration.lines.filter(({ sentAt }) => sentAt < line.sentAt);
  const isUsed = (read: ExecutedLine) =>
    iteration.decisions.some(({ tested }) => tested === read) ||
    [...earlierLines, line].some((later) => later.sentAt > read.sentAt && suppliesValue(read, later.instruction));
  for (const read of earlierLines.filter(isUsed).reverse()) {
    const readAt = (findSnapshot(iteration, read) ?? read).endedAt;
    const changes = listRelatedWrites(explainer, iteration, read, (at) => at > readAt && at < line.endedAt);
    const change = changes.find((write) => write.iteration.actor !== iteration.actor);
    if (change) return { read, change };
  }
  return undefined;
}

/** Lists the changes that can affect the statement's result, in commit order. `isInPeriod` gets a commit's position. */
export function listRelatedWrites(
  explainer: LossExplainer,
  iteration: Iteration,
  line: ExecutedLine,
  isInPeriod: (position: number) => boolean,
): Write[] {
  const words = sqlWords(line.instruction);
  const rated = listWrites(
    explainer.allIterations.filter(({ process }) => process.database === iteration.process.database),
  )
    .filter((write) => write.iteration !== iteration || write.commit.endedAt < line.sentAt)
    .filter(({ change, commit }) => words.includes(change.table) && isInPeriod(commit.endedAt))
    .filter((write) => canChangeResult(line, explainer.columnsOf(write), write.change))
    .map((write) => {
      const { before, after } = write.change;
      const columns = explainer.columnsOf(write);
      return { write, rating: Math.max(rateRow(line, columns, before), rateRow(line, columns, after)) };
    });
  const bestRating = rated.reduce((best, { rating }) => Math.max(best, rating), 1);
  return rated.filter(({ rating }) => rating === bestRating).map(({ write }) => write);
}

/** An update matters only if it changed a column that the statement tests or returns. */
function canChangeResult(line: ExecutedLine, columns: readonly string[], { before, after }: RowChange): boolean {
  if (!before || !after) return true;
  const words = sqlWords(line.instruction);
  const start = isQuery(line) ? 0 : words.findIndex((word) => word === 'where' || word === 'returning');
  const { result } = line.operation;
  const usedNames = [...(start < 0 ? [] : words.slice(start)), ...(result?.kind === 'sql' ? result.columns : [])];
  return columns.some((column, index) => before[index] !== after[index] && usedNames.includes(column));
}

/**
 * A trace does not say which rows a statement examined, so this goes by the first value that identifies one: a
 * `column = :name` condition, a returned column, or a parameter. Returns 0 for any other row, and otherwise the number
 * of values that the row shares with the statement.
 */
function rateRow(line: ExecutedLine, columns: readonly string[], row: Row | null): number {
  if (!row) return 0;
  const { sql, result } = line.operation;
  const parameters = sql?.values ?? [];
  const condition = listConditions(line).find(({ column }) => columns.includes(column));
  if (condition) return Number(row[columns.indexOf(condition.column)] === condition.value);
  if (result?.kind === 'sql' && result.rows.length > 0) {
    const index = result.columns.findIndex((column) => columns.includes(column));
    const value = row[columns.indexOf(result.columns[index] ?? '')];
    if (index >= 0) return Number(result.rows.some((returned) => returned[index] === value));
  }
  const [firstParameter] = parameters;
  return firstParameter && row.includes(firstParameter) ? parameters.filter((value) => row.includes(value)).length : 0;
}

function listConditions({ operation: { sql } }: ExecutedLine): { column: string; value: SqlValue | undefined }[] {
  return findEqualities(sql?.text ?? '').map(({ column, parameter }) => ({
    column,
    value: sql?.values[parameter - 1],
  }));
}
