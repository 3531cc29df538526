import type * as en from './sandbox.en.ts';

const kinds = {
  processes: 'процессы',
  actors: 'акторы',
  events: 'события',
  databases: 'базы',
  faults: 'сбои',
} as const;

export const sandbox = {
  tryFirst: 'Попробуйте по порядку:',
  welcome: 'Песочница готова. Введите шаг или "help". Автодополнение — Tab.',
  commands: {
    help: 'показать справку',
    look: 'показать таблицы, топики и offset',
    judge: 'проверить инварианты, как в конце сценария',
    undo: 'отменить последний шаг',
    save: 'сохранить шаги как сценарий: save [файл]',
    quit: 'выйти (или Ctrl-D)',
  },
  steps: 'Вводите SQL или шаги, например:',
  guest: (database, group) => {
    const databaseNote = database ? `, SQL идёт в базу ${database}` : '';
    const groupNote = group ? `, offset коммитится в группу ${group}` : '';
    return `Вы — guest${databaseNote}${groupNote}.`;
  },
  notUnderstood: (line) => `Не понимаю "${line}".`,
  didYouMean: (line) => `Попробуйте: ${line}`,
  forExample: (line) => `Например: ${line}`,
  seeHelp: 'Примеры шагов и список имён — в "help".',
  availableNames: (kind, names) => `${kinds[kind]}: ${names}`,
  redeliveryHints: {
    next: (read) => `Чтобы получить запись ещё раз, введите "${read}".`,
    afterRestart: (process, restart, read) =>
      `${process} эту запись уже прочитал. Чтобы получить её снова, введите "${restart}", затем "${read}".`,
    never: (process, seek) =>
      `${process} не получит эту запись снова даже после перезапуска. Чтобы вернуться к ней, введите "${seek}".`,
  },
  undone: (step) => `Отменено: ${step}`,
  nothingToUndo: 'Отменять нечего.',
  nothingToSave: 'Сохранять пока нечего.',
  noInvariants: 'В этом сценарии нет инвариантов.',
} satisfies typeof en.sandbox;
