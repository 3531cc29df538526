// Explains why an event was applied twice.

import type { Narrator } from './narrator.js';
import { type ExecutedLine, type Pass, rowCount } from './passes.js';
import { findFailure, findGuard, isQuery, listWrites, sqlWords, type Write } from './writes.js';

export function explainDuplicate(narrator: Narrator, first: Write, second: Write): string[] {
  const { texts, event } = narrator;
  if (first.pass === second.pass)
    return [
      texts.twiceInOnePass(narrator.mention(first.line), narrator.mention(second.line), event, second.change.table),
    ];
  const race = explainRace(narrator, first, second);
  return race ?? [explainRedelivery(narrator, first.pass, second.pass), explainSecondWrite(narrator, first, second)];
}

const readsRows = (line: ExecutedLine) =>
  isQuery(line) || sqlWords(line.instruction).some((word) => ['exists', 'from', 'merge', 'call'].includes(word));

/** Finds the statement that read the data on which a write depends. */
function findCheck({ pass, line }: Write): ExecutedLine | undefined {
  const suppliesParameter = ({ operation: { result }, sentAt }: ExecutedLine) =>
    sentAt < line.sentAt &&
    result?.kind === 'sql' &&
    result.columns.some((column) => line.instruction.kind === 'sql' && line.instruction.text.includes(`:${column}`));
  const candidates = [findGuard(pass, line.instruction), pass.lines.findLast(suppliesParameter), line];
  return candidates.find((candidate) => candidate && readsRows(candidate));
}

/** The commands that can precede the snapshot of a transaction. */
const setupCommands = ['set', 'lock', 'savepoint'];

/** The statement that took the snapshot of `check`; undefined unless its transaction is REPEATABLE READ. */
function findSnapshot({ lines }: Pass, check: ExecutedLine): ExecutedLine | undefined {
  const earlier = lines.slice(0, lines.indexOf(check) + 1);
  const transactionStart = earlier.findLastIndex(({ instruction }) =>
    ['begin', 'commit', 'rollback'].includes(instruction.kind),
  );
  const transaction = earlier.slice(Math.max(transactionStart, 0));
  const firstQueryIndex = transaction.findIndex(
    ({ instruction }) => instruction.kind === 'sql' && !setupCommands.includes(sqlWords(instruction)[0] ?? ''),
  );
  const isRepeatableRead = transaction
    .slice(0, firstQueryIndex)
    .some(({ instruction }) =>
      /repeatable/i.test(instruction.kind === 'begin' ? `${instruction.modes}` : sqlWords(instruction).join()),
    );
  return isRepeatableRead ? transaction[firstQueryIndex] : undefined;
}

/** Returns null unless one instance read the data, or took its snapshot, before the other one committed its change. */
export function explainRace(narrator: Narrator, first: Write, second: Write): string[] | null {
  const { race } = narrator.texts;
  const firstCheck = findCheck(first);
  const secondCheck = findCheck(second);
  if (first.pass.actor === second.pass.actor || !secondCheck) return null;
  const findCommit = (write: Write) => {
    const checkedWrite = listWrites([write.pass]).find(({ change }) =>
      sqlWords(secondCheck.instruction).includes(change.table),
    );
    return (checkedWrite ?? write).commit;
  };
  const firstCommit = findCommit(first);
  const secondCommit = findCommit(second);
  const snapshot = findSnapshot(second.pass, secondCheck);
  if ((snapshot ?? secondCheck).sentAt >= firstCommit.endedAt) return null;
  const reader = second.pass.actor;
  const writer = first.pass.actor;
  const checkLine = narrator.mention(secondCheck);
  const commitLine = narrator.mention(firstCommit);
  if (snapshot && secondCheck.sentAt >= firstCommit.endedAt)
    return [race.oldSnapshot(reader, narrator.mention(snapshot), writer, commitLine, checkLine), race.snapshot];
  const remarks = [...(snapshot ? [race.snapshot] : []), ...explainEmptyLock(narrator, second)];
  const isOneSided = firstCheck?.instruction !== secondCheck.instruction || firstCheck.sentAt >= secondCommit.endedAt;
  if (isOneSided) return [race.oneSided(reader, checkLine, writer, commitLine), ...remarks];
  if (firstCommit.instruction === secondCheck.instruction) return [race.inStatement(checkLine)];
  const areChecksBeforeCommits =
    Math.max(secondCheck.sentAt, firstCheck.sentAt) < Math.min(firstCommit.sentAt, secondCommit.sentAt);
  const describeRace = areChecksBeforeCommits ? race.beforeLine : race.beforeCommit;
  return [describeRace(checkLine, commitLine), ...remarks];
}

const rowLockClause = /\bfor (?:no key |key )?(?:update|share)\b/;

/** Returns a clause if a row lock before the write found nothing to lock. */
function explainEmptyLock(narrator: Narrator, { pass, line: write }: Write): string[] {
  for (const line of pass.lines) {
    const clause = rowLockClause.exec(sqlWords(line.instruction).join(' '))?.[0];
    if (clause && line.sentAt < write.sentAt && rowCount(line) === 0)
      return [narrator.texts.race.missingRow(clause.toUpperCase(), narrator.mention(line))];
  }
  return [];
}

/** Explains why the code ran for the same event again. */
export function explainRedelivery(narrator: Narrator, first: Pass, second: Pass): string {
  const { texts, event } = narrator;
  if (!first.record || !second.record) return texts.repeatedDelivery.handled(event);
  const { topic, partition, offset } = first.record;
  if (topic !== second.record.topic || partition !== second.record.partition || offset !== second.record.offset)
    return texts.repeatedDelivery.duplicate(event, second.clock - first.clock);
  const failure = findFailure(first);
  if (failure && failure.endedAt < second.startedAt)
    return texts.repeatedDelivery.afterFailure(narrator.describeFailure(failure), event);
  if (first.actor !== second.actor) return texts.repeatedDelivery.bothInstances(event);
  const commitsOffset = first.lines.some(({ instruction }) => instruction.kind === 'commit-offset');
  return commitsOffset ? texts.repeatedDelivery.handled(event) : texts.repeatedDelivery.noOffsetCommit(event);
}

function explainSecondWrite(narrator: Narrator, first: Write, { pass, line, change: { table } }: Write): string {
  const { secondWrite } = narrator.texts;
  const guard = findGuard(pass, line.instruction);
  const check = guard ?? line;
  const lineNumber = narrator.mention(line);
  const deletesCheckedRow = (write: Write) =>
    write.change.after === null &&
    (write.change.kind === 'truncate' || narrator.isAffected(write)) &&
    sqlWords(check.instruction).includes(write.change.table);
  const isBetweenAttempts = (write: Write) =>
    write.commit.endedAt >= first.commit.endedAt && write.line.sentAt <= check.sentAt;
  const cleanup = listWrites(narrator.passes).find((write) => deletesCheckedRow(write) && isBetweenAttempts(write));
  if (cleanup) return secondWrite.afterCleanup(narrator.mention(cleanup.line), cleanup.change.table, lineNumber, table);
  if (guard && insertedWithoutConflict(guard))
    return secondWrite.noConflict(narrator.mention(guard), lineNumber, table);
  if (guard) return secondWrite.afterCheck(describeResult(narrator, guard), lineNumber, table);
  const ignoredConflict = pass.lines.find(
    (candidate) =>
      candidate.sentAt < line.sentAt &&
      rowCount(candidate) === 0 &&
      sqlWords(candidate.instruction).includes('conflict'),
  );
  if (ignoredConflict) return secondWrite.despiteCheck(narrator.mention(ignoredConflict), lineNumber, table);
  return secondWrite.unchecked(lineNumber, table);
}

/** Whether an `INSERT ... ON CONFLICT DO NOTHING` inserted its row. */
function insertedWithoutConflict(line: ExecutedLine): boolean {
  return !readsRows(line) && Boolean(rowCount(line)) && sqlWords(line.instruction).includes('nothing');
}

/** Returns a clause that says whether a statement found or changed a row. */
export function describeResult(narrator: Narrator, line: ExecutedLine): string {
  const words = sqlWords(line.instruction);
  const isInsert = words[0] === 'insert' && !words.includes('update');
  const writeKind = isInsert ? 'insert' : 'change';
  const results = narrator.texts.result[isQuery(line) ? 'query' : writeKind];
  const lineNumber = narrator.mention(line);
  return rowCount(line) ? results.some(lineNumber) : results.none(lineNumber);
}
