import type { BuiltInOperation } from './names.ts';
import type { LocalText } from './text.ts';

/** The report texts for an operation whose reply the client never saw. */
export interface OperationDescription {
  /** Completes "PostgreSQL ..." or "the broker ...". */
  readonly done: LocalText;
  /** Never the first operation of a unit of work. A step that starts with this operation resumes a paused unit. */
  readonly isFollowUp?: true;
}

const localCall: OperationDescription = { done: { en: 'received no request', ru: 'не получал запроса' } };

export const builtInOperations: Readonly<Record<BuiltInOperation, OperationDescription>> = {
  begin: {
    done: { en: 'opened a transaction', ru: 'открыл транзакцию' },
  },
  commit: {
    done: { en: 'has committed', ru: 'закоммитил' },
    isFollowUp: true,
  },
  rollback: {
    done: { en: 'has rolled back', ru: 'откатил транзакцию' },
    isFollowUp: true,
  },
  sql: {
    done: { en: 'ran the statement', ru: 'выполнил запрос' },
  },
  fetch: {
    done: { en: 'replied', ru: 'ответил' },
  },
  'commit-offset': {
    done: { en: 'stored the offset', ru: 'сохранил offset' },
    isFollowUp: true,
  },
  produce: {
    done: { en: 'stored the record', ru: 'сохранил запись' },
  },
  join: {
    done: { en: 'received the join request', ru: 'получил запрос на вход в группу' },
  },
  leave: {
    done: { en: 'removed the member', ru: 'убрал участника из группы' },
  },
  'init-transactions': {
    done: { en: 'gave the producer a new epoch', ru: 'выдал продюсеру новую эпоху' },
  },
  'begin-transaction': localCall,
  pause: localCall,
  resume: localCall,
  'send-offsets': {
    done: { en: 'added the offset to the transaction', ru: 'добавил offset в транзакцию' },
    isFollowUp: true,
  },
  'commit-transaction': {
    done: { en: 'committed the transaction', ru: 'закоммитил транзакцию' },
    isFollowUp: true,
  },
  'abort-transaction': {
    done: { en: 'aborted the transaction', ru: 'отменил транзакцию' },
    isFollowUp: true,
  },
  'read-changes': {
    done: { en: 'replied', ru: 'ответил' },
  },
  confirm: {
    done: { en: 'stored the position', ru: 'сохранил позицию' },
  },
  effect: {
    done: { en: 'executed the call', ru: 'выполнил вызов' },
  },
  wait: localCall,
  respond: {
    done: { en: 'sent the response', ru: 'отправил ответ' },
    isFollowUp: true,
  },
};

/** The kinds of a program's named statements. Reports use the same texts for all statements of one kind. */
export const statementKinds = {
  /** Inserts an event id, and returns a row only if the id is new. */
  marker: {
    done: { en: 'ran the insert but did not commit', ru: 'выполнил INSERT, но не закоммитил' },
  },
  insert: {
    done: { en: 'inserted but did not commit', ru: 'выполнил INSERT, но не закоммитил' },
  },
  update: {
    done: { en: 'updated but did not commit', ru: 'выполнил UPDATE, но не закоммитил' },
  },
  /** Looks for work; an empty result means that there is none. */
  poll: {
    done: { en: 'replied', ru: 'ответил' },
  },
  other: builtInOperations.sql,
} satisfies Record<string, OperationDescription>;

export type StatementKind = keyof typeof statementKinds;
