// Messages for `run --solution`, and for the solutions that `test` checks.

export const solutionMessages = {
  notChallenge: (name: string) => ({
    en: `${name} is not a challenge, so --solution has nothing to grade`,
    ru: `${name} — не задача, поэтому с --solution нечего проверять`,
  }),
  saveNeedsSolution: {
    en: '--save needs --solution; to write the report to a file, use --out',
    ru: '--save работает только с --solution; чтобы записать отчёт в файл, укажите --out',
  },
  wrongFormat: (format: string) => ({
    en: `--solution supports only text and json. To see the failing run as ${format}, save it with --save, and run that file.`,
    ru: `с --solution доступны только text и json. Чтобы получить ${format}, сохраните прогон через --save и запустите этот файл.`,
  }),
  saved: { en: 'The failing run is saved. To watch it:', ru: 'Прогон с нарушением сохранён. Посмотреть его:' },
  notFile: {
    en: 'this is not a regular file; pass one YAML file to --solution',
    ru: 'это не обычный файл; укажите в --solution один YAML-файл',
  },
  wrongShape: (keys: string) => ({
    en: `a solution is a YAML file with only these top-level keys: ${keys}`,
    ru: `решение — это YAML-файл, в котором на верхнем уровне только эти ключи: ${keys}`,
  }),
  example: { en: 'You can start from this file:', ru: 'Можно начать с такого файла:' },
  joinedLines: (name: string) => ({
    en: `YAML joins these lines into one; write "${name}: |" above them`,
    ru: `YAML склеивает эти строки в одну; напишите над ними «${name}: |»`,
  }),
  cannotRun: { en: 'The solution cannot run.', ru: 'Решение не удалось запустить.' },
  noOperation: (step: number, operation: string, known: string) => ({
    en: `step ${step} has no ${operation} that can take a fault; available: ${known || '-'}`,
    ru: `на шаге ${step} нет операции ${operation}, в которую можно внести сбой; доступны: ${known || '-'}`,
  }),
  impossibleFault: (fault: string, operation: string, known: string) => ({
    en: `${fault} cannot be injected into ${operation}; available: ${known || '-'}`,
    ru: `сбой ${fault} нельзя внести в ${operation}; доступны: ${known || '-'}`,
  }),
  unexpectedResult: (path: string, result: 'won' | 'lost' | 'mistake' | 'undecided') => ({
    en: `${path} ${{ won: 'wins', lost: 'loses', mistake: 'cannot run', undecided: 'gets no verdict' }[result]}.`,
    ru: `${path}: решение ${{ won: 'проходит проверку', lost: 'не проходит проверку', mistake: 'не запускается', undecided: 'осталось без вердикта' }[result]}.`,
  }),
};
