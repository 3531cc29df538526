// What a losing solution lacks, compared with the author's. The sentences contain none of the author's code.

import type { LocalText } from '../../common/model/text.ts';

/** Something that a process does and others can see. A write counts once it is committed. */
export interface Action {
  readonly kind: 'write' | 'send' | 'effect' | 'commit-offset' | 'wait';
  /** The table or the external call; empty for the other kinds. */
  readonly name: string;
}

function describeAction({ kind, name }: Action): LocalText {
  return {
    write: { en: `commits a write to the table ${name}`, ru: `коммитит запись в таблицу ${name}` },
    send: { en: 'sends a record to Kafka', ru: 'отправляет запись в Kafka' },
    effect: { en: `calls ${name}`, ru: `вызывает ${name}` },
    'commit-offset': { en: 'commits the offset', ru: 'коммитит offset' },
    wait: { en: 'waits for a notification', ru: 'ждёт уведомления' },
  }[kind];
}

export const missingTexts = {
  secondProblem: (difference: LocalText): LocalText => ({
    en: `Besides the failure above, there may be a second problem. ${difference.en}`,
    ru: `Кроме ошибки выше, возможна и вторая проблема. ${difference.ru}`,
  }),
  never: (process: string, action: Action): LocalText => ({
    en: `In the runs of your solution, ${process} never ${describeAction(action).en}. In the author's, it does.`,
    ru: `В прогонах вашего решения ${process} ни разу не ${describeAction(action).ru}, а в авторском решении делает это.`,
  }),
  neverAfterError: (process: string, action: Action): LocalText => ({
    en: `After an error, ${process} never ${describeAction(action).en} in the runs of your solution. In the author's, it does.`,
    ru: `В прогонах вашего решения ${process} после ошибки ни разу не ${describeAction(action).ru}, а в авторском решении делает это.`,
  }),
  noTable: (process: string): LocalText => ({
    en: `In the author's solution, ${process} also writes to a table of its own. Yours has no such table.`,
    ru: `В авторском решении ${process} пишет ещё и в свою отдельную таблицу. В вашем такой таблицы нет.`,
  }),
  idleKey: (table: string, event: string): LocalText => ({
    en: `The table ${table} got two rows for ${event}, and no key rejected the second. In the author's solution, a key rejects a repeat.`,
    ru: `В таблицу ${table} попали две строки для ${event}, и никакой ключ не отклонил вторую. В авторском решении повтор отклоняется ключом.`,
  }),
  splitTransaction: (process: string, one: string, other: string): LocalText => ({
    en: `In your solution, ${process} commits its writes to ${one} and ${other} separately. In the author's, they share a transaction.`,
    ru: `В вашем решении ${process} коммитит записи в ${one} и ${other} по отдельности. В авторском у них общая транзакция.`,
  }),
  severalTransactions: (process: string, tables: readonly string[]): LocalText => ({
    en: `In your solution, ${process} writes to ${tables.join(', ')} in several transactions. In the author's, all its writes share one.`,
    ru: `В вашем решении ${process} пишет в ${tables.join(', ')} в нескольких транзакциях. В авторском у всех его записей одна транзакция.`,
  }),
  wrongOrder: (process: string, early: Action, late: Action): LocalText => ({
    en: `In your solution, ${process} ${describeAction(early).en} before it ${describeAction(late).en}. In the author's, it never does.`,
    ru: `В вашем решении ${process} ${describeAction(early).ru} раньше, чем ${describeAction(late).ru}. В авторском так не бывает.`,
  }),
} as const;
