import { isSqlOperation } from '../../model/names.js';
import { recordName } from '../../model/record.js';
import { rowCountOf } from '../../model/sql.js';
import { statementKindOf } from '../../programs/operations.js';
import { visible } from '../../text/visible.js';
import type { OperationDone } from '../../trace/event.js';
import type { Wording } from '../../wording/wordings.js';

export interface Reply {
  readonly reply: string;
  readonly note: string;
}

/** Describes an operation as the client saw it: a short reply and a note, which may be empty. */
export function replyOf(event: OperationDone, wording: Wording, maxRecords: number): Reply {
  const { reply, note } = wording;
  const server =
    event.result?.kind === 'offset'
      ? reply.offset(event.result.offset)
      : note.serverHas(event.name, event.server === 'done');
  // The violated constraint, or else the Kafka client's exception unless it repeats the error code.
  const errorDetail =
    event.error?.constraint ?? (event.error?.exception === event.error?.code ? '' : (event.error?.exception ?? ''));
  switch (event.client) {
    case 'ok': {
      const shown = successReply(event, wording, maxRecords);
      return event.error?.exception === null ? { ...shown, note: note.unseenError } : shown;
    }
    case 'error':
      if (event.server === 'done') return { reply: reply.error(event.error?.code ?? ''), note: note.rolledBackInstead };
      return { reply: reply.error(event.error?.code ?? ''), note: errorDetail };
    case 'no-reply':
      // No fault was injected, so the broker must be down.
      if (event.fault === null && event.server === 'nothing')
        return { reply: reply.noReply, note: wording.background.brokerDown };
      return { reply: reply.noReply, note: note.clientAndServer(server) };
    case 'crashed':
      return { reply: reply.crashed, note: note.died(server) };
    case 'not-sent':
      if (isSqlOperation(event.name)) return { reply: reply.notSent, note: note.sessionGone };
      return { reply: reply.notSent, note: [event.error?.code ?? '', errorDetail].filter(Boolean).join('; ') };
    case 'waiting':
      if (event.blockedBy) return { reply: reply.blocked(event.blockedBy.map(visible).join(', ')), note: '' };
      return { reply: reply.inFlight, note: event.server === 'pending' ? note.pending : note.clientAndServer(server) };
  }
}

/** Describes a successful reply. Lists at most `limit` records. */
function successReply({ name, result, subject }: OperationDone, { reply, note }: Wording, limit: number): Reply {
  if (result?.kind === 'record') {
    if (!result.record) return { reply: reply.nothingNew, note: '' };
    const position = recordName(result.record);
    if (name === 'produce') return { reply: `${reply.acked} ${position}`, note: '' };
    return { reply: result.record.event === null ? position : `${position} ${result.record.event}`, note: '' };
  }
  if (result?.kind === 'records') {
    const labels = result.records.map(
      (record) => recordName(record) + (record.event === null ? '' : ` ${record.event}`),
    );
    const shown = labels.slice(0, limit);
    const omitted = labels.length - shown.length;
    return {
      reply: labels.length === 0 ? reply.nothingNew : shown.join(', ') + (omitted > 0 ? ` ... ${omitted}` : ''),
      note: '',
    };
  }
  if (result?.kind === 'changes') {
    return { reply: result.transactions === 0 ? reply.nothingNew : reply.changes(result.transactions), note: '' };
  }
  if (result?.kind === 'position') return { reply: reply.confirmed(result.position), note: '' };
  if (result?.kind === 'offset') return { reply: reply.offset(result.offset), note: '' };
  if (statementKindOf(name) === 'poll' && result?.kind === 'sql') {
    return { reply: result.rows.length === 0 ? reply.nothingNew : result.tag, note: '' };
  }
  // Show PostgreSQL's command tag for an actor's statement. A program's statement has no subject.
  if (result?.kind === 'sql' && subject !== null) {
    const aborted = name === 'commit' && result.tag === 'ROLLBACK';
    return { reply: result.tag, note: aborted ? note.rolledBackInstead : '' };
  }
  if (statementKindOf(name) === 'marker' && result?.kind === 'sql') {
    return rowCountOf(result.tag)
      ? { reply: 'true', note: note.markerNew }
      : { reply: 'false', note: note.markerKnown };
  }
  return { reply: 'ok', note: '' };
}
