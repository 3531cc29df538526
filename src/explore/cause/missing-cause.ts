// Explains why an event was never written to a table, or never sent.

import type { RowChange } from '../../common/model/sql.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import { hasTrait, type Instruction } from '../../simulator/programs/inline/code.ts';
import { receivedResponse } from '../../simulator/trace/step-facts.ts';
import { explainIgnoredCall } from './call-cause.ts';
import { findPassedCursor } from './cursor.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { explainUnselectedRow } from './outbox.ts';
import { findStaleRead } from './related-writes.ts';
import { describeResult, describeStaleRead, describeWrite, explainOrigin, findOrigin } from './row-cause.ts';
import { isApplied, rowCount } from './units.ts';
import {
  findCheck,
  findFailure,
  findGuard,
  flatten,
  isQuery,
  listWrites,
  nameSection,
  sqlWords,
  type Write,
  writesTo,
} from './writes.ts';

/** The work that was not done: a write to one of the tables, a send or an external call. */
export interface MissingWork {
  readonly tables: readonly string[];
  readonly maySend: boolean;
  readonly effect?: string;
}

const onlySend: MissingWork = { tables: [], maySend: true };

export function explainMissing(explainer: LossExplainer, work: MissingWork): string[] {
  const { texts, event, attempts, process } = explainer;
  const lastWrite = listWrites(explainer.iterations).findLast(
    (write) => work.tables.includes(write.change.table) && explainer.isAffected(write),
  );
  if (lastWrite?.change.kind === 'delete')
    return [texts.deleted(explainer.mention(lastWrite.line), event, lastWrite.change.table)];
  const unselected = lastWrite && work.maySend && explainUnselectedRow(explainer, lastWrite);
  if (unselected) return unselected;
  const failedIteration =
    attempts.find((iteration) => findFailure(iteration)?.operation.fault) ?? attempts.findLast(findFailure);
  const failure = failedIteration && findFailure(failedIteration);
  if (!failedIteration || !failure) {
    if (process.role === 'poller' && (work.maySend || attempts.length === 0)) return explainUnsent(explainer, work);
    const onlyRequest = process.role === 'endpoint' && explainer.iterations.length === 1 ? explainer.iterations : [];
    const [first] = attempts.length > 0 ? attempts : onlyRequest;
    if (first) return explainSkippedWork(explainer, first, work);
    return process.role === 'endpoint' ? [describeNoWork(explainer, work)] : [];
  }
  const failsHere = (iteration: Iteration) =>
    iteration.lines.at(-1)?.instruction === failure.instruction && findFailure(iteration);
  // A consumer gets the record until the code stops failing, while a poller may give up.
  const isRedelivered = process.role === 'handler' && attempts.length > 1;
  if (isRedelivered && !failure.operation.fault && attempts.every(failsHere))
    return [texts.everyAttempt(explainer.describeFailure(failure), event)];
  const lostRecovery = explainLostRecovery(explainer, failedIteration, failure, work);
  if (lostRecovery) return lostRecovery;
  return explainInterruption(explainer, failedIteration, failure, work);
}

/** Returns null unless an `on` section did the work after an expected error, and then failed to commit it. */
function explainLostRecovery(explainer: LossExplainer, iteration: Iteration, failure: ExecutedLine, work: MissingWork) {
  const { texts, event, process } = explainer;
  const laterLines = iteration.lines.filter(({ sentAt }) => sentAt > failure.sentAt);
  if (failure.operation.fault || laterLines.some(({ operation }) => operation.error)) return null;
  const recovery = laterLines.findLast((line) => isWork(line.instruction, work) && rowCount(line));
  const isStored = listWrites([iteration]).some(({ line }) => line === recovery);
  const [rollback] = recovery && !isStored ? explainRollback(explainer, iteration, recovery) : [];
  if (!rollback) return null;
  const effects = laterLines.flatMap((line) => describeEffect(explainer, iteration, line) ?? []);
  const isRetried = explainer.attempts.length > 1;
  return [
    texts.forEvent(event, rollback),
    ...(effects.length > 0 ? [texts.continuedAnyway(effects)] : []),
    ...(isRetried ? [] : [texts.noRetry[process.role](event)]),
  ];
}

function explainInterruption(
  explainer: LossExplainer,
  failedIteration: Iteration,
  failure: ExecutedLine,
  work: MissingWork,
): string[] {
  const { texts, event, attempts, process } = explainer;
  const describeEffects = (iteration: Iteration, isWanted: (line: ExecutedLine) => boolean = () => true) =>
    iteration.lines.filter(isWanted).flatMap((line) => describeEffect(explainer, iteration, line) ?? []);
  const describeContinuation = (clauses: string[]) => (clauses.length > 0 ? [texts.continued(clauses)] : []);
  const earlierLines = failedIteration.lines.filter(({ sentAt }) => sentAt <= failure.sentAt);
  const effectsBefore = describeEffects(
    failedIteration,
    (line) => earlierLines.includes(line) && !isSuperseded(line, earlierLines),
  );
  const isLater = ({ sentAt }: ExecutedLine) => sentAt > failure.sentAt;
  const laterEffects = describeEffects(failedIteration, isLater);
  const section = process.code.errorSections.find(({ body }) =>
    failedIteration.lines.some((line) => isLater(line) && flatten(body).includes(line.instruction)),
  );
  const isHandled = section !== undefined && laterEffects.length > 0;
  const continuationClauses = isHandled
    ? [texts.handled(nameSection(section.error), laterEffects)]
    : describeContinuation(laterEffects);
  // A fault can hit any line. If a section then acts on it, that section is to blame.
  const faultNarrator = isHandled && failure.operation.fault ? explainer.withoutMentions() : explainer;
  const interruption = describeEffect(explainer, failedIteration, failure)
    ? texts.unacknowledged(effectsBefore, failure.operation.client === 'crashed' ? failedIteration.actor : null)
    : texts.interrupted(effectsBefore, faultNarrator.describeFailure(failure));
  const retry = attempts.find(
    (iteration) => iteration !== failedIteration && (iteration.lines.find(isStatement)?.endedAt ?? 0) > failure.endedAt,
  );
  if (retry)
    return [interruption, ...continuationClauses, ...explainSkippedWork(explainer, retry, work, texts.onRetry)];
  const sentences = [
    addConsequence(faultNarrator, interruption, failedIteration, failure, work),
    ...continuationClauses,
  ];
  const peer = attempts.find(({ actor }) => actor !== failedIteration.actor);
  if (!peer) return [...sentences, texts.noRetry[process.role](event)];
  const skipped = explainSkippedWork(explainer, peer, work, (clause) => texts.meanwhile(peer.actor, clause));
  return [
    ...sentences,
    ...skipped,
    ...describeContinuation(describeEffects(peer, ({ instruction }) => instruction.kind === 'commit-offset')),
  ];
}

/** Whether a later line changed every row of this commit again. */
function isSuperseded({ changes, sentAt }: ExecutedLine, lines: readonly ExecutedLine[]): boolean {
  const laterChanges = lines.filter((line) => line.sentAt > sentAt).flatMap((line) => line.changes);
  const isChangedAgain = ({ table, after }: RowChange) =>
    after && laterChanges.some((later) => later.table === table && String(later.before) === String(after));
  return changes.length > 0 && changes.every(isChangedAgain);
}

const isStatement = ({ instruction }: ExecutedLine) => instruction.kind === 'sql';

function isWork(instruction: Instruction, { tables, maySend, effect }: MissingWork): boolean {
  if (instruction.kind === 'effect') return instruction.name === effect;
  return (maySend && instruction.kind === 'send') || tables.some((table) => writesTo(instruction, table));
}

/** Extends a clause about a failure with the line that it undid or prevented. */
function addConsequence(
  explainer: LossExplainer,
  clause: string,
  iteration: Iteration,
  failure: ExecutedLine,
  work: MissingWork,
): string {
  const { texts, process } = explainer;
  const isStored = listWrites([iteration]).some(({ change }) => work.tables.includes(change.table));
  if (isStored || isWork(failure.instruction, work)) return clause;
  const rolledBackLine = iteration.lines.find(
    (line) => line.sentAt < failure.sentAt && isWork(line.instruction, work) && rowCount(line),
  );
  if (rolledBackLine) return texts.soRolledBack(clause, explainer.mention(rolledBackLine));
  const sections = [process.code.main, ...process.code.errorSections.map(({ body }) => body)].map(flatten);
  const section = sections.find((section) => section.includes(failure.instruction)) ?? [];
  const instruction = section.slice(section.indexOf(failure.instruction)).find((candidate) => isWork(candidate, work));
  const hasStopped = !hasTrait(failure.instruction, 'ignores-failure') || failure.operation.client === 'crashed';
  return instruction && hasStopped ? texts.soNeverRan(clause, explainer.mention({ instruction })) : clause;
}

/** Returns a clause for a line whose effect no rollback can undo; null for any other line. */
function describeEffect(explainer: LossExplainer, iteration: Iteration, line: ExecutedLine): string | null {
  const { effect } = explainer.texts;
  const { kind } = line.instruction;
  if (!isApplied(line)) return null;
  const response = receivedResponse(line.operation);
  if (response) return effect.response(explainer.mention(line), response.status);
  if (kind === 'commit-offset') return effect.offset(explainer.mention(line));
  if (kind === 'send')
    return explainer.carriesEvent(line) ? effect.send(explainer.mention(line), explainer.event) : null;
  // A new command needs a clause above, or a place in this list of commands that have none.
  kind satisfies 'sql' | 'begin' | 'commit' | 'rollback' | 'if' | 'each' | 'respond' | 'effect' | 'fail' | 'wait';
  const writes = listWrites([iteration]).filter(
    (write) => write.commit === line && (iteration.record || explainer.isAffected(write)),
  );
  const tables = [...new Set(writes.map(({ change }) => change.table))];
  const describe = writes.some((write) => write.line === line) && kind === 'sql' ? effect.autocommit : effect.commit;
  return tables.length > 0 ? describe(explainer.mention(line), tables.join(', ')) : null;
}

/** Explains why an iteration did not do the work, although no fault interrupted it. */
function explainSkippedWork(
  explainer: LossExplainer,
  iteration: Iteration,
  work: MissingWork,
  introduce = (clause: string) => explainer.texts.forEvent(explainer.event, clause),
): string[] {
  const { texts } = explainer;
  const { tables } = work;
  const doesWork = (instruction: Instruction) => isWork(instruction, work);
  const toClauses = (clause: string) => [introduce(clause)];
  const write = listWrites([iteration]).find(({ change }) => change.after && tables.includes(change.table));
  if (write) return toClauses(describeWrite(explainer, write));
  const failure = findFailure(iteration);
  if (failure) return toClauses(explainer.describeFailure(failure));
  const workLine = iteration.lines.findLast(({ instruction }) => doesWork(instruction));
  if (workLine?.instruction.kind === 'send') return describeSend(explainer, workLine);
  if (workLine?.instruction.kind === 'effect') return explainIgnoredCall(explainer, workLine).flatMap(toClauses);
  if (workLine && rowCount(workLine) === 0) {
    const staleCondition = explainStaleCondition(explainer, iteration, workLine);
    if (staleCondition) return staleCondition;
    const decisiveLine = findDecisiveLine(explainer, iteration, work) ?? workLine;
    const results = [...new Set([decisiveLine, workLine])].map((line) => describeResult(explainer, line));
    return [...toClauses(texts.list(results)), ...explainOrigin(explainer, iteration, decisiveLine, tables)];
  }
  if (workLine) return explainRollback(explainer, iteration, workLine).flatMap(toClauses);
  const skipped = findSkippedWork(iteration, work);
  if (!skipped) return [describeNoWork(explainer, work)];
  const { instruction, check } = skipped;
  const staleCondition = rowCount(check) === 0 && explainStaleCondition(explainer, iteration, check);
  if (staleCondition) return staleCondition;
  const sharedKey = explainSharedKey(explainer, iteration, check);
  return [
    ...toClauses(texts.skipped(describeResult(explainer, check), explainer.mention({ instruction }))),
    ...(sharedKey.length > 0 ? sharedKey : explainOrigin(explainer, iteration, check, tables)),
  ];
}

function describeNoWork({ texts, event }: LossExplainer, { tables, maySend, effect }: MissingWork): string {
  return effect ? texts.call.none(effect, event) : texts.noWork(event, tables, maySend);
}

/** Finds the statement that kept the iteration from its work, if a change to its row explains its result. */
export function findDecisiveLine(
  explainer: LossExplainer,
  iteration: Iteration,
  work: MissingWork,
): ExecutedLine | undefined {
  const workLine = iteration.lines.findLast(({ instruction }) => isWork(instruction, work));
  const candidates = workLine
    ? [workLine, findCheck(iteration, workLine.instruction)]
    : [findSkippedWork(iteration, work)?.check];
  return candidates.find((line) => line && findOrigin(explainer, iteration, line));
}

/**
 * Of the lines that would have done the work, finds the one that the iteration came closest to, and what kept it away.
 */
function findSkippedWork(iteration: Iteration, work: MissingWork) {
  const candidates = flatten(iteration.process.code.main).flatMap((instruction) => {
    const guard = isWork(instruction, work) && findGuard(iteration, instruction);
    return guard ? { instruction, guard, check: findCheck(iteration, instruction) ?? guard } : [];
  });
  return candidates.sort((one, other) => other.guard.sentAt - one.guard.sentAt)[0];
}

/**
 * Returns null unless a write matched no row because another instance had changed that row since the iteration read it.
 */
function explainStaleCondition(explainer: LossExplainer, iteration: Iteration, line: ExecutedLine): string[] | null {
  const { texts } = explainer;
  const staleRead = isQuery(line) ? undefined : findStaleRead(explainer, iteration, line);
  if (!staleRead) return null;
  const sentences = [
    ...describeStaleRead(explainer, iteration, staleRead),
    texts.stale.matchedNothing(iteration.actor, describeResult(explainer, line)),
  ];
  const laterLines = iteration.lines.filter(({ sentAt }) => sentAt > line.sentAt);
  const effects = laterLines.flatMap((later) => describeEffect(explainer, iteration, later) ?? []);
  return effects.length > 0 ? [...sentences, texts.continuedAnyway(effects)] : sentences;
}

/** Returns clauses if the check mistook the event for an earlier one, because both have the same parameter values. */
function explainSharedKey(explainer: LossExplainer, { record }: Iteration, check: ExecutedLine): string[] {
  const { sharedKey } = explainer.texts;
  const valuesOf = ({ operation }: ExecutedLine) =>
    operation.sql?.values.map((value) => quoteBlank(value ?? 'NULL')).join(', ');
  const values = valuesOf(check);
  const isSameCheck = (line: ExecutedLine) =>
    line.instruction === check.instruction &&
    line.sentAt < check.sentAt &&
    valuesOf(line) === values &&
    Boolean(rowCount(line)) !== Boolean(rowCount(check));
  const earlierIteration = explainer.iterations.find(
    (iteration) => iteration.record?.event !== record?.event && iteration.lines.some(isSameCheck),
  );
  if (!values || !earlierIteration?.record?.event) return [];
  const keyParameter = /(?<!:):key\b/i;
  const usesKafkaKey = check.instruction.kind === 'sql' && keyParameter.test(check.instruction.text);
  return [
    sharedKey.sameValue(explainer.mention(check), values, earlierIteration.record.event),
    ...(usesKafkaKey ? [sharedKey.kafkaKey] : []),
  ];
}

/** Returns a clause if the line's transaction was rolled back. */
function explainRollback(explainer: LossExplainer, { lines }: Iteration, line: ExecutedLine): string[] {
  const transactionLines = lines.filter(({ instruction }) =>
    ['begin', 'commit', 'rollback'].includes(instruction.kind),
  );
  const transactionEnd = transactionLines.find(({ sentAt }) => sentAt > line.sentAt);
  const isInTransaction = transactionLines.findLast(({ sentAt }) => sentAt < line.sentAt)?.instruction.kind === 'begin';
  if (!isInTransaction || transactionEnd?.instruction.kind === 'commit') return [];
  const { rolledBack, notCommitted } = explainer.texts;
  return [
    transactionEnd
      ? rolledBack(explainer.mention(transactionEnd), explainer.mention(line))
      : notCommitted(explainer.mention(line)),
  ];
}

export function describeSend(explainer: LossExplainer, line: ExecutedLine): string[] {
  const { trace } = explainer.run;
  const appended = trace.slice(0, line.endedAt).findLast((event) => event.kind === 'record-appended');
  return appended ? [explainer.texts.sent(explainer.mention(line), quoteBlank(appended.record.value ?? 'NULL'))] : [];
}

/** The first value of a `send` is the event id. */
const sentEventId = ({ operation }: ExecutedLine) => operation.values?.[0];

/** Explains why a poller never sent a row, although nothing failed. */
function explainUnsent(explainer: LossExplainer, work: MissingWork): string[] {
  const { texts, event, attempts, iterations, process, allIterations } = explainer;
  const sends = attempts.flatMap(({ lines }) => lines).filter(({ instruction }) => instruction.kind === 'send');
  const sendWithoutId = sends.find((line) => !sentEventId(line));
  if (sendWithoutId) return describeSend(explainer, sendWithoutId);
  const storedRows = listWrites(allIterations).filter(
    (write) => write.iteration.process !== process && explainer.isAffected(write),
  );
  const storedAt = storedRows[0]?.commit.endedAt ?? 0;
  const sentMarkWrite = listWrites(attempts).find((write) => explainer.isAffected(write));
  if (sentMarkWrite) {
    const describeWrite = sentMarkWrite.change.kind === 'delete' ? texts.deletedUnsent : texts.markedUnsent;
    const query = sentMarkWrite.iteration.lines.findLast(
      (line) => isQuery(line) && line.sentAt < sentMarkWrite.line.sentAt,
    );
    return [
      ...(query && query.sentAt < storedAt ? [texts.storedAfterQuery(event, explainer.mention(query))] : []),
      describeWrite(explainer.mention(sentMarkWrite.line), event, sentMarkWrite.change.table),
    ];
  }
  if (attempts[0]) return explainSkippedWork(explainer, attempts[0], work);
  const query = iterations.at(-1)?.decisions.at(-1)?.tested ?? iterations.at(-1)?.lines.find(isQuery);
  if (!query) return [describeNoWork(explainer, work)];
  const outboxWrite = storedRows.find(({ change }) => sqlWords(query.instruction).includes(change.table));
  const passedCursor = outboxWrite && explainPassedCursor(explainer, outboxWrite, query);
  if (passedCursor) return passedCursor;
  const allSends = iterations.flatMap(({ lines }) => lines).filter(({ instruction }) => instruction.kind === 'send');
  const laterSentId = allSends
    .map(sentEventId)
    .find((id) => id && id.localeCompare(event, 'en', { numeric: true }) > 0);
  const comparesOrder =
    query.instruction.kind === 'sql' && query.instruction.tokens.some(({ text }) => /^[<>]=?$/.test(text));
  return [texts.neverSelected(explainer.mention(query), event, (comparesOrder && laterSentId) || null)];
}

/** Returns null unless the poller had stored a higher value of the row's column before that row was committed. */
function explainPassedCursor(explainer: LossExplainer, stored: Write, query: ExecutedLine): string[] | null {
  const { texts, event, allIterations } = explainer;
  const words = sqlWords(query.instruction);
  const writes = listWrites(allIterations).filter(({ change }) => words.includes(change.table));
  const isByPoller = ({ iteration }: Write) => iteration.process === explainer.process;
  const passed = findPassedCursor(stored, explainer.columnsOf(stored), writes, isByPoller);
  if (!passed) return null;
  const { move, column, cursor, value } = passed;
  return [
    texts.cursor.moved(explainer.mention(move.line), `${column}=${cursor}`),
    texts.cursor.committedLate(event, `${column}=${value}`, explainer.mention(query)),
  ];
}

/** Explains why an outbox row is still pending. */
export function explainPending(explainer: LossExplainer, table: string): string[] {
  const iteration = explainer.attempts.at(-1);
  const send = iteration?.lines.find(
    (line) => line.instruction.kind === 'send' && isApplied(line) && explainer.carriesEvent(line),
  );
  if (!iteration || !send) return explainMissing(explainer, onlySend);
  const canMarkAsSent = flatten(iteration.process.code.main).some((instruction) => writesTo(instruction, table));
  return [
    explainer.texts.sentUnmarked(explainer.mention(send), explainer.event),
    ...(canMarkAsSent ? explainSkippedWork(explainer, iteration, { tables: [table], maySend: false }) : []),
  ];
}
