import { limits } from '../../base/limits.js';
import { faultTexts } from '../../model/fault.js';
import { faultText } from '../../model/fault-text.js';
import type { LocalText } from '../../model/text.js';
import type { Message } from '../../picture/picture.js';
import type { OperationDone } from '../../trace/event.js';
import type { Formatter } from '../story/formatter.js';
import { causeOf, errorText, isImmediateSuccess, operationName } from '../story/operation.js';
import { sqlText } from '../story/sql.js';
import { serverOf } from './cast.js';
import type { MomentTexts } from './event-texts.js';
import { formats, localText, type PictureWords, sentence, sentences } from './local-text.js';
import { clientKnows, type OperationFacts, replyOf, serverHas, viewsDiffer } from './views.js';

export function operationMoment(facts: OperationFacts): MomentTexts {
  const moment = requestMoment(facts);
  const { name, client, server, result, subject } = facts.operation;
  // With acks=0 the client reports success and offset -1, even for a record that the broker rejects.
  const isOneWay =
    name === 'produce' &&
    client === 'ok' &&
    (server === 'refused' || (result?.kind === 'record' && result.record?.offset === -1));
  if (!isOneWay) return moment;
  const isStored = facts.hasAppended || facts.wasExecuted;
  return {
    ...moment,
    text: sentence(({ does }) => does.produceOneWay(facts.session, subject ?? '')),
    message: {
      ...moment.message,
      server: isStored ? 'done' : 'refused',
      clientKnows: localText((words) => words.client.sent),
      serverHas: localText((words) => (isStored ? words.server.stored : words.server.refused)),
      differs: true,
      oneWay: true,
    },
  };
}

function requestMoment(facts: OperationFacts): MomentTexts & { readonly message: Message } {
  const { operation, database } = facts;
  const { id, arrived, actor, name, subject, sql, fault, client, server, blockedBy, result } = operation;
  const label =
    name === 'sql'
      ? operationName(operation).replace(/ .*/, '')
      : (name === 'effect' && subject?.split(' ')[0]) || name;
  const request = sql
    ? sqlText(sql)
    : operationName(operation) + (result?.kind === 'offset' ? ` ${result.offset}` : '');
  return {
    actor,
    label: localText(() => label),
    text: sentence((words, format) =>
      (isImmediateSuccess(operation) ? successText : failureText)(facts, words, format),
    ),
    notes: [...returnedRows(operation), ...duplicateNote(facts)],
    message: {
      id,
      late: arrived,
      operation: name,
      to: serverOf(name, database),
      request: formats.en.truncate(request),
      fault: fault && faultText(fault),
      client,
      server,
      clientKnows: localText((words, format) => clientKnows(facts, words, format)),
      serverHas: localText((words, format) => serverHas(facts, words, format)),
      differs: viewsDiffer(operation),
      ...(blockedBy && { blockedBy }),
    },
  };
}

function successText(facts: OperationFacts, { does }: PictureWords, format: Formatter): string {
  const { operation, session } = facts;
  const { name, subject } = operation;
  const reply = replyOf(facts, format);
  if (name === 'begin') return does.begin(session);
  if (name === 'commit') return does.commit(session);
  if (name === 'rollback') return does.rollback(session);
  if (name === 'join') return does.join(session);
  if (name === 'leave') return does.leave(session);
  if (name === 'fetch') return does.fetch(session, reply);
  if (name === 'effect') return does.effect(session, subject?.endsWith(reply) ? subject : `${subject} ${reply}`);
  if (reply === '') return does.run(session, operationName(operation));
  if (name === 'produce') return does.produce(session, subject ?? '', reply);
  if (name === 'commit-offset') return does.commitOffset(session, reply);
  return `${does.run(session, operationName(operation))} → ${reply}`;
}

/** Describes a failed, waiting or late operation. */
function failureText(facts: OperationFacts, { does }: PictureWords, format: Formatter): string {
  const { operation, session } = facts;
  const { client, server, blockedBy, fault, arrived, resumed, sql } = operation;
  const { words } = format;
  const name = operationName(operation);
  if (client === 'waiting' && blockedBy) return does.wait(session, name, blockedBy.join(', '));
  if (client === 'not-sent' && operation.name === 'rollback') return does.cannotRollBack(session);
  if (client === 'not-sent') return does.cannotSend(session, name, sql ? words.connectionGone : errorText(operation));
  if (arrived) {
    const isReply = (facts.wasExecuted || fault?.kind === 'late-reply') && (client === 'ok' || client === 'error');
    const text = isReply
      ? does.getReply(session, name)
      : `${session}: ${(resumed === undefined ? words.endsLate : words.resumes)(name)}`;
    const result = isImmediateSuccess({ ...operation, arrived: false })
      ? replyOf(facts, format)
      : causeOf(operation, format);
    return result === '' ? text : `${text} → ${result}`;
  }
  if (fault?.kind === 'delay') return does.delay(session, name);
  const isUnsent = fault?.kind === 'crash-before' || fault?.kind === 'lost-request';
  // The sentences of the other faults say that the server has executed the request.
  if (fault && !('connection' in fault) && (isUnsent || (server === 'done' && fault.kind !== 'error')))
    return faultTexts[fault.kind].sentence(session, name)[format.language];
  return `${does.send(session, name)}: ${causeOf(operation, format)}`;
}

/** The rows that an actor's statement returned. */
function returnedRows({ result, subject, client }: OperationDone): LocalText[] {
  if (subject === null || client !== 'ok' || result?.kind !== 'sql') return [];
  const rows = result.rows
    .slice(0, limits.report.records)
    .map((row) =>
      localText((_, format) =>
        format.truncate(row.map((value, index) => `${result.columns[index]} = ${format.value(value)}`).join(', ')),
      ),
    );
  const omitted = result.rows.length - rows.length;
  return omitted > 0 ? [...rows, localText((_, { wording }) => wording.furtherItems(omitted))] : rows;
}

function duplicateNote({ operation: { name, result }, world }: OperationFacts): LocalText[] {
  if (name !== 'produce' || result?.kind !== 'record' || !result.record?.event) return [];
  const { event, topic, partition, offset } = result.record;
  const copies = world.recordsOf(event);
  const first = copies.find((copy) => copy.topic === topic && copy.partition === partition);
  const last = copies.at(-1);
  if (!first || first.offset >= offset || last?.offset !== offset) return [];
  return sentences((_, { words }) => [words.repeats(first.offset, first.value === last.value)]);
}
