// Explains why an event was applied twice.

import { recordName } from '../../common/model/record.ts';
import { findErrorSection } from '../../simulator/programs/inline/execution.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { findStaleRead, listRelatedWrites } from './related-writes.ts';
import { describeResult, describeWrite, explainEmptyLock, explainStaleWrite } from './row-cause.ts';
import { rowCount } from './units.ts';
import {
  findCheck,
  findFailure,
  findSnapshot,
  flatten,
  isQuery,
  listWrites,
  nameSection,
  sqlWords,
  suppliesValue,
  type Write,
} from './writes.ts';

export function explainDuplicate(explainer: LossExplainer, first: Write, second: Write): string[] {
  const { texts, event } = explainer;
  if (first.iteration === second.iteration)
    return [
      texts.twiceInOneIteration(
        explainer.mention(first.line),
        explainer.mention(second.line),
        event,
        second.change.table,
      ),
    ];
  const [older, newer] = first.iteration.startedAt < second.iteration.startedAt ? [first, second] : [second, first];
  const reset = explainReset(explainer, first, second);
  if (reset) return reset;
  const takeover = explainTakeover(explainer, older) ?? explainTakeover(explainer, newer);
  const race = takeover ?? explainIgnoredRejection(explainer, first, second) ?? explainRace(explainer, first, second);
  const sentences = race ?? [
    explainRedelivery(explainer, first.iteration, second.iteration),
    explainSecondWrite(explainer, first, second),
    ...explainSkippedUndo(explainer, first, second),
  ];
  return [...sentences, ...explainSharedRecord(explainer, first.iteration, second.iteration)];
}

/**
 * Returns null unless a later update restored a value that the first attempt had changed along with its write, and that
 * the second attempt checked. Only that update is marked, because the write and its check did their job.
 */
function explainReset(explainer: LossExplainer, first: Write, second: Write): string[] | null {
  const check = findCheck(second.iteration, second.line.instruction);
  if (!check) return null;
  const writes = listRelatedWrites(
    explainer,
    second.iteration,
    check,
    (at) => at >= first.commit.endedAt && at < check.sentAt,
  );
  const mark = writes.find(({ commit }) => commit === first.commit);
  if (!mark) return null;
  const { table, before, after } = mark.change;
  const columns = explainer.columnsOf(mark);
  const restoresValue = ({ change, line, iteration }: Write) =>
    iteration.process === explainer.process &&
    change.table === table &&
    line.instruction !== mark.line.instruction &&
    columns.some(
      (column, index) =>
        sqlWords(check.instruction).includes(column) &&
        change.before?.[index] === after?.[index] &&
        change.after?.[index] === before?.[index] &&
        before?.[index] !== after?.[index],
    );
  const reset = before && after && writes.find(restoresValue);
  if (!reset) return null;
  const failure = findFailure(reset.iteration);
  const unmarked = explainer.withoutMentions();
  const isInErrorSection = !flatten(explainer.process.code.main).includes(reset.line.instruction);
  const { secondWrite } = explainer.texts;
  return [
    ...(failure && isInErrorSection ? [unmarked.describeFailure(failure)] : []),
    secondWrite.reset(isInErrorSection, describeWrite(explainer, reset), unmarked.mention(mark.line)),
    secondWrite.afterReset(explainer.event, unmarked.mention(second.line), second.change.table),
  ];
}

/**
 * Returns null unless a poller, or an iteration that had committed a claim of its row, lost that row to another
 * instance.
 */
function explainTakeover(explainer: LossExplainer, write: Write): string[] | null {
  const staleRead = findStaleRead(explainer, write.iteration, write.commit);
  const isClaim = listWrites([write.iteration]).some(
    ({ commit }) => staleRead && commit.endedAt <= staleRead.read.endedAt,
  );
  return isClaim || explainer.process.role === 'poller' ? explainStaleWrite(explainer, write, write.commit) : null;
}

/** Returns null unless a key did tell the two instances apart. The race of their earlier checks is then harmless. */
function explainIgnoredRejection(explainer: LossExplainer, first: Write, second: Write): string[] | null {
  const conflict = findIgnoredConflict(second);
  if (!conflict || first.iteration.actor === second.iteration.actor || !explainer.carriesEvent(conflict)) return null;
  const hasWon = first.iteration.lines.some((line) => line.instruction === conflict.instruction && rowCount(line));
  if (!hasWon) return null;
  return [
    explainRedelivery(explainer, first.iteration, second.iteration),
    explainer.texts.secondWrite.despiteCheck(
      explainer.mention(conflict),
      explainer.mention(second.line),
      second.change.table,
    ),
  ];
}

function findIgnoredConflict({ iteration, line }: Write): ExecutedLine | undefined {
  return iteration.lines.find(
    (candidate) =>
      candidate.sentAt < line.sentAt &&
      rowCount(candidate) === 0 &&
      sqlWords(candidate.instruction).includes('conflict'),
  );
}

export function isSameRecord({ record: one }: Iteration, { record: other }: Iteration): boolean {
  return Boolean(one && other && recordName(one) === recordName(other));
}

/** Returns a clause if two instances worked on one record at the same time, although the code gave it a key. */
function explainSharedRecord(explainer: LossExplainer, one: Iteration, other: Iteration): string[] {
  const startsDuring = (iteration: Iteration, { startedAt, lines }: Iteration) =>
    iteration.startedAt > startedAt && lines.some(({ endedAt }) => endedAt > iteration.startedAt);
  const overlaps = startsDuring(one, other) || startsDuring(other, one);
  if (one.actor === other.actor || !isSameRecord(one, other) || !overlaps) return [];
  const sendsWithKey = explainer.allIterations.some(({ lines }) =>
    lines.some(({ instruction }) => instruction.kind === 'send' && instruction.key !== null),
  );
  return sendsWithKey ? [explainer.texts.race.keyedRecord] : [];
}

/** Returns a clause if the first attempt deleted what it had written, but the second one skipped that line. */
function explainSkippedUndo(explainer: LossExplainer, first: Write, { iteration }: Write): string[] {
  const undo = listWrites([first.iteration]).find(
    ({ change }) => change.kind === 'delete' && String(change.before) === String(first.change.after),
  );
  if (!undo || iteration.lines.some(({ instruction }) => instruction === undo.line.instruction)) return [];
  const decision = iteration.decisions.findLast(({ block }) => flatten([block]).includes(undo.line.instruction));
  if (decision?.block.kind !== 'if') return [];
  const condition = rowCount(decision.tested) ? 'if no row' : 'if row';
  const result = describeResult(explainer, decision.tested);
  return [explainer.texts.skippedUndo(explainer.mention(undo.line), condition, result)];
}

const readsRows = (line: ExecutedLine) =>
  isQuery(line) || sqlWords(line.instruction).some((word) => ['exists', 'from', 'merge', 'call'].includes(word));

/** Finds the statement that read the data on which a write depends. */
function findRead({ iteration, line }: Write): ExecutedLine | undefined {
  const source = iteration.lines.findLast(
    (other) => other.sentAt < line.sentAt && suppliesValue(other, line.instruction),
  );
  const candidates = [findCheck(iteration, line.instruction), source, line];
  return candidates.find((candidate) => candidate && readsRows(candidate));
}

/** Returns null unless one instance read the data, or took its snapshot, before the other one committed its change. */
export function explainRace(explainer: LossExplainer, first: Write, second: Write): string[] | null {
  const { race } = explainer.texts;
  const firstCheck = findRead(first);
  const secondCheck = findRead(second);
  if (first.iteration.actor === second.iteration.actor || !secondCheck) return null;
  const findCommit = (write: Write) => {
    const checkedWrite = listWrites([write.iteration]).find(({ change }) =>
      sqlWords(secondCheck.instruction).includes(change.table),
    );
    return (checkedWrite ?? write).commit;
  };
  const firstCommit = findCommit(first);
  const secondCommit = findCommit(second);
  const snapshot = findSnapshot(second.iteration, secondCheck);
  if ((snapshot ?? secondCheck).sentAt >= firstCommit.endedAt) return null;
  const reader = second.iteration.actor;
  const writer = first.iteration.actor;
  const checkLine = explainer.mention(secondCheck);
  const commitLine = explainer.mention(firstCommit);
  if (snapshot && secondCheck.sentAt >= firstCommit.endedAt)
    return [race.oldSnapshot(reader, explainer.mention(snapshot), writer, commitLine, checkLine), race.snapshot];
  const remarks = [...(snapshot ? [race.snapshot] : []), ...explainEmptyLock(explainer, second)];
  const isOneSided = firstCheck?.instruction !== secondCheck.instruction || firstCheck.sentAt >= secondCommit.endedAt;
  if (isOneSided) return [race.oneSided(reader, checkLine, writer, commitLine), ...remarks];
  if (firstCommit.instruction === secondCheck.instruction) return [race.inStatement(checkLine)];
  const areChecksBeforeCommits =
    Math.max(secondCheck.sentAt, firstCheck.sentAt) < Math.min(firstCommit.sentAt, secondCommit.sentAt);
  const describeRace = areChecksBeforeCommits ? race.beforeLine : race.beforeCommit;
  return [describeRace(checkLine, commitLine), ...remarks];
}

/** Explains why the code ran for the same event again. */
export function explainRedelivery(explainer: LossExplainer, first: Iteration, second: Iteration): string {
  const { texts } = explainer;
  const event = explainer.nameEvent(first);
  const failure = findFailure(first);
  const hasFailed = failure && failure.endedAt < second.startedAt;
  if (hasFailed && first.process.role === 'poller')
    return texts.repeatedDelivery.nextPoll(explainer.describeFailure(failure), event);
  if (!first.record || !second.record) return texts.repeatedDelivery.handled(event);
  if (!isSameRecord(first, second)) {
    const newId = [null, first.record.event].includes(second.record.event) ? null : explainer.nameEvent(second);
    return texts.repeatedDelivery.duplicate(event, second.clock - first.clock, newId);
  }
  if (hasFailed) return explainFailedDelivery(explainer, first, second, failure);
  if (first.actor !== second.actor) return texts.repeatedDelivery.bothInstances(event);
  const commitsOffset = first.lines.some(({ instruction }) => instruction.kind === 'commit-offset');
  return commitsOffset ? texts.repeatedDelivery.handled(event) : texts.repeatedDelivery.noOffsetCommit(event);
}

/** An error brings a record back only if it stops the code. Otherwise the record returns because its offset is not committed. */
function explainFailedDelivery(
  explainer: LossExplainer,
  first: Iteration,
  second: Iteration,
  failure: ExecutedLine,
): string {
  const { repeatedDelivery } = explainer.texts;
  const event = explainer.nameEvent(first);
  const isRestarted = explainer.run.trace
    .slice(failure.endedAt, second.startedAt)
    .some((traced) => traced.kind === 'process' && traced.name === first.actor);
  const hasSurvived = isRestarted && failure.operation.client !== 'crashed';
  if (hasSurvived && failure.instruction.kind === 'commit-offset')
    return repeatedDelivery.afterFailedCommit(explainer.describeFailure(failure), event);
  const section = hasSurvived ? findHandlingSection(first, failure) : undefined;
  if (!section) return repeatedDelivery.afterFailure(explainer.describeFailure(failure), event);
  const clause = explainer.withoutMentions().describeFailure(failure);
  return repeatedDelivery.afterSection(clause, nameSection(section.error), event);
}

/** The `on` section that ran to its end after the failure, unless the iteration has tried to commit its offset. */
function findHandlingSection({ process, lines }: Iteration, failure: ExecutedLine) {
  const section = findErrorSection(failure.operation.error?.code ?? '', process.code);
  const isClean = lines.every(
    (line) => line.instruction.kind !== 'commit-offset' && (line === failure || line.operation.client === 'ok'),
  );
  const isCaught = flatten(process.code.main).includes(failure.instruction);
  const mayFail = flatten(section?.body ?? []).some(({ kind }) => kind === 'fail');
  return isClean && isCaught && !mayFail ? section : undefined;
}

function explainSecondWrite(explainer: LossExplainer, first: Write, second: Write): string {
  const { secondWrite } = explainer.texts;
  const { iteration, line } = second;
  const { table } = second.change;
  const guard = findCheck(iteration, line.instruction);
  const check = guard ?? line;
  const lineNumber = explainer.mention(line);
  const isBetweenAttempts = (position: number) => position >= first.commit.endedAt && position < check.endedAt;
  const relatedWrites = listRelatedWrites(explainer, iteration, check, isBetweenAttempts);
  const deletesCheckedRow = (write: Write) =>
    write.change.after === null &&
    (write.change.kind === 'truncate' ||
      explainer.isAffected(write) ||
      relatedWrites.some(({ change }) => change === write.change)) &&
    sqlWords(check.instruction).includes(write.change.table);
  const cleanup = listWrites(explainer.iterations).find(
    (write) =>
      deletesCheckedRow(write) && write.commit.endedAt >= first.commit.endedAt && write.line.sentAt <= check.sentAt,
  );
  // An undo in the first attempt is no cleanup.
  const isUndo = cleanup?.iteration === first.iteration && cleanup.change.table === table;
  if (cleanup && !isUndo)
    return secondWrite.afterCleanup(explainer.mention(cleanup.line), cleanup.change.table, lineNumber, table);
  if (guard && insertedWithoutConflict(guard)) {
    const otherValue = findOtherValue(explainer, first.iteration, iteration, guard);
    return otherValue
      ? secondWrite.otherValue(explainer.mention(guard), otherValue, lineNumber, table)
      : secondWrite.noConflict(explainer.mention(guard), lineNumber, table);
  }
  if (guard) return secondWrite.afterCheck(describeResult(explainer, guard), lineNumber, table);
  const ignoredConflict = findIgnoredConflict(second);
  return ignoredConflict
    ? secondWrite.despiteCheck(explainer.mention(ignoredConflict), lineNumber, table)
    : secondWrite.unchecked(lineNumber, table);
}

/** Whether an `INSERT ... ON CONFLICT DO NOTHING` inserted its row. */
function insertedWithoutConflict(line: ExecutedLine): boolean {
  return !readsRows(line) && Boolean(rowCount(line)) && sqlWords(line.instruction).includes('nothing');
}

/** Returns a column into which the same INSERT has put different parameters in the two iterations. */
function findOtherValue(
  explainer: LossExplainer,
  firstIteration: Iteration,
  secondIteration: Iteration,
  insert: ExecutedLine,
) {
  const findInsert = (iteration: Iteration) =>
    listWrites([iteration]).find(
      ({ line, change }) => line.instruction === insert.instruction && change.kind === 'insert',
    );
  const earlier = findInsert(firstIteration)?.change.after;
  const write = findInsert(secondIteration);
  if (!earlier || !write) return undefined;
  const parameters = insert.operation.sql?.values ?? [];
  const differences = explainer.columnsOf(write).flatMap((name, index) => {
    const value = write.change.after?.[index] ?? null;
    const earlierValue = earlier[index] ?? null;
    if (value === null || earlierValue === null || value === earlierValue || !parameters.includes(value)) return [];
    return { column: `${write.change.table}.${name}`, value, earlierValue };
  });
  return differences[0];
}
