import {
  type BuiltInOperation,
  isKafkaOperation,
  isSqlOperation,
  type Operation,
} from '../../../common/model/names.ts';
import type { StatementKind } from '../../../common/model/operations.ts';
import { recordName } from '../../../common/model/record.ts';
import { responseText } from '../../../common/model/response.ts';
import { parseRowCount } from '../../../common/model/sql.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { statementKindOf } from '../../programs/operations.ts';
import type { OperationDone, RecordRef } from '../../trace/event.ts';
import { storedLimits } from '../limits.ts';

type Reply = readonly [reply: string, note?: string];

const results: Readonly<Record<BuiltInOperation | StatementKind, string>> = {
  begin: 'a transaction',
  commit: 'committed',
  rollback: 'rolled back',
  sql: 'done',
  fetch: 'answered',
  'commit-offset': 'the offset',
  produce: 'the record',
  join: 'the request to join',
  leave: 'the member gone',
  'init-transactions': 'a new epoch',
  'begin-transaction': 'nothing',
  pause: 'nothing',
  resume: 'nothing',
  'send-offsets': 'the offsets, not committed',
  'commit-transaction': 'committed',
  'abort-transaction': 'aborted',
  'read-changes': 'answered',
  confirm: 'the position',
  effect: 'the effect',
  respond: 'responded',
  wait: 'nothing',
  marker: 'done, not committed',
  insert: 'done, not committed',
  update: 'done, not committed',
  poll: 'answered',
  other: 'done',
};
/** With acks=0, a send succeeds although the broker does not have the record. */
const undelivered = {
  nothing: 'no ack is expected; the server has: nothing',
  pending: 'no ack is expected; the server has nothing of it yet',
};
const rolledBackInstead = 'the answer was ROLLBACK: the transaction had been aborted';

/** Completes "the server has: ..." for an operation that the server has executed. */
export function serverHas(operation: Operation): string {
  return results[statementKindOf(operation) ?? (operation as BuiltInOperation)];
}

/** Describes an operation as the client saw it. */
export function replyOf(event: OperationDone): Reply {
  const { name, result, error, server, blockedBy } = event;
  let serverState = 'nothing';
  if (result?.kind === 'offset') serverState = `offset ${result.offset}`;
  else if (server === 'done') serverState = serverHas(name);
  const bothSides = `the client knows nothing; the server has: ${serverState}`;
  // The violated constraint, or else the Kafka client's exception unless it repeats the error code.
  const exceptionName = error?.exception === error?.code ? '' : (error?.exception ?? '');
  const errorDetail = error?.constraint ?? exceptionName;
  const producerState = error?.producerState && `producer state: ${error.producerState}`;
  if (result?.kind === 'response')
    return event.client === 'ok' ? [responseText(result)] : ['lost', `the client does not get ${responseText(result)}`];
  switch (event.client) {
    case 'ok': {
      const isErrorHidden = error?.exception === null;
      if (!isErrorHidden) return successReply(event);
      const [reply] = successReply(event);
      return [reply, 'the application sees no error'];
    }
    case 'error':
      return [`error ${error?.code ?? ''}`, server === 'done' ? rolledBackInstead : errorDetail];
    case 'no-reply':
      if (event.fault !== null || server !== 'nothing') return ['no reply', bothSides];
      return ['no reply', isKafkaOperation(name) ? 'the broker is down' : 'PostgreSQL is down'];
    case 'crashed':
      return ['dies', `the process is gone; the server has: ${serverState}`];
    case 'not-sent':
      return [
        'not sent',
        isSqlOperation(name)
          ? 'the session is gone'
          : [error?.code, errorDetail, producerState].filter(Boolean).join('; '),
      ];
    case 'waiting':
      if (event.attempt === 'lost') return ['no reply', bothSides];
      if (server === 'nothing') return ['waits', 'the broker is down'];
      if (server === 'refused' && event.fault === null) return ['waits', `the client retries after ${error?.code}`];
      if (blockedBy) return [`blocked (by ${blockedBy.map(escapeControlChars).join(', ')})`];
      return ['under way', server === 'pending' ? 'the server has nothing of it yet' : bothSides];
  }
}

function successReply({ name, result, subject, server }: OperationDone): Reply {
  if (result?.kind === 'transaction' && server === 'nothing')
    return ['ok', 'the transaction is empty: nothing is sent'];
  if (result?.kind === 'offsets') return [`offset ${result.offsets.map(({ offset }) => offset).join(', ')}`];
  const label = (record: RecordRef) => recordName(record) + (record.event === null ? '' : ` ${record.event}`);
  if (result?.kind === 'record') {
    if (!result.record) return ['nothing new'];
    if (result.batch && !result.isFromBatch)
      return [label(result.record), `the first of a batch of ${result.batch.length}`];
    if (result.isFromBatch) return [label(result.record), 'from the batch'];
    if (server === 'nothing' || server === 'pending') return ['sent', undelivered[server]];
    return [name === 'produce' ? `acked ${recordName(result.record)}` : label(result.record)];
  }
  if (result?.kind === 'records') {
    const shown = result.records.slice(0, storedLimits.records).map(label);
    const omitted = result.records.length - shown.length;
    return [(shown.join(', ') || 'nothing new') + (omitted > 0 ? ` ... ${omitted}` : '')];
  }
  if (result?.kind === 'changes') {
    const count = result.transactions;
    return [count === 0 ? 'nothing new' : `${count} ${count === 1 ? 'transaction' : 'transactions'}`];
  }
  if (result?.kind === 'effect' && result.key !== undefined)
    return ['ok', `key ${result.key}${result.isRepeat ? ' is known: not applied again' : ''}`];
  if (result?.kind === 'wait') return result.endedBy ? ['ends at once', result.endedBy] : ['sleeps'];
  if (result?.kind === 'position') return [`position ${result.position}`];
  if (result?.kind === 'offset') return [`offset ${result.offset}`];
  if (result?.kind !== 'sql') return ['ok'];
  if (statementKindOf(name) === 'poll') return [result.rows.length === 0 ? 'nothing new' : result.tag];
  // Show PostgreSQL's command tag for an actor's statement. A program's statement has no subject.
  if (subject !== null) return [result.tag, name === 'commit' && result.tag === 'ROLLBACK' ? rolledBackInstead : ''];
  if (statementKindOf(name) !== 'marker') return ['ok'];
  return parseRowCount(result.tag)
    ? ['true', 'the marker is new, not yet committed']
    : ['false', 'no row came back: the marker is there already'];
}
