import type { programReport as en } from '../en/program-report.js';
import { mistakes } from './mistakes.js';

const answers = 'На каждую запись нужна одна строка: applied, already-applied или unknown: TEXT.';

export const programReport = {
  runs: (processes, command) => `Ваша программа в роли ${processes}: ${command}`,
  answersUnknown: (process, reason) => `${process} отвечает "unknown: ${reason}"`,
  verdict: {
    'as-announced': 'Ваша программа прошла этот сценарий.',
    'not-as-announced': 'Ваша программа не прошла этот сценарий.',
    inconclusive: 'По этому запуску нельзя оценить вашу программу.',
  },
  unavoidable: (names) =>
    `Не считается ошибкой, потому что здесь не справляется и правильная встроенная программа: ${names}.`,
  faultUnused: (step, operation, fault) =>
    `Шаг ${step}: ваша программа не дошла до ${operation}, где был запланирован ${fault}.`,
  mistake: (step, name) => `Ошибка на шаге ${step}: ${name}.`,
  mistakes,
  log: (process) => `Последние строки вывода ${process}:`,
  statements: (step) => `Ваша программа на шаге ${step}:`,
  compare: (variant) => `сравнить вашу программу с правильным вариантом ${variant}`,
  toSeeSteps: 'Посмотреть все шаги:',

  notStarted: 'Не удалось запустить программу.',
  notFound:
    'Команда не найдена (код выхода 127). Проверьте, нет ли опечатки; перед именем файла из текущей папки нужно "./".',
  notExecutable: 'Команду не удалось выполнить (код выхода 126). Укажите интерпретатор или сделайте файл исполняемым.',
  finished:
    'Программа завершилась с кодом 0, не ответив на запись. Она должна читать stdin в цикле, строку за строкой.',
  exited: (code) => `Программа завершилась с кодом ${code}, не ответив на запись.`,
  killed: (signal) => `Программа завершилась по сигналу ${signal}, не ответив на запись.`,
  silent: (limit) =>
    `Программа не ответила за ${limit}. Сбрасывайте буфер stdout (flush) после каждого ответа и не ждите конца ввода. Если ей просто нужно больше времени, увеличьте --program-timeout.`,
  garbage: (line) =>
    `Программа вывела "${line}", но так и не ответила. ${answers} После неё сбросьте буфер (flush). Если программе просто нужно больше времени, увеличьте --program-timeout.`,
  nearMiss: (line, wanted) => `Программа вывела "${line}", а ответ должен быть в точности "${wanted}".`,
  misplaced: (line) =>
    `Программа вывела "${line}", но ответом это не считается. На каждую запись нужен ровно один ответ: в stdout и с переводом строки в конце.`,
  blocksItself: (statement) =>
    `Программа ждёт блокировку, которую держит её же другое соединение. Выполняйте всю транзакцию в одном соединении и завершайте её до ответа. Ждёт запрос: ${statement}`,
  endless: (count, statement) =>
    `Программа шлёт запросы и не отвечает на запись (запросов: ${count}). Ограничьте число retry, а потом отвечайте "unknown: TEXT". Последний запрос: ${statement}`,
} satisfies typeof en;
