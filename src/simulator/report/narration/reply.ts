import { assertDefined } from '../../../common/base/assert.ts';
import { effectOnRequest } from '../../../common/model/fault.ts';
import { faultTexts } from '../../../common/model/fault-descriptions.ts';
import { isKafkaOperation, isLocalCall } from '../../../common/model/names.ts';
import { parseRowCount, type Row } from '../../../common/model/sql.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import { statementKindOf } from '../../programs/operations.ts';
import type { OperationDone, OperationResult, RecordRef } from '../../trace/event.ts';
import { fetchedRecords } from '../../trace/fetched-records.ts';
import type { EmptyFetchReason } from '../../trace/group-event.ts';
import { emptyFetchReason, isOneWay } from '../../trace/step-facts.ts';
import { describeRebalance } from '../../trace/wait-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { sessionLabel } from '../findings/external-handler.ts';
import type { Formatter } from '../formatter.ts';
import type { Request } from './moment.ts';
import {
  describeRecordContent,
  isPartitioned,
  logName,
  partitionNote,
  transactionNote,
  truncatedList,
} from './places.ts';
import { conditionNames, statementKeyword, statementName } from './sql.ts';

type SqlResult = OperationResult & { readonly kind: 'sql' };

/** Whether the client got a successful reply without delay. */
export function isImmediateSuccess(operation: OperationDone): boolean {
  const { client, error, arrived, name, result } = operation;
  const isRolledBack = name === 'commit' && result?.kind === 'sql' && result.tag === 'ROLLBACK';
  const isUndelivered = isOneWay(operation) && !hasReachedServer(operation);
  return client === 'ok' && error === null && !arrived && !isRolledBack && !isUndelivered;
}

export function hasReachedServer({ server }: OperationDone): boolean {
  return server !== 'nothing' && server !== 'pending';
}

/** Whether a Kafka transaction has no records or offsets. The client ends such a transaction locally. */
export function isEmptyTransaction({ result, client, server }: OperationDone): boolean {
  return result?.kind === 'transaction' && client === 'ok' && server === 'nothing';
}

/** The label of an operation, such as `INSERT INTO inbox`, `produce e1` or `commit`. */
export function operationName(operation: OperationDone): string {
  return sessionLabel(operation) + plainName(operation);
}

/** The event that an operation sends, or its call or response. Empty if it has none. */
export function subjectText({ name, subject, values: [event] = [] }: OperationDone): string {
  if (subject === null) return '';
  // The subject of a call ends with its event.
  if (name === 'effect' && typeof event === 'string')
    return subject.slice(0, subject.length - event.length) + quoteBlank(event);
  return quoteBlank(subject);
}

function plainName(operation: OperationDone): string {
  const { name, sql, result } = operation;
  const subject = subjectText(operation);
  if (result?.kind === 'effect' && result.key !== undefined)
    return `${name} ${subject} (key: ${quoteBlank(result.key)})`;
  const showsSubject = name === 'produce' || name === 'effect' || name === 'respond';
  if (showsSubject && subject) return `${name} ${subject}`;
  return name === 'sql' && sql ? statementName(sql.text) : name;
}

/** An operation's name in one word, such as `INSERT` or `produce`. */
export function operationKeyword({ name, sql }: OperationDone): string {
  return name === 'sql' && sql ? statementKeyword(sql.text) : name;
}

/** A short summary of the server's reply. Empty if the reply has nothing to show. */
export function replyText(operation: OperationDone, world: WorldState, format: Formatter): string {
  const { name, result } = operation;
  const { reply } = format.wording;
  const position = (record: RecordRef) =>
    reply.offset(record.offset) + partitionNote(record, world, format) + transactionNote(record, world, format);
  if (name === 'fetch') {
    const describeRecord = (record: RecordRef) =>
      format.words.recordAt(
        record.event === null ? describeRecordContent(record, world, format) : format.record(record),
        position(record),
      );
    return truncatedList(fetchedRecords(operation), describeRecord, format) || emptyFetchText(operation, world, format);
  }
  switch (result?.kind) {
    case 'record':
      return result.record ? sentRecordPosition(result.record, world, format) : '';
    case 'offset':
      return partitionNote(result, world, format).trim();
    case 'transaction':
      return isEmptyTransaction(operation) ? format.wording.kafka.emptyTransaction : '';
    case 'changes':
      return result.transactions === 0 ? reply.nothingNew : reply.changes(result.transactions);
    case 'effect':
      return typeof operation.values?.[0] === 'string' ? quoteBlank(operation.values[0]) : '';
    case 'position':
      return reply.confirmed(result.position);
    case 'sql':
      return sqlReplyText(operation, result, format);
    default:
      return '';
  }
}

function emptyFetchText(operation: OperationDone, world: WorldState, format: Formatter): string {
  const reason = emptyFetchReason(operation);
  const { nothingNew } = format.wording.reply;
  return reason ? `${nothingNew} (${describeEmptyFetch(reason, operation, world, format)})` : nothingNew;
}

function describeEmptyFetch(
  reason: EmptyFetchReason,
  { rebalanceTime }: OperationDone,
  world: WorldState,
  format: Formatter,
): string {
  const { words, wording } = format;
  const { emptyFetchReasons } = wording.kafka;
  switch (reason.kind) {
    case 'rebalance':
      return describeRebalance(reason.group, assertDefined(rebalanceTime, 'time of the rebalance'))[format.language];
    case 'replication':
      return words.awaitsReplication(wording.reply.offset(reason.offset) + partitionNote(reason, world, format));
    case 'transaction': {
      // A seek may have moved the consumer past the last stable offset.
      const { lastStableOffset } = world.partition(reason.topic, reason.partition);
      return emptyFetchReasons.transaction(
        Math.min(lastStableOffset, reason.offset),
        partitionNote(reason, world, format),
      );
    }
    case 'pending-offset':
      return emptyFetchReasons[reason.kind];
    default:
      return emptyFetchReasons[reason.kind](logName(reason, world, format, 'inside'));
  }
}

function sentRecordPosition(record: RecordRef, world: WorldState, format: Formatter): string {
  const note =
    partitionNote(record, world, format) ||
    (isPartitioned(record, world) ? ` ${format.words.inPartition(record.partition)}` : '');
  return format.wording.reply.offset(record.offset) + note + transactionNote(record, world, format);
}

function sqlReplyText({ name, subject }: OperationDone, { tag, columns, rows }: SqlResult, format: Formatter): string {
  const { words } = format;
  const count = parseRowCount(tag);
  if (statementKindOf(name) === 'marker') return count ? words.newEvent : words.duplicateEvent;
  if (count === null) return '';
  if (count === 0 && !tag.startsWith('SELECT')) return words.nothingChanged;
  const isActorStatement = subject !== null;
  const hasOnlyUnnamedColumn = columns.join() === '?column?';
  if (isActorStatement || count === 0 || hasOnlyUnnamedColumn) return words.rows(count);
  if (columns.length === 0) return count === 1 ? '' : words.rows(count);
  // List the rows of a program's query by id, if there is an id column.
  const idColumn = columns.indexOf(columns.includes('event_id') ? 'event_id' : 'id');
  const formatRow = (row: Row) => `(${row.map((value) => format.inlineValue(value)).join(', ')})`;
  if (idColumn < 0) return `${words.rows(count)} ${truncatedList(rows, formatRow, format)}`;
  return truncatedList(rows, (row) => format.inlineValue(row[idColumn] ?? null), format);
}

/** The error code, followed by its condition name and constraint if known. */
export function errorText({ error }: OperationDone): string {
  if (!error) return '';
  const { code, constraint } = error;
  const name = Object.hasOwn(conditionNames, code) ? conditionNames[code] : null;
  return [code, name, constraint && `(${constraint})`].filter(Boolean).join(' ');
}

/** Describes an error that the Kafka client raised without sending a request, and its reason. */
export function clientRejectionText(operation: OperationDone, { wording }: Formatter): string {
  const reason = clientRejectionReason(operation, wording.kafka);
  return errorText(operation) + (reason ? ` (${reason})` : '');
}

function clientRejectionReason({ name, error }: OperationDone, kafka: Formatter['wording']['kafka']): string | null {
  if (name === 'pause' || name === 'resume') return kafka.notAssigned;
  const state = error?.producerState;
  const isAboutState =
    error?.code === 'IllegalStateException' || state === 'abortable-error' || state === 'fatal-error';
  if (!state || !isAboutState) return null;
  return name === 'init-transactions' && state === 'ready' ? kafka.initializedTwice : kafka.producerStates[state];
}

export function describeCause(operation: OperationDone, { words, wording, language }: Formatter): string {
  const { fault, server, client, arrived } = operation;
  if (operation.name === 'respond' && client === 'no-reply') return wording.moments.response.lost;
  if (fault && 'connection' in fault) return words.timedOut;
  if (fault && isLocalCall(operation.name))
    return effectOnRequest(fault.kind) === 'unsent' ? words.crashesBeforeCall : words.crashesAfterCall;
  if (operation.attempt === 'timed-out' && server !== 'refused') return '';
  const note = fault && faultTexts[fault.kind].note;
  const hitsMissingReply = isOneWay(operation) && hasReachedServer(operation);
  if (note && !arrived && !hitsMissingReply) return note[language];
  if (client === 'error' && operation.error?.code === 'REQUEST_TIMED_OUT') return words.deliveryTimedOut;
  const failedWithoutExecuting = client === 'error' && server !== 'done';
  if (server === 'refused' || failedWithoutExecuting) {
    const meaning = fault ? undefined : new Map(Object.entries(wording.kafka.errors)).get(operation.error?.code ?? '');
    return wording.reply.error(errorText(operation)) + (meaning ? ` (${meaning})` : '');
  }
  const looksSuccessful = client === 'ok' && server === 'done';
  if (client === 'error' || looksSuccessful) return words.rolledBackInstead;
  if (server === 'pending' && client === 'waiting') return words.followsDelayed;
  if (server === 'nothing')
    return isKafkaOperation(operation.name) ? wording.background.brokerDown : wording.background.postgresDown;
  return arrived ? '' : words.notReplicated;
}

/** The reply in a few words, whether or not the client got it. */
export function summarizeReply({ operation, world }: Request, format: Formatter): string {
  const { result } = operation;
  if (result?.kind === 'offset')
    return format.wording.reply.offset(result.offset) + partitionNote(result, world, format);
  if (result?.kind === 'offsets')
    return truncatedList(
      result.offsets,
      (position) => format.wording.reply.offset(position.offset) + partitionNote(position, world, format),
      format,
    );
  return replyText({ ...operation, client: 'ok' }, world, format);
}
