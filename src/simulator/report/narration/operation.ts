import { effectOnRequest, isDelay, isLoss, outlastsRetries } from '../../../common/model/fault.ts';
import { faultTexts } from '../../../common/model/fault-descriptions.ts';
import {
  type CommandOperation,
  IMPLICIT_COMMIT,
  isCommandOperation,
  isKafkaOperation,
  isLocalCall,
  isSqlOperation,
  TRANSACTION_OPERATIONS,
} from '../../../common/model/names.ts';
import { statementFrame } from '../../../common/text/statement-frame.ts';
import { handlesAnyError } from '../../programs/inline/programs.ts';
import { statementKindOf } from '../../programs/operations.ts';
import type { OperationDone } from '../../trace/event.ts';
import { isFromBatch } from '../../trace/fetched-records.ts';
import { findMissingValue } from '../../trace/missing-value.ts';
import { isAborted } from '../../trace/partition-state.ts';
import { isOneWay } from '../../trace/step-facts.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { describeMissingValue } from '../errors/sql-error.ts';
import { type Formatter, indent } from '../formatter.ts';
import { listingTexts } from '../listing/code-lines.ts';
import { awaitedGap } from './awaited-gap.ts';
import { describeKey, describeWait } from './inline-code.ts';
import { runsInlineProgram } from './inline-program.ts';
import type { Line, Moment, Request, StepContext } from './moment.ts';
import { partitionNote, recordList } from './places.ts';
import {
  clientRejectionText,
  describeCause,
  hasReachedServer,
  isImmediateSuccess,
  operationKeyword,
  operationName,
  replyText,
  subjectText,
  summarizeReply,
} from './reply.ts';
import { describeBothViews } from './sides.ts';
import { sqlText, sqlValue } from './sql.ts';

const commandSentences: Record<CommandOperation, (request: Request, format: Formatter) => string> = {
  effect: requestSentence,
  respond: responseSentence,
  wait: ({ session, operation }, format) => `${session} ${describeWait(operation, format)}`,
};

/** Creates the moment for an operation. `causedMoments` holds the broker events that a transactional call triggered. */
export function operationMoment(request: Request, context: StepContext, causedMoments: readonly Moment[]): Moment {
  const { began, sentOperations, operationsInUnit, abortedBefore } = context;
  const { operation, world, session } = request;
  const { actor, name, sql } = operation;
  const findMissing = () => findMissingValue(operation, operationsInUnit(actor, operation.unit), world);
  return {
    kind: 'operation',
    event: operation,
    actor,
    request,
    label: ({ wording }) =>
      operation.attempt === 'retry' ? wording.moments.labels.clientRetry : shortLabel(operation),
    sentences: (format) => {
      if (isCommandOperation(name)) return [commandSentences[name](request, format)];
      if (isOneWay(operation) && !operation.arrived)
        return [
          format.wording.moments.actions.produceOneWay(session, subjectText(operation)),
          !hasReachedServer(operation) && describeCause(operation, format),
        ];
      const missingValue = findMissing();
      return [
        requestSentence(request, format),
        missingValue?.defect ? describeMissingValue(missingValue, format.language) : null,
      ];
    },
    brief: (format) => {
      // With `each`, the statement is printed once under the heading, and each operation is identified by its values.
      const isScriptedActor = operation.unit === 0;
      const isRepeated = isScriptedActor && !operation.arrived && sentOperations.length > 1;
      const values = isRepeated ? sql?.values.map((value, index) => `$${index + 1} = ${sqlValue(value)}`) : [];
      const lines = operationBrief(operation, world, format, values?.join(', '), request.line);
      const missingValue = findMissing();
      if (!missingValue) return lines;
      const text = describeMissingValue(missingValue, format.language);
      // The syntax error only follows from the record, and would send the reader to the SQL.
      if (missingValue.defect)
        return [{ text: `${operationName(operation)}: ${text}`, tone: 'bad', sign: '✗', lacksActor: true }];
      return [...lines, { text, tone: 'warning' }];
    },
    notes: (format) => {
      const gap = awaitedGap(operation, operationsInUnit(actor, operation.unit), began);
      const aborted = abortedBefore(operation);
      const skippedNotes =
        aborted.length > 0
          ? [format.wording.kafka.skipsAborted(recordList(aborted, world, format), aborted.length)]
          : [];
      const abortNotes = abortsInlineProgram(request)
        ? [format.wording.moments.environment.skipsRemainingCode(actor)]
        : [];
      return [
        ...causedMoments.flatMap(({ brief }) => brief(format)),
        ...[
          ...skippedNotes,
          ...clientNotes(request, context, format),
          ...abortNotes,
          ...ignoredErrorNotes(operation, context, format),
          ...batchNotes(request, format),
          ...recordNotes(request, format),
        ].map((text): Line => ({ text, tone: 'quiet' })),
        ...(gap === null ? [] : [{ text: format.words.awaitsGap(actor, gap), tone: 'warning' } as const]),
      ];
    },
  };
}

function shortLabel(operation: OperationDone): string {
  const [firstWord = ''] = operation.subject?.split(' ') ?? [];
  if (operation.name === 'respond') return `respond ${firstWord}`;
  if (operation.name === 'effect' && firstWord) return firstWord;
  return operationKeyword(operation);
}

/** Returns an operation's brief form, shown under the step heading. `values`, if given, replaces its name. */
export function operationBrief(
  operation: OperationDone,
  world: WorldState,
  format: Formatter,
  values = '',
  line?: number,
): Line[] {
  if (operation.name === 'wait') {
    const text = `${operation.actor} ${describeWait(operation, format)}`;
    return [isImmediateSuccess(operation) ? { text, tone: 'plain' } : { text, tone: 'bad', sign: '✗' }];
  }
  if (!isImmediateSuccess(operation)) {
    const place = operation.source && !operation.arrived ? ` (${operation.source})` : '';
    const name = (values || operationName(operation)) + place;
    const namesLine = line !== undefined && !operation.arrived;
    return failureBrief(operation, namesLine ? listingTexts[format.language].atLine(name, line) : name, world, format);
  }
  if (operation.result?.kind === 'effect' && operation.result.isRepeat)
    return [
      { text: `effect ${subjectText(operation)}: ${describeKey(operation, format)}`, tone: 'plain', lacksActor: true },
    ];
  const text = values ? `${values}: ${replyText(operation, world, format)}` : successBrief(operation, world, format);
  return [{ text, tone: 'done', lacksActor: true }];
}

function successBrief(operation: OperationDone, world: WorldState, format: Formatter): string {
  const { name, result } = operation;
  if (result?.kind === 'offset') return `${name} ${result.offset}${partitionNote(result, world, format)}`;
  const summary = name === 'effect' ? '' : replyText(operation, world, format);
  if (summary === '') return operationName(operation);
  const separator = statementKindOf(name) === 'marker' ? ' ' : ': ';
  return operationName(operation) + separator + summary;
}

/** A failed, waiting or late operation: the cause, then the client's view and the server's state. */
function failureBrief(operation: OperationDone, name: string, world: WorldState, format: Formatter): Line[] {
  const { words } = format;
  const { client, arrived, blockedBy, error, subject } = operation;
  const lacksActor = true;
  const sign = client === 'waiting' && operation.attempt !== 'lost' ? '…' : '✗';
  if (client === 'waiting' && blockedBy)
    return [{ text: words.waitsFor(name, blockedBy.join(', ')), tone: 'warning', sign, lacksActor }];
  if (client === 'not-sent') {
    const reason = isSqlOperation(operation.name) ? words.connectionGone : clientRejectionText(operation, format);
    const text = isLocalCall(operation.name) ? words.refusedByClient(name, reason) : words.notSent(name, reason);
    return [{ text, tone: 'warning', sign, lacksActor }];
  }
  const label = arrived ? describeLaterEvent(operation, name, format) : name;
  if (arrived && (isImmediateSuccess({ ...operation, arrived: false }) || isAbandonedSuccess(operation)))
    return [
      { text: [label, replyText(operation, world, format)].filter(Boolean).join(' → '), tone: 'plain', lacksActor },
    ];
  const causeLine: Line = {
    text: [label, describeCause(operation, format)].filter(Boolean).join(': '),
    tone: 'bad',
    sign,
    lacksActor,
  };
  // The client library throws these itself, so there is no server state to show.
  if (error?.code.endsWith('Exception')) return [causeLine];
  const frame =
    subject !== null && error?.position != null
      ? statementFrame(subject, error.position, format.columns - indent - 2)
      : [];
  return [
    causeLine,
    ...frame.map((text): Line => ({ text, tone: 'frame' })),
    { text: describeBothViews(operation, format), tone: 'alarm' },
  ];
}

/** Whether the server has executed a request whose client no longer waits for it. */
function isAbandonedSuccess({ attempt, error }: OperationDone): boolean {
  return attempt === 'lost' && error === null;
}

/** Says why an operation appears again. */
function describeLaterEvent({ attempt, resumed }: OperationDone, name: string, { words }: Formatter): string {
  if (attempt === 'retry') return words.retried(name);
  if (attempt === 'timed-out') return words.givesUp(name);
  if (attempt === 'lost') return words.abandonedArrives(name);
  return resumed === undefined ? words.endsLate(name) : words.resumes(name);
}

/**
 * Whether a failed operation aborts an inline program. False for a consumer, whose retry moment already reports this.
 */
function abortsInlineProgram({ operation: { actor, name, client, attempt }, world }: Request): boolean {
  if (name === 'rollback' || name === 'respond' || attempt === 'lost') return false;
  const hasFailed = client === 'error' || client === 'no-reply';
  return hasFailed && runsInlineProgram(actor, world) && world.processes.get(actor)?.group === null;
}

/** Names an operation. Statements of an inline program are identified by their SQL text. */
function fullName({ operation, world }: Request): string {
  const { actor, sql } = operation;
  return sql && runsInlineProgram(actor, world) ? sqlText(sql) : operationName(operation);
}

function requestSentence(request: Request, format: Formatter): string {
  return isImmediateSuccess(request.operation) ? successSentence(request, format) : failureSentence(request, format);
}

function responseSentence({ operation: { client, subject }, session }: Request, { wording }: Formatter): string {
  const { sent, sentAndLost, crashesFirst } = wording.moments.response;
  if (client === 'crashed') return crashesFirst(session);
  return (client === 'ok' ? sent : sentAndLost)(session, subject ?? '');
}

function successSentence(request: Request, format: Formatter): string {
  const { actions } = format.wording.moments;
  const { operation, session } = request;
  const { name } = operation;
  const subject = subjectText(operation);
  const reply = summarizeReply(request, format);
  const transactionCall = TRANSACTION_OPERATIONS.find((operation) => operation === name);
  if (transactionCall === 'send-offsets') return format.wording.kafka.actions[transactionCall](session, reply);
  if (transactionCall) return format.wording.kafka.actions[transactionCall](session) + (reply && `: ${reply}`);
  if (name === 'begin') return actions.begin(session);
  if (name === 'commit') return actions.commit(session);
  if (name === IMPLICIT_COMMIT) return actions.implicitCommit(session);
  if (name === 'rollback') return actions.rollback(session);
  if (name === 'join') return actions.join(session);
  if (name === 'leave') return actions.leave(session);
  if (isFromBatch(operation)) return actions.takeFromBatch(session, reply);
  if (name === 'fetch') return actions.fetch(session, reply);
  if (name === 'effect') {
    const call = actions.effect(session, subject.endsWith(reply) ? subject : `${subject} ${reply}`);
    return [call, describeKey(operation, format)].filter(Boolean).join('; ');
  }
  if (reply === '') return actions.run(session, fullName(request));
  if (name === 'produce') return actions.produce(session, subject, reply);
  if (name === 'commit-offset') return actions.commitOffset(session, reply);
  return `${actions.run(session, fullName(request))} → ${reply}`;
}

/** Describes a failed, waiting or late operation. */
function failureSentence(request: Request, format: Formatter): string {
  const { actions } = format.wording.moments;
  const { operation, session } = request;
  const { client, server, blockedBy, fault, arrived, attempt, sql } = operation;
  const { words } = format;
  const name = fullName(request);
  if (client === 'waiting' && blockedBy) return actions.wait(session, name, blockedBy.join(', '));
  if (client === 'not-sent' && operation.name === 'rollback') return actions.cannotRollBack(session);
  if (isLocalCall(operation.name) && client === 'crashed')
    return `${session}: ${name}: ${describeCause(operation, format)}`;
  if (isLocalCall(operation.name))
    return `${session}: ${words.refusedByClient(name, clientRejectionText(operation, format))}`;
  if (client === 'not-sent')
    return actions.cannotSend(session, name, sql ? words.connectionGone : clientRejectionText(operation, format));
  const requestEffect = effectOnRequest(fault?.kind);
  if (arrived) {
    const isLateReply = isDelay(fault?.kind) && requestEffect === 'executed';
    const clientGotReply = client === 'ok' || client === 'error';
    const isReply = clientGotReply && !attempt && (request.wasExecuted || isLateReply);
    const text = isReply
      ? actions.getReply(session, name)
      : `${session}: ${describeLaterEvent(operation, name, format)}`;
    const result =
      isImmediateSuccess({ ...operation, arrived: false }) || isAbandonedSuccess(operation)
        ? summarizeReply(request, format)
        : describeCause(operation, format);
    return result === '' ? text : `${text} → ${result}`;
  }
  if (requestEffect === 'delayed') return actions.delay(session, name);
  const isUnsent = requestEffect === 'unsent' || requestEffect === 'lost';
  const isExecuted = server === 'done' && requestEffect !== 'refused';
  // A fault's own sentence says whether the server executed the request, so it must match what happened.
  const matchesFaultSentence = isUnsent || isExecuted;
  if (fault && !('connection' in fault) && matchesFaultSentence)
    return faultTexts[fault.kind].sentence(session, name)[format.language];
  return `${actions.send(session, name)}: ${describeCause(operation, format)}`;
}

/** What the Kafka client, or the poll loop around it, does next. */
function clientNotes({ operation, world }: Request, { events }: StepContext, { words }: Formatter): string[] {
  const { actor, name, client, fault, arrived, attempt, blockedBy, unit } = operation;
  if (outlastsRetries(fault) && isLoss(fault?.kind) && client === 'no-reply') return [words.retriesFail];
  const keepsTrying = client === 'waiting' && !blockedBy && attempt !== 'lost' && !isDelay(fault?.kind) && !arrived;
  if (keepsTrying && isKafkaOperation(name) && operation.server !== 'pending') return [words.keepsTrying];
  const isOutsider = world.processes.get(actor)?.partitions !== null;
  if (isOutsider && !fault && operation.error?.code === 'UNKNOWN_MEMBER_ID') return [words.commitsFromOutside(actor)];
  if (name !== 'fetch' || client !== 'error' || unit === 0) return [];
  const exit = events
    .slice(events.indexOf(operation))
    .find((event) => event.kind === 'process' || (event.kind === 'operation' && event !== operation));
  return exit?.kind === 'process' && exit.name === actor && exit.state === 'stopped' ? [words.endsPollLoop(actor)] : [];
}

/** The author of an `on any error` section may expect it to run. */
function ignoredErrorNotes(
  { actor, name, client, attempt }: OperationDone,
  { scenario }: StepContext,
  format: Formatter,
): string[] {
  if (name !== 'commit-offset' || attempt === 'lost' || (client !== 'error' && client !== 'no-reply')) return [];
  const process = scenario.processes.find((spec) => spec.name === actor);
  return process && handlesAnyError(process) ? [format.wording.moments.environment.ignoresFailedCommit] : [];
}

function batchNotes({ operation: { result, client }, world }: Request, format: Formatter): string[] {
  if (result?.kind !== 'record' || !result.batch || result.isFromBatch || client !== 'ok') return [];
  return [format.words.pollsBatch(recordList(result.batch, world, format), result.batch.length)];
}

/** A sent record's key and value (with `--payloads`), and a note if its partition already contains it. */
function recordNotes({ operation, appended, wasExecuted, world }: Request, { words, options }: Formatter): string[] {
  const isRepeat = operation.name === 'produce' && operation.attempt === 'retry' && operation.client === 'ok';
  if (isRepeat && wasExecuted && !appended) return [words.deduplicatesRetry];
  if (!appended || appended.event !== operation.subject) return [];
  const { record, event } = appended;
  const sameEventRecords = event === null ? [] : world.recordsOf(event);
  // A record from an aborted transaction does not count as a duplicate.
  const firstCopy = sameEventRecords.find(
    (copy) => copy.topic === record.topic && copy.partition === record.partition && !isAborted(world.stored(copy)),
  );
  return [
    ...(options.payloads ? [`key: ${record.key ?? 'NULL'}`, `value: ${record.value ?? 'NULL'}`] : []),
    ...(firstCopy && firstCopy.offset < record.offset
      ? [words.repeatsEventId(firstCopy.offset, firstCopy.value === record.value)]
      : []),
  ];
}
