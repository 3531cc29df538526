import type { BuiltInOperation } from './names.js';
import type { LocalText } from './text.js';

/** The report texts for an operation whose reply the client never saw. */
export interface OperationDescription {
  /** Completes "PostgreSQL ..." or "the broker ...". */
  readonly done: LocalText;
  /** Completes "the server has: ...". */
  readonly serverHas: LocalText;
  /** Never the first operation of a unit of work. A step that starts with this operation resumes a paused unit. */
  readonly isFollowUp?: true;
}

export const builtInOperations: Readonly<Record<BuiltInOperation, OperationDescription>> = {
  begin: {
    done: { en: 'has opened a transaction', ru: 'открыл транзакцию' },
    serverHas: { en: 'a transaction', ru: 'транзакция открыта' },
  },
  commit: {
    done: { en: 'has committed', ru: 'закоммитил' },
    serverHas: { en: 'committed', ru: 'закоммичено' },
    isFollowUp: true,
  },
  rollback: {
    done: { en: 'has rolled back', ru: 'откатил транзакцию' },
    serverHas: { en: 'rolled back', ru: 'откат' },
    isFollowUp: true,
  },
  sql: {
    done: { en: 'has run the statement', ru: 'выполнил запрос' },
    serverHas: { en: 'done', ru: 'выполнено' },
  },
  fetch: {
    done: { en: 'has answered', ru: 'ответил' },
    serverHas: { en: 'answered', ru: 'ответ отправлен' },
  },
  'commit-offset': {
    done: { en: 'has stored the offset', ru: 'сохранил offset' },
    serverHas: { en: 'the offset', ru: 'offset сохранён' },
    isFollowUp: true,
  },
  produce: {
    done: { en: 'has stored the record', ru: 'сохранил запись' },
    serverHas: { en: 'the record', ru: 'запись в логе' },
  },
  join: {
    done: { en: 'has got the request to join', ru: 'получил запрос на вход в группу' },
    serverHas: { en: 'the request to join', ru: 'запрос на вход в группу' },
  },
  leave: {
    done: { en: 'has removed the member', ru: 'убрал участника из группы' },
    serverHas: { en: 'the member gone', ru: 'участника больше нет' },
  },
  'read-changes': {
    done: { en: 'has answered', ru: 'ответил' },
    serverHas: { en: 'answered', ru: 'ответил' },
  },
  confirm: {
    done: { en: 'has stored the position', ru: 'сохранил позицию' },
    serverHas: { en: 'the position', ru: 'позиция' },
  },
  effect: {
    done: { en: 'has carried it out', ru: 'всё выполнил' },
    serverHas: { en: 'the effect', ru: 'эффект' },
  },
};

/** The kinds of a program's named statements. Reports use the same texts for all statements of one kind. */
export const statementKinds = {
  /** Inserts an event id, and returns a row only if the id is new. */
  marker: {
    done: { en: 'has run the insert, but not committed', ru: 'выполнил INSERT, но не закоммитил' },
    serverHas: { en: 'done, not committed', ru: 'выполнено, не закоммичено' },
  },
  insert: {
    done: { en: 'has inserted, but not committed', ru: 'выполнил INSERT, но не закоммитил' },
    serverHas: { en: 'done, not committed', ru: 'выполнено, не закоммичено' },
  },
  update: {
    done: { en: 'has updated, but not committed', ru: 'выполнил UPDATE, но не закоммитил' },
    serverHas: { en: 'done, not committed', ru: 'выполнено, не закоммичено' },
  },
  /** Looks for work; an empty result means that there is none. */
  poll: {
    done: { en: 'has answered', ru: 'ответил' },
    serverHas: { en: 'answered', ru: 'ответил' },
  },
  other: builtInOperations.sql,
} satisfies Record<string, OperationDescription>;

export type StatementKind = keyof typeof statementKinds;
