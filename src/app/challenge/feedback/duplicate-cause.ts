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
  return race
    ? [race]
    : [explainRedelivery(narrator, first.pass, second.pass), explainSecondWrite(narrator, first, second)];
}

const readsRows = (line: ExecutedLine) =>
  isQuery(line) || sqlWords(line.instruction).some((word) => ['exists', 'from', 'merge', 'call'].includes(word));

/** Finds the statement that read the data on which a write depends. */
function findCheck({ pass, line }: Write): ExecutedLine | undefined {
  const usesResult = ({ operation: { result }, sentAt }: ExecutedLine) =>
    sentAt < line.sentAt &&
    result?.kind === 'sql' &&
    result.columns.some((column) => line.instruction.kind === 'sql' && line.instruction.text.includes(`:${column}`));
  return [findGuard(pass, line.instruction), pass.lines.findLast(usesResult), line].find(
    (each) => each && readsRows(each),
  );
}

/** Returns null unless one instance read the data before the other one committed its change to it. */
export function explainRace(narrator: Narrator, first: Write, second: Write): string | null {
  const { texts } = narrator;
  const [ownCheck, check] = [findCheck(first), findCheck(second)];
  if (first.pass.actor === second.pass.actor || !check) return null;
  const findCommit = (write: Write) =>
    (listWrites([write.pass]).find(({ change }) => sqlWords(check.instruction).includes(change.table)) ?? write).commit;
  const [commit, otherCommit] = [findCommit(first), findCommit(second)];
  if (check.sentAt >= commit.endedAt) return null;
  const [checkLine, commitLine] = [narrator.mention(check), narrator.mention(commit)];
  if (ownCheck?.instruction !== check.instruction || ownCheck.sentAt >= otherCommit.endedAt)
    return texts.race.oneSided(second.pass.actor, checkLine, first.pass.actor, commitLine);
  if (commit.instruction === check.instruction) return texts.race.inStatement(checkLine);
  const isBeforeBoth = Math.max(check.sentAt, ownCheck.sentAt) < Math.min(commit.sentAt, otherCommit.sentAt);
  return (isBeforeBoth ? texts.race.beforeLine : texts.race.beforeCommit)(checkLine, commitLine);
}

/** Explains why the code ran for the same event again. */
export function explainRedelivery(narrator: Narrator, first: Pass, second: Pass): string {
  const { texts, event } = narrator;
  if (!first.record || !second.record) return texts.again.handled(event);
  const { topic, partition, offset } = first.record;
  if (topic !== second.record.topic || partition !== second.record.partition || offset !== second.record.offset)
    return texts.again.duplicate(event, second.clock - first.clock);
  const failure = findFailure(first);
  if (failure && failure.endedAt < second.startedAt)
    return texts.again.afterFailure(narrator.describeFailure(failure), event);
  if (first.actor !== second.actor) return texts.again.bothInstances(event);
  const commitsOffset = first.lines.some(({ instruction }) => instruction.kind === 'commit-offset');
  return commitsOffset ? texts.again.handled(event) : texts.again.noOffsetCommit(event);
}

function explainSecondWrite(narrator: Narrator, first: Write, { pass, line, change: { table } }: Write): string {
  const { secondWrite } = narrator.texts;
  const guard = findGuard(pass, line.instruction);
  const check = guard ?? line;
  const number = narrator.mention(line);
  const cleanup = listWrites(narrator.passes).find(
    (write) =>
      write.change.after === null &&
      (write.change.kind === 'truncate' || narrator.isAffected(write)) &&
      sqlWords(check.instruction).includes(write.change.table) &&
      write.commit.endedAt >= first.commit.endedAt &&
      write.line.sentAt <= check.sentAt,
  );
  if (cleanup) return secondWrite.afterCleanup(narrator.mention(cleanup.line), cleanup.change.table, number, table);
  if (guard && !readsRows(guard) && rowCount(guard) && sqlWords(guard.instruction).includes('nothing'))
    return secondWrite.noConflict(narrator.mention(guard), number, table);
  if (guard) return secondWrite.afterCheck(describeResult(narrator, guard), number, table);
  const ignored = pass.lines.find(
    (each) => each.sentAt < line.sentAt && rowCount(each) === 0 && sqlWords(each.instruction).includes('conflict'),
  );
  if (ignored) return secondWrite.despiteCheck(narrator.mention(ignored), number, table);
  return secondWrite.unchecked(number, table);
}

/** Returns a clause that says whether a statement found or changed a row. */
export function describeResult(narrator: Narrator, line: ExecutedLine): string {
  const words = sqlWords(line.instruction);
  const isInsert = words[0] === 'insert' && !words.includes('update');
  const results = narrator.texts.result[isQuery(line) ? 'query' : isInsert ? 'insert' : 'change'];
  return (rowCount(line) ? results.some : results.none)(narrator.mention(line));
}
