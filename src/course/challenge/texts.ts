// Messages that explain why a challenge was not won, shared by the terminal, the page and `test`.

import type { LocalText } from '../../common/model/text.ts';

export function joinSentences(...sentences: readonly LocalText[]): LocalText {
  return { en: sentences.map(({ en }) => en).join(' '), ru: sentences.map(({ ru }) => ru).join(' ') };
}

export const challengeTexts = {
  orderRefused: {
    en: 'The simulator cannot run the statements in this order, so there is no verdict. Try another order.',
    ru: 'Симулятор не может выполнить запросы в таком порядке, поэтому вердикта нет. Попробуйте другой порядок.',
  },
  lateLock: (why: { readonly en: string; readonly ru: string }) => ({
    en: `${why.en} A statement can get a lock just after its holder commits, and still use what it read before. To show this timing, the replay makes your lock wait.`,
    ru: `${why.ru} Запрос может получить блокировку сразу после чужого коммита, но работать с данными, прочитанными до него. Чтобы показать этот момент, в прогоне ваша блокировка заменена на ждущую.`,
  }),
  stopped: { en: 'The attack was stopped before it finished.', ru: 'Атака остановлена до конца перебора.' },
  unchecked: (name: string) => ({
    en: `The invariant ${name} had nothing to check in this run, so the code is incomplete.`,
    ru: `Инварианту ${name} в этом прогоне нечего проверять: код не выполняет нужную работу.`,
  }),
  tooLong: (max: number) => ({
    en: `the text may have at most ${max} characters`,
    ru: `в тексте может быть не больше ${max} символов`,
  }),
  keepCommand: (operation: string) => ({
    en: `the challenge tests the operation "${operation}", but no line of the code performs it`,
    ru: `задача проверяет операцию «${operation}», но в коде нет строки, которая её выполняет`,
  }),
  postgres: (message: string) => ({ en: `PostgreSQL says: ${message}`, ru: `PostgreSQL отвечает: ${message}` }),
  openTransaction: (process: string) => ({
    en: `But one code path in ${process} has a BEGIN without a COMMIT or ROLLBACK. The simulator rolls back for you when the code ends. In a real program, the transaction would stay open and hold its locks.`,
    ru: `Но в одной из веток кода ${process} после BEGIN нет ни COMMIT, ни ROLLBACK. Здесь транзакцию за вас откатывает симулятор. В настоящей программе она осталась бы открытой и держала бы блокировки.`,
  }),
  noOffsetCommit: (process: string) => ({
    en: `${process} reached the end of its code without "commit offset". The record is redelivered after every restart.`,
    ru: `${process} дошёл до конца кода, не выполнив «commit offset». Запись приходит снова после каждого перезапуска.`,
  }),
  failsAgain: (line: number, process: string, why: { readonly en: string; readonly ru: string }) => ({
    en: `Line ${line} in ${process} fails again on every retry. ${why.en}`,
    ru: `Строка ${line} в ${process} снова падает при каждом ретрае. ${why.ru}`,
  }),
  hiddenFailsAgain: (process: string) => ({
    en: `${process}, which you cannot change, fails on every attempt.`,
    ru: `${process}, который менять нельзя, падает при каждой попытке.`,
  }),
  hiddenFails: (process: string) => ({
    en: `${process} cannot do its work with your solution.`,
    ru: `С вашим решением ${process} не может выполнить свою работу.`,
  }),
  hiddenRejected: (process: string) => ({
    en: `${process}, which you cannot change, needs something that your solution does not provide.`,
    ru: `В вашем решении нет того, что нужно ${process}, а его код менять нельзя.`,
  }),
  sentWithout: (sender: string, field: string, record: string) => ({
    en: `${sender} sent a record without ${field}: ${record}.`,
    ru: `${sender} отправил запись без поля ${field}: ${record}.`,
  }),
  sentColumns: (sendLine: number, queryLine: number) => ({
    en: `Line ${sendLine} sends only the columns that line ${queryLine} returns.`,
    ru: `Строка ${sendLine} отправляет только те колонки, которые вернул запрос в строке ${queryLine}.`,
  }),
  needsField: (process: string) => ({
    en: `${process} cannot handle a record without that field.`,
    ru: `Без этого поля ${process} не может обработать запись.`,
  }),
  noTable: (database: string, table: string) => ({
    en: `the schema of ${database} has no table "${table}"`,
    ru: `в схеме ${database} нет таблицы «${table}»`,
  }),
  keepTables: (problem: { readonly en: string; readonly ru: string }) => ({
    en: `keep the tables that the challenge checks: ${problem.en}`,
    ru: `таблицы, по которым проверяется решение, нужно сохранить: ${problem.ru}`,
  }),
  startWins: { en: 'The challenge is won without any changes.', ru: 'Задача решена без единого изменения.' },
  startCannotRun: {
    en: 'The unmodified challenge gets no verdict.',
    ru: 'Проверка исходной версии задачи не дала результата.',
  },
  withheld: {
    en: "This copy has no solution to test. Test the author's file instead.",
    ru: 'В этой копии нет решения, поэтому тестировать нечего. Запустите тест на файле автора.',
  },
  solutionLoses: { en: "The author's solution does not win.", ru: 'Решение автора не проходит проверку.' },
  shorter: (moves: string) => ({
    en: `The goal can be reached in fewer moves than the author's solution: ${moves}.`,
    ru: `Цель достигается за меньшее число ходов, чем у автора: ${moves}.`,
  }),
};
