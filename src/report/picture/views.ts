// What the client knows about an operation, and what the server has.

import { rowCountOf } from '../../model/sql.js';
import { statementKindOf } from '../../programs/operations.js';
import type { OperationDone } from '../../trace/event.js';
import { fetchedRecords } from '../../trace/fetched-records.js';
import type { WorldState } from '../../trace/world-state.js';
import type { Formatter } from '../story/formatter.js';
import { errorText, partitionNote, replyText } from '../story/operation.js';
import type { PictureWords } from './local-text.js';

export interface OperationFacts {
  readonly operation: OperationDone;
  readonly world: WorldState;
  readonly session: string;
  readonly database: string;
  /** Whether an earlier moment has shown the execution, so that only the reply is left. */
  readonly wasExecuted: boolean;
  /** Whether a log gets a record in this moment. */
  readonly hasAppended: boolean;
  /** The session's transaction after the operation. It is `lost` if it was rolled back because the session ended. */
  readonly transaction: 'none' | 'open' | 'ended' | 'lost';
}

/** A client that has not sent a request, or has the server's reply, is in no doubt. */
export function viewsDiffer({ client, server, fault, error }: OperationDone): boolean {
  if (client === 'not-sent') return false;
  if (client === 'ok') return server !== 'done';
  if (client === 'error') return error?.exception === 'TimeoutException';
  if (client === 'waiting') return server === 'done' || server === 'refused';
  return fault?.kind !== 'crash-before';
}

export function clientKnows(facts: OperationFacts, words: PictureWords, format: Formatter): string {
  const { operation } = facts;
  const { client } = words;
  switch (operation.client) {
    case 'crashed':
    case 'waiting':
      return client[operation.client];
    case 'not-sent':
      return client.notSent(operation.name === 'sql' ? 'SQL' : operation.name);
    case 'error':
      return client.error(operation.error?.exception ?? errorText(operation));
    case 'no-reply':
      if (operation.name === 'fetch') return client.noRecords;
      if (operation.name === 'produce') return client.unknownRecord;
      return operation.name === 'commit' ? client.unknownCommit : client.unknown(operation.name);
    case 'ok':
      return operation.server === 'done' ? knownReply(facts, words, format) : client.noError;
  }
}

function knownReply(facts: OperationFacts, words: PictureWords, format: Formatter): string {
  const { operation } = facts;
  const { name, result } = operation;
  const tag = result?.kind === 'sql' ? result.tag : '';
  if (name === 'fetch' && fetchedRecords(operation).length === 0) return words.client.noRecords;
  if (name === 'produce' && result?.kind === 'record' && !result.record) return words.client.sent;
  if (statementKindOf(name) === 'marker') return rowCountOf(tag) ? words.client.markerNew : words.client.markerKnown;
  if (name === 'rollback' && facts.transaction === 'none') return words.client.got(tag);
  return isRead(operation) ? words.client.got(readText(facts, words, format)) : resultText(facts, words, format);
}

export function serverHas(facts: OperationFacts, words: PictureWords, format: Formatter): string {
  const { name, server, blockedBy = [] } = facts.operation;
  if (facts.transaction === 'lost') return words.server.rolledBack;
  switch (server) {
    case 'nothing':
      return words.server.nothing(name === 'sql' ? 'SQL' : name);
    case 'pending':
      return words.server.pending;
    case 'blocked':
      return words.server.blocked(blockedBy.join(', '));
    case 'refused':
      if (facts.transaction === 'open') return words.server.aborted;
      return name === 'commit' ? words.server.rolledBack : words.server.refused;
    case 'done':
      return resultText(facts, words, format);
  }
}

function isRead({ name, result }: OperationDone): boolean {
  return (
    name === 'fetch' || name === 'read-changes' || (result?.kind === 'sql' && /^(?:SELECT|FETCH) /.test(result.tag))
  );
}

/** The reply in a few words, whether or not the client got it. */
export function replyOf({ operation, world }: OperationFacts, format: Formatter): string {
  const { result } = operation;
  if (result?.kind === 'offset')
    return format.wording.reply.offset(result.offset) + partitionNote(result, world, format);
  return replyText({ ...operation, client: 'ok' }, world, format);
}

/** Counts the records of a batch, which the moment's sentence already lists. */
function readText(facts: OperationFacts, { server }: PictureWords, format: Formatter): string {
  const { result } = facts.operation;
  return result?.kind === 'records' && result.records.length > 1
    ? server.records(result.records.length)
    : replyOf(facts, format);
}

function resultText(facts: OperationFacts, words: PictureWords, format: Formatter): string {
  const { name, result } = facts.operation;
  const { server } = words;
  const reply = replyOf(facts, format);
  if (isRead(facts.operation)) return server.returned(readText(facts, words, format));
  switch (result?.kind) {
    case 'sql':
      return sqlResultText(result.tag, facts, words);
    case 'record':
    case 'offset':
    case 'position':
      return reply === '' ? server.done : server[result.kind](reply);
    case 'membership':
      return name === 'join' ? server.joined : server.left;
    default:
      return name === 'effect' ? server.effect : server.done;
  }
}

function sqlResultText(tag: string, { operation, transaction }: OperationFacts, { server }: PictureWords): string {
  const { name } = operation;
  if (name === 'begin') return server.begun;
  if (name === 'commit' || name === 'rollback') {
    if (transaction === 'none') return server.noTransaction;
    return tag === 'COMMIT' ? server.committed : server.rolledBack;
  }
  const count = rowCountOf(tag);
  if (count === null) return server.done;
  if (count === 0) return statementKindOf(name) === 'marker' ? server.markerKnown : server.unchanged;
  return transaction === 'open' ? server.uncommitted : server.written;
}
