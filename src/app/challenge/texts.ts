// Why a challenge is not won, in the words that the terminal, the page and `test` share.

const engineRefusals = {
  isolation: {
    en: 'it runs transactions side by side only at READ COMMITTED',
    ru: 'параллельные транзакции он выполняет только на уровне READ COMMITTED',
  },
  other: { en: 'it cannot run one of your statements here', ru: 'он не может выполнить здесь один из ваших запросов' },
};

export const challengeTexts = {
  cannotPlay: (reason: string) => {
    const why = reason === 'isolation' ? engineRefusals.isolation : engineRefusals.other;
    return {
      en: `The embedded PostgreSQL cannot play this solution: ${why.en}. It may well be right on a real server. Try another way.`,
      ru: `Встроенный PostgreSQL не может проиграть это решение: ${why.ru}. На настоящем сервере оно вполне может быть верным. Попробуйте другой способ.`,
    };
  },
  endless: {
    en: 'A statement or a loop does not end, or makes too much data, so there is no verdict.',
    ru: 'Какой-то запрос или цикл не заканчивается или создаёт слишком много данных, поэтому вердикта нет.',
  },
  tooLarge: {
    en: 'No attack has succeeded so far, but there are too many to try them all. Make the code shorter.',
    ru: 'Пока ни одна атака не удалась, но их слишком много, чтобы перебрать все. Сократите код.',
  },
  stopped: { en: 'The attack was stopped before its end.', ru: 'Атака остановлена до конца перебора.' },
  unchecked: (name: string) => ({
    en: `The run gives the rule ${name} nothing to check, so the code does too little.`,
    ru: `Правилу ${name} в этом прогоне нечего проверять: код делает слишком мало.`,
  }),
  tooLong: (most: number) => ({
    en: `the text may have at most ${most} characters`,
    ru: `в тексте может быть не больше ${most} символов`,
  }),
  noValue: (name: string, known: string) => ({
    en: `:${name} has no value here; there are ${known}, and the columns that an earlier statement has returned`,
    ru: `у :${name} здесь нет значения; есть ${known} и колонки, которые вернул один из прежних запросов`,
  }),
  noField: (name: string) => ({
    en: `:${name} has no value here; only a column that an earlier statement has returned has one`,
    ru: `у :${name} здесь нет значения; оно есть только у колонок, которые вернул один из прежних запросов`,
  }),
  postgres: (message: string) => ({ en: `PostgreSQL says: ${message}`, ru: `PostgreSQL отвечает: ${message}` }),
  openTransaction: (process: string) => ({
    en: `But on one way through the code of ${process}, BEGIN meets neither COMMIT nor ROLLBACK. Here the end of the code rolls back for you. In a real program, the transaction would stay open and keep its locks.`,
    ru: `Но на одном из путей в коде ${process} после BEGIN нет ни COMMIT, ни ROLLBACK. Здесь транзакцию за вас откатывает конец кода. В настоящей программе она осталась бы открытой и держала бы блокировки.`,
  }),
  noOffsetCommit: (process: string) => ({
    en: `${process} has come to the end of its code without "commit offset". The bookmark stays before this record, so it comes again after every restart.`,
    ru: `${process} дошёл до конца кода, не выполнив «commit offset». Закладка остаётся перед этой записью, и та приходит снова после каждого перезапуска.`,
  }),
  failsAgain: (line: number, process: string, why: { readonly en: string; readonly ru: string }) => ({
    en: `Line ${line} fails at every try, so ${process} gets no further. ${why.en}`,
    ru: `Строка ${line} падает при каждой попытке, поэтому ${process} застрял. ${why.ru}`,
  }),
  needed: (problem: string, isRussian: boolean) =>
    isRussian
      ? `таблицы, по которым судят, должны остаться: ${problem}`
      : `the tables that are judged must stay: ${problem}`,

  startWins: { en: 'The start of the challenge wins already.', ru: 'Задача выиграна уже в начальном виде.' },
  startCannotRun: {
    en: 'The start of the challenge gets no verdict.',
    ru: 'Начальный вид задачи не получает вердикта.',
  },
  solutionLoses: { en: "The author's solution does not win.", ru: 'Решение автора не выигрывает.' },
  shorter: (moves: string) => ({
    en: `Fewer moves than the author's reach the goal: ${moves}.`,
    ru: `Цель достигается за меньшее число ходов, чем у автора: ${moves}.`,
  }),
};
