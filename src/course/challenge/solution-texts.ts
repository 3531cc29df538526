// Messages for `run --solution`, and for the solutions that `test` checks.

import type { Language } from '../../common/model/text.ts';

const resultPhrases = {
  won: { en: 'wins', ru: 'проходит проверку' },
  lost: { en: 'loses', ru: 'не проходит проверку' },
  open: { en: 'ends while a process can still run', ru: 'заканчивается раньше, чем код процессов' },
  mistake: { en: 'cannot run', ru: 'не запускается' },
  undecided: { en: 'gets no verdict', ru: 'осталось без вердикта' },
};

export const solutionMessages = {
  moduleInClass: (flag: string) => ({
    en: `${flag} grades one solution; it cannot be used with a folder of solutions, or with the options for one`,
    ru: `${flag} проверяет одно решение; его нельзя использовать с папкой решений и с параметрами для неё`,
  }),
  fixedCode: (flag: string, process: string) => ({
    en: `${flag}: this challenge does not let you change the code of ${process}`,
    ru: `${flag}: в этом задании нельзя менять код ${process}`,
  }),
  notChallenge: (name: string) => ({
    en: `${name} is not a challenge, so --solution has nothing to grade`,
    ru: `${name} — не задача, поэтому с --solution нечего проверять`,
  }),
  saveNeedsSolution: {
    en: '--save needs --solution; to write the report to a file, use --out',
    ru: '--save работает только с --solution; чтобы записать отчёт в файл, укажите --out',
  },
  wrongFormat: (format: string) => ({
    en: `--solution supports only text, json and csv. To see the failing run as ${format}, save it with --save, and run that file.`,
    ru: `с --solution доступны только text, json и csv. Чтобы получить ${format}, сохраните прогон через --save и запустите этот файл.`,
  }),
  saved: { en: 'The failing run is saved. To watch it:', ru: 'Прогон с нарушением сохранён. Посмотреть его:' },
  notFile: { en: 'this is not a regular file', ru: 'это не обычный файл' },
  notText: {
    en: 'this file is not UTF-8 text; save it as plain text in UTF-8',
    ru: 'это не текст в UTF-8; сохраните файл как обычный текст в кодировке UTF-8',
  },
  tooLarge: (maxBytes: number) => ({
    en: `this file is too large for a solution; the limit is ${maxBytes / 1024} KiB`,
    ru: `файл слишком велик для решения; максимум — ${maxBytes / 1024} КиБ`,
  }),
  otherChallenge: (savedId: string, id: string) => ({
    en: `this solution is for the challenge ${savedId}, not ${id}; to use it anyway, delete the file's first line`,
    ru: `это решение задачи ${savedId}, а не ${id}; чтобы всё равно использовать его, удалите первую строку файла`,
  }),
  needsSolution: (option: string) => ({
    en: `${option} needs --solution`,
    ru: `${option} работает только с --solution`,
  }),
  hintNeedsOneFile: {
    en: '--hint works only with the report of a single solution',
    ru: '--hint работает только с отчётом по одному решению',
  },
  noHints: { en: '--hint: this challenge has no hints', ru: '--hint: в этой задаче нет подсказок' },
  noSuchHint: (total: number) => ({
    en: `--hint needs the number of a hint; this challenge has ${total === 1 ? 'only hint 1' : `hints 1 to ${total}`}`,
    ru: `--hint ждёт номер подсказки; в этой задаче есть ${total === 1 ? 'только подсказка 1' : `подсказки с 1 по ${total}`}`,
  }),
  hintOffer: (number: number, total: number) => ({
    en: `For a hint (${number} of ${total}), repeat the command with --hint ${number}.`,
    ru: `Нужна подсказка (${number} из ${total})? Повторите команду с --hint ${number}.`,
  }),
  saveNeedsOneFile: {
    en: '--save works only with the report of a single solution; to write the table to a file, use --out',
    ru: '--save работает только с отчётом по одному решению; чтобы записать таблицу в файл, укажите --out',
  },
  noSolutions: (paths: string) => ({
    en: `found no solutions (.yaml or .yml files) in ${paths}`,
    ru: `в ${paths} нет решений: ни одного файла .yaml или .yml`,
  }),
  notYaml: { en: 'its name does not end in .yaml or .yml', ru: 'это не файл .yaml или .yml' },
  notSolution: { en: 'it does not look like a solution file', ru: 'он не похож на файл с решением' },
  noChallenges: {
    en: 'this course has no challenges; name one, as in: run FILE.yaml --solution FOLDER',
    ru: 'в этом курсе нет задач; укажите задачу, например: run ФАЙЛ.yaml --solution ПАПКА',
  },
  notInCourse: (id: string) => ({
    en: `it solves ${id}, which is not a challenge of this course; check --course`,
    ru: `это решение задачи ${id}, которой нет в этом курсе; проверьте --course`,
  }),
  unknownChallenge: {
    en: "it does not say which challenge it solves; add the challenge's id to its name",
    ru: 'неясно, к какой задаче он относится; добавьте id задачи в его имя',
  },
  nothingToGrade: (file: string, reason: string) => ({
    en: `found no solution to a challenge of this course. For example, ${file}: ${reason}`,
    ru: `не нашлось решений задач этого курса. Например, ${file}: ${reason}`,
  }),
  challengeColumn: { en: 'challenge', ru: 'задача' },
  grading: (number: number, count: number, path: string) => ({
    en: `Grading ${number} of ${count}: ${path}`,
    ru: `Проверяем ${number} из ${count}: ${path}`,
  }),
  timedOut: (limit: string) => ({
    en: `Grading took longer than ${limit}; --solution-timeout allows more.`,
    ru: `Проверка не уложилась в ${limit}; лимит задаёт --solution-timeout.`,
  }),
  notGraded: { en: 'Not graded: grading was interrupted.', ru: 'Не проверено: проверку прервали.' },
  interrupted: (graded: number, count: number) => ({
    en: `Interrupted after ${graded} of ${count} solutions. The rest have no score.`,
    ru: `Проверка прервана, готово ${graded} из ${count}. У остальных решений балла нет.`,
  }),
  wrotePartial: (partialPath: string, path: string) => ({
    en: `Wrote the partial report to ${partialPath}, and left ${path} as it was.`,
    ru: `Неполный отчёт записан в ${partialPath}, а ${path} не тронут.`,
  }),
  nothingGraded: (path: string) => ({
    en: `Interrupted before the first grade, so ${path} was not written.`,
    ru: `Проверка прервана до первой оценки, поэтому файл ${path} не записан.`,
  }),
  results: {
    en: { won: 'won', lost: 'lost', error: 'error', undecided: 'undecided' },
    ru: { won: 'верно', lost: 'неверно', error: 'ошибка', undecided: 'нет вердикта' },
  },
  columns: {
    en: ['file', 'result', 'score', 'message', 'details'],
    ru: ['файл', 'результат', 'балл', 'сообщение', 'подробности'],
  },
  totals: (count: number, results: string) => ({
    en: `Solutions: ${count} (${results})`,
    ru: `Решений: ${count} (${results})`,
  }),
  toSeeReport: { en: 'For a full report, grade one file:', ru: 'Подробный отчёт выводится по одному файлу:' },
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
  noOperation: (step: number, operation: string, available: string) => ({
    en: `step ${step} has no ${operation} that can take a fault; available: ${available || '-'}`,
    ru: `на шаге ${step} нет операции ${operation}, в которую можно внести сбой; доступны: ${available || '-'}`,
  }),
  impossibleFault: (fault: string, operation: string, available: string) => ({
    en: `${fault} cannot be injected into ${operation}; available: ${available || '-'}`,
    ru: `сбой ${fault} нельзя внести в ${operation}; доступны: ${available || '-'}`,
  }),
  unexpectedResult: (path: string, result: keyof typeof resultPhrases) => ({
    en: `${path} ${resultPhrases[result].en}.`,
    ru: `${path}: решение ${resultPhrases[result].ru}.`,
  }),
};

export function describeSolutionError(
  { line, message }: { readonly line: number | null; readonly message: string },
  lang: Language,
): string {
  return line === null ? message : `${{ en: 'line', ru: 'строка' }[lang]} ${line}: ${message}`;
}
