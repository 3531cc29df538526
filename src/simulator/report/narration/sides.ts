// Describes an operation from the client's and the server's point of view.

import { effectOnRequest } from '../../../common/model/fault.ts';
import { isCommit, isKafkaOperation, isLocalCall, TRANSACTION_OPERATIONS } from '../../../common/model/names.ts';
import { parseRowCount } from '../../../common/model/sql.ts';
import { selectsOnConflict } from '../../../servers/postgres/sql/statement.ts';
import type { Wording } from '../../messages/wordings.ts';
import { statementKindOf } from '../../programs/operations.ts';
import type { OperationDone, ServerView } from '../../trace/event.ts';
import { fetchedRecords, isFromBatch } from '../../trace/fetched-records.ts';
import { isOneWay } from '../../trace/step-facts.ts';
import type { Formatter } from '../formatter.ts';
import { describeKey } from './inline-code.ts';
import type { Request } from './moment.ts';
import { errorText, hasReachedServer, isEmptyTransaction, operationKeyword, summarizeReply } from './reply.ts';

export interface OperationFacts extends Request {
  /** The session's transaction after the operation. It is `lost` if it was rolled back because the session ended. */
  readonly transaction: 'none' | 'open' | 'ended' | 'lost';
}

type Messages = Wording['moments'];

/**
 * Returns the server's view. For `acks=0` it must be inferred, because the operation does not record whether the broker
 * stored the record.
 */
export function serverView({ operation, appended }: Request): ServerView {
  if (!isOneWay(operation) || !hasReachedServer(operation)) return operation.server;
  return appended ? 'done' : 'refused';
}

/** Describes the client's and the server's view of a failed operation in one line. */
export function describeBothViews(operation: OperationDone, format: Formatter): string {
  if (operation.name === 'respond') return format.wording.moments.response.clientUnsure;
  return `${clientSide(operation, format)}; ${serverSide(operation, format)}`;
}

function clientSide({ actor, attempt, client, error, name, server }: OperationDone, { words }: Formatter): string {
  if (attempt === 'lost') return words.client.knowsNothing;
  const isUnansweredFetch = client === 'no-reply' && name === 'fetch';
  if (client === 'ok' || isUnansweredFetch) return words.client.noError;
  if (server === 'refused' && client === 'error' && error?.exception === 'TimeoutException')
    return words.client.timesOut;
  if (client === 'error') return words.client.gets(error?.exception ?? null);
  if (client === 'crashed') return words.client.dead(actor);
  return client === 'waiting' ? words.client.waits : words.client.knowsNothing;
}

function serverSide({ name, server, result }: OperationDone, { words }: Formatter): string {
  const serverName = isKafkaOperation(name) ? words.broker : words.server.name;
  const repliedRollback = result?.kind === 'sql' && result.tag === 'ROLLBACK';
  if (isCommit(name) && (server === 'refused' || repliedRollback)) return words.server.done(serverName, 'rollback');
  if (server !== 'done' && !isLocalCall(name)) return words.server[server](serverName);
  return result?.kind === 'offset'
    ? words.server.offset(serverName, result.offset)
    : words.server.done(serverName, name);
}

/**
 * Whether the client's and the server's views differ. They agree if the request was never sent or the reply arrived.
 */
export function viewsDiffer(operation: OperationDone): boolean {
  const { client, server, fault, error } = operation;
  if (client === 'not-sent' || isLocalCall(operation.name) || isEmptyTransaction(operation)) return false;
  if (isFromBatch(operation)) return false;
  if (operation.attempt === 'lost') return true;
  if (client === 'ok') return server !== 'done';
  if (client === 'error') return error?.exception === 'TimeoutException';
  if (client === 'waiting') return server === 'done' || server === 'refused';
  return effectOnRequest(fault?.kind) !== 'unsent';
}

export function describeClientView(facts: OperationFacts, format: Formatter): string {
  const { operation } = facts;
  const words = format.wording.moments;
  const { client } = words;
  if (isOneWay(operation)) return client.sent;
  if (isFromBatch(operation)) return describeReceivedReply(facts, words, format);
  switch (operation.attempt === 'lost' ? 'no-reply' : operation.client) {
    case 'crashed':
      return client.crashed;
    case 'waiting':
      return client.waiting;
    case 'not-sent':
      return client.notSent(operationKeyword(operation));
    case 'error':
      return client.error(operation.error?.exception ?? errorText(operation));
    case 'no-reply':
      if (operation.name === 'fetch') return client.noRecords;
      if (operation.name === 'produce') return client.unknownRecord;
      return operation.name === 'commit' || operation.name === 'commit-transaction'
        ? client.unknownCommit
        : client.unknown(operationKeyword(operation));
    case 'ok':
      return operation.server === 'done' ? describeReceivedReply(facts, words, format) : client.noError;
  }
}

function describeReceivedReply(facts: OperationFacts, words: Messages, format: Formatter): string {
  const { operation } = facts;
  const { name, result } = operation;
  const tag = result?.kind === 'sql' ? result.tag : '';
  if (name === 'fetch' && fetchedRecords(operation).length === 0) return words.client.noRecords;
  if (name === 'produce' && result?.kind === 'record' && !result.record) return words.client.sent;
  if (statementKindOf(name) === 'marker') return parseRowCount(tag) ? words.client.newEvent : words.client.markerKnown;
  if (name === 'rollback' && facts.transaction === 'none') return words.client.got(tag);
  return isRead(operation) ? words.client.got(readText(facts, words, format)) : resultText(facts, words, format);
}

export function describeServerView(facts: OperationFacts, format: Formatter): string {
  const words = format.wording.moments;
  const { name, server, blockedBy = [] } = facts.operation;
  if (isEmptyTransaction(facts.operation)) return format.wording.kafka.nothingToSend;
  if (facts.transaction === 'lost') return words.server.rolledBack;
  if (isFromBatch(facts.operation)) return words.server.notAsked;
  if (isOneWay(facts.operation) && hasReachedServer(facts.operation))
    return serverView(facts) === 'done' ? words.server.stored : words.server.refused;
  switch (server) {
    case 'nothing':
      return words.server.nothing(operationKeyword(facts.operation));
    case 'pending':
      return words.server.pending;
    case 'blocked':
      return words.server.blocked(blockedBy.join(', '));
    case 'refused':
      if (facts.transaction === 'open' && !isKafkaOperation(name)) return words.server.aborted;
      return isCommit(name) ? words.server.rolledBack : words.server.refused;
    case 'done':
      return resultText(facts, words, format);
  }
}

function isRead({ name, sql, result }: OperationDone): boolean {
  if (name === 'fetch' || name === 'read-changes') return true;
  return result?.kind === 'sql' && (/^(?:SELECT|FETCH) /.test(result.tag) || selectsOnConflict(sql?.text ?? ''));
}

/** Describes a read result. A batch is only counted, because the moment's sentence already lists its records. */
function readText(facts: OperationFacts, { server }: Messages, format: Formatter): string {
  const { result } = facts.operation;
  if (result?.kind === 'record' && result.batch && !result.isFromBatch) return server.records(result.batch.length);
  return result?.kind === 'records' && result.records.length > 1
    ? server.records(result.records.length)
    : summarizeReply(facts, format);
}

function resultText(facts: OperationFacts, words: Messages, format: Formatter): string {
  const { name, result } = facts.operation;
  const { server } = words;
  const reply = summarizeReply(facts, format);
  if (isRead(facts.operation)) return server.returned(readText(facts, words, format));
  const transactionCall = TRANSACTION_OPERATIONS.find((operation) => operation === name);
  if (transactionCall) return format.wording.kafka.serverStates[transactionCall];
  switch (result?.kind) {
    case 'sql':
      return sqlResultText(result.tag, facts, words);
    case 'record':
    case 'offset':
    case 'position':
      return reply === '' ? server.done : server[result.kind](reply);
    case 'membership':
      return name === 'join' ? server.joined : server.left;
    case 'effect':
      return result.isRepeat ? describeKey(facts.operation, format) : server.effect;
    default:
      return server.done;
  }
}

function sqlResultText(tag: string, { operation, transaction }: OperationFacts, { server }: Messages): string {
  const { name } = operation;
  if (name === 'begin') return server.begun;
  if (isCommit(name) || name === 'rollback') {
    if (transaction === 'none') return server.noTransaction;
    return tag === 'COMMIT' ? server.committed : server.rolledBack;
  }
  const count = parseRowCount(tag);
  if (count === null) return server.done;
  if (count === 0) return statementKindOf(name) === 'marker' ? server.markerKnown : server.unchanged;
  return transaction === 'open' ? server.uncommitted : server.written;
}
