// Explains a result by the history of its row: which read became stale, who changed the row, and in which order.

import type { Row } from '../../common/model/sql.ts';
import { selectsOnConflict } from '../../servers/postgres/sql/statement.ts';
import { findLockingClause } from '../../servers/postgres/sql/summary.ts';
import { isSameRow } from '../../simulator/picture/scene.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { findStaleRead, listRelatedWrites, type StaleRead } from './related-writes.ts';
import { rowCount } from './units.ts';
import { eventOf, findCheck, isQuery, listWrites, sqlWords, type Write, writesTo } from './writes.ts';

/** Returns a clause that says whether a statement found or changed a row. */
export function describeResult(explainer: LossExplainer, line: ExecutedLine): string {
  const results = explainer.texts.result[classifyResult(line)];
  const lineNumber = explainer.mention(line);
  return rowCount(line) ? results.some(lineNumber) : results.none(lineNumber);
}

function classifyResult(line: ExecutedLine): 'query' | 'insertOrSelect' | 'insert' | 'change' {
  if (isQuery(line)) return 'query';
  if (selectsOnConflict(line.operation.sql?.text ?? '')) return 'insertOrSelect';
  const words = sqlWords(line.instruction);
  return words[0] === 'insert' && !words.includes('update') ? 'insert' : 'change';
}

const formatRow = (row: Row | null) => (row ?? []).map((value) => value ?? 'NULL').join(', ');

const formatCells = (columns: readonly string[], row: Row, isShown = (_index: number) => true) =>
  columns.flatMap((column, index) => (isShown(index) ? `${column}=${row[index] ?? 'NULL'}` : [])).join(', ');

export const changesValues = ({ change: { before, after } }: Write) => !isSameRow(before, after);

/** Returns a clause with the values that a write stored, replaced or deleted. */
export function describeWrite(explainer: LossExplainer, write: Write): string {
  const { change } = explainer.texts;
  const { table, before, after } = write.change;
  const { process } = write.iteration;
  const author = process === explainer.process ? explainer.mention(write.line) : process.name;
  if (!after) return change.deleted(author, formatRow(before), table);
  if (!before) return change.wrote(author, formatRow(after), table);
  if (!changesValues(write)) return change.kept(author, formatRow(after), table);
  const formatChanged = (row: Row) =>
    formatCells(explainer.columnsOf(write), row, (index) => before[index] !== after[index]);
  return change.replaced(author, formatChanged(before), formatChanged(after), table);
}

/** Like `describeWrite`, but it also names the event, if the iteration had one. */
export function describeEventWrite(explainer: LossExplainer, write: Write): string {
  const event = write.iteration.record?.event;
  const clause = describeWrite(explainer, write);
  return event ? explainer.texts.forEvent(event, clause) : clause;
}

/** Tells what the iteration read, and who changed it before the iteration reached `line`. */
export function describeStaleRead(
  explainer: LossExplainer,
  iteration: Iteration,
  { read, change }: StaleRead,
): string[] {
  const { stale } = explainer.texts;
  const { result } = read.operation;
  const [row] = result?.kind === 'sql' && !result.columns.includes('?column?') ? result.rows : [];
  const outcome =
    row && result?.kind === 'sql' && result.rows.length === 1
      ? stale.returned(explainer.mention(read), formatCells(result.columns, row))
      : describeResult(explainer, read);
  return [stale.read(iteration.actor, outcome), describeInterference(explainer, { read, change })];
}

function describeInterference(explainer: LossExplainer, { read, change }: StaleRead): string {
  const otherInstance = change.iteration.process === explainer.process ? change.iteration.actor : null;
  return explainer.texts.stale.changed(otherInstance, change.line.clock - read.clock, describeWrite(explainer, change));
}

/** Returns null unless the write relied on a result that had become stale by the line `until`. */
export function explainStaleWrite(explainer: LossExplainer, write: Write, until = write.line): string[] | null {
  const staleRead = findStaleRead(explainer, write.iteration, until);
  if (!staleRead) return null;
  const { stale } = explainer.texts;
  const isBeforeChange = write.line.endedAt < staleRead.change.line.sentAt;
  return [
    ...describeStaleRead(explainer, write.iteration, staleRead),
    ...describeLaterCheck(explainer, write, staleRead),
    (isBeforeChange ? stale.usedEarlier : stale.usedAnyway)(write.iteration.actor, describeWrite(explainer, write)),
    ...explainEmptyLock(explainer, write),
  ];
}

/** Returns a clause about a statement between the stale read and the write that could have stopped the write. */
function describeLaterCheck(
  explainer: LossExplainer,
  { iteration, line }: Write,
  { read, change }: StaleRead,
): string[] {
  const { stale } = explainer.texts;
  const ignoredResult = iteration.lines.findLast(
    (other) =>
      other.endedAt > change.commit.endedAt &&
      other.sentAt < line.sentAt &&
      rowCount(other) === 0 &&
      writesTo(other.instruction, change.change.table) &&
      iteration.decisions.every(({ tested }) => tested !== other),
  );
  if (ignoredResult) return [stale.untested(describeResult(explainer, ignoredResult))];
  const check = findCheck(iteration, line.instruction);
  const isLaterCheck = check && check.sentAt > read.sentAt && sqlWords(check.instruction).includes(change.change.table);
  return isLaterCheck ? [stale.unnoticed(describeResult(explainer, check))] : [];
}

/** Finds the change that decided a result: one that was not committed yet, the latest one, or an insert that came too late. */
export function findOrigin(explainer: LossExplainer, iteration: Iteration, line: ExecutedLine): Write | undefined {
  const isForOtherEvent = (write: Write) => eventOf(write) !== iteration.record?.event;
  const [laterWrite] = listRelatedWrites(explainer, iteration, line, (at) => at > line.endedAt).filter(isForOtherEvent);
  if (laterWrite && laterWrite.line.sentAt < line.sentAt) return laterWrite;
  const earlierWrite = listRelatedWrites(explainer, iteration, line, (at) => at < line.endedAt).at(-1);
  if (earlierWrite) return isForOtherEvent(earlierWrite) || !earlierWrite.change.after ? earlierWrite : undefined;
  return rowCount(line) === 0 && laterWrite?.change.kind === 'insert' ? laterWrite : undefined;
}

/** Explains why a statement had its result. `tables` are those whose rows are wrong. */
export function explainOrigin(
  explainer: LossExplainer,
  iteration: Iteration,
  line: ExecutedLine,
  tables: readonly string[],
): string[] {
  const { origin: texts } = explainer.texts;
  const origin = findOrigin(explainer, iteration, line);
  if (!origin) return [];
  if (origin.commit.endedAt < line.endedAt) return [texts.earlier(describeEventWrite(explainer, origin))];
  const nextWrite = iteration.lines.find(
    ({ endedAt, instruction }) => endedAt > origin.commit.endedAt && writesTo(instruction, origin.change.table),
  );
  if (nextWrite)
    return [
      describeInterference(explainer, { read: line, change: origin }),
      explainer.texts.stale.next(iteration.actor, describeResult(explainer, nextWrite)),
    ];
  const clause = describeEventWrite(explainer, origin);
  const harmfulWrite = tables.includes(origin.change.table)
    ? undefined
    : listWrites([origin.iteration]).find(({ change }) => tables.includes(change.table));
  return [
    origin.line.sentAt < line.sentAt ? texts.uncommitted(clause) : texts.later(clause),
    ...(harmfulWrite ? [describeEventWrite(explainer, harmfulWrite)] : []),
  ];
}

/** Tells how another instance's claim ended, if it came between a poller's claim and that poller's next commit. */
export function explainContention(explainer: LossExplainer, claim: Write): string[] {
  const { stale } = explainer.texts;
  const { iteration, line, commit } = claim;
  const nextCommit = iteration.lines.find(({ sentAt, changes }) => sentAt > commit.sentAt && changes.length > 0);
  const endedAt = (nextCommit ?? iteration.lines.at(-1))?.endedAt ?? 0;
  const isRival = (other: ExecutedLine) =>
    other.instruction === line.instruction && other.sentAt > commit.endedAt && other.sentAt < endedAt;
  const otherIterations = explainer.iterations.filter(({ actor }) => actor !== iteration.actor);
  const takeover = listWrites(otherIterations).find((write) => isRival(write.line) && explainer.isAffected(write));
  const rival = takeover?.line ?? otherIterations.flatMap(({ lines }) => lines).findLast(isRival);
  if (!rival) return [];
  const result = takeover ? describeWrite(explainer, takeover) : describeResult(explainer, rival);
  return [
    stale.read(iteration.actor, describeWrite(explainer, claim)),
    stale.next(rival.operation.actor, result, rival.clock - line.clock),
  ];
}

/** Returns a clause if a row lock before the write found nothing to lock. */
export function explainEmptyLock(explainer: LossExplainer, { iteration, line: write }: Write): string[] {
  for (const line of iteration.lines) {
    const clause = findLockingClause(line.operation.sql?.text ?? '');
    if (clause && line.sentAt < write.sentAt && rowCount(line) === 0)
      return [explainer.texts.race.missingRow(clause, explainer.mention(line))];
  }
  return [];
}
