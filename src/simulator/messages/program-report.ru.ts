import { isolation } from '../../common/messages/isolation.ru.ts';
import { describeTargets } from '../../common/messages/isolation-messages.ts';
import { bugPatterns } from './bug-patterns.ru.ts';
import type { programReport as en } from './program-report.en.ts';

const answerFormatHint = 'На каждую запись нужна одна строка: applied, already-applied или unknown: TEXT.';
const noMigrations = 'Таблицы уже создал сценарий, поэтому отключите Flyway, Liquibase и другие миграции при старте.';

export const programReport = {
  handlerRunsAs: (processes, command) => `Ваш обработчик в роли ${processes}: ${command}`,
  answersUnknown: (process, reason) => `${process} отвечает "unknown: ${reason}"`,
  verdict: {
    'as-expected': 'Ваш обработчик прошёл этот сценарий.',
    'not-as-expected': 'Ваш обработчик не прошёл этот сценарий.',
    inconclusive: 'По этому прогону нельзя оценить ваш обработчик.',
  },
  unavoidable: (names) =>
    `Не считается ошибкой, потому что здесь не справляется и корректная встроенная программа: ${names}.`,
  faultUnused: (step, operation, fault) =>
    `Шаг ${step}: ваш обработчик не дошёл до ${operation}, где был запланирован ${fault}.`,
  bugInStep: (step, name) => `Баг на шаге ${step}: ${name}.`,
  bugPatterns,
  log: (process) => `Последние строки вывода ${process}:`,
  statements: (step) => `Ваш обработчик на шаге ${step}:`,
  compare: (variant) => `сравнить ваш обработчик с корректным вариантом ${variant}`,
  toSeeSteps: 'Посмотреть все шаги:',

  notStarted: 'Не удалось запустить программу.',
  notFound:
    'Команда не найдена (код выхода 127). Проверьте, нет ли опечатки; перед именем файла из текущей папки нужно "./".',
  notExecutable: 'Команду не удалось выполнить (код выхода 126). Укажите интерпретатор или сделайте файл исполняемым.',
  exitedEarly:
    'Программа завершилась с кодом 0, не ответив на запись. Она должна читать stdin в цикле, строку за строкой.',
  exited: (code) => `Программа завершилась с кодом ${code}, не ответив на запись.`,
  killed: (signal) => `Программа завершилась по сигналу ${signal}, не ответив на запись.`,
  noAnswer: (limit) =>
    `Программа не ответила за ${limit}. Сбрасывайте буфер stdout (flush) после каждого ответа и не ждите конца ввода. Если ей просто нужно больше времени, увеличьте --program-timeout.`,
  stoppedAnswering: (limit) =>
    `Программа отвечала на прошлые записи, а на эту не ответила за ${limit}. В каждой ветке кода нужно вывести ответ и вернуть соединение в пул, в том числе после дубля, ошибки и неудачного ROLLBACK. Если ей просто нужно больше времени, увеличьте --program-timeout.`,
  notAnAnswer: (line) =>
    `Программа вывела "${line}", но так и не ответила. ${answerFormatHint} После неё сбросьте буфер (flush). Если программе просто нужно больше времени, увеличьте --program-timeout.`,
  inexactAnswer: (line, expected) => `Программа вывела "${line}", а ответ должен быть в точности "${expected}".`,
  cannotReject: (line) =>
    `Программа вывела "${line}", но здесь это не ответ. Отвечать "rejected: TEXT" можно только на невалидную запись и только если у группы есть DLQ: тогда её имя лежит в DEAD_LETTER_TOPIC. В остальных случаях отвечайте "unknown: TEXT".`,
  missingTable: (message) =>
    `При старте она обратилась к таблице, которой нет в сценарии (${message}). ${noMigrations}`,
  refusedAtStart: `Программа отправила это ещё до первой записи; обычно так делают миграции. ${noMigrations}`,
  buildFirst: (calls) =>
    `Она пыталась выйти за пределы теста, и изоляция этого не дала: ${describeTargets(calls, isolation)}. Если команда скачивает зависимости, сначала соберите программу. Чтобы открыть ей сеть, добавьте --no-isolate.`,
  passVariable: (name) =>
    `В её логе упоминается ${name}, а эту переменную она из вашего shell не получает. Если переменная нужна, добавьте --env ${name}.`,
  triesToReachBroker:
    'В её логе упоминается брокер Kafka, а подключаться тут не к чему: записи приходят через stdin. Напишите точку входа, которая передаёт каждую строку обработчику и не запускает клиент Kafka.',
  misplacedAnswer: (line) =>
    `Программа вывела "${line}", но ответом это не считается. На каждую запись нужен ровно один ответ: в stdout и с переводом строки в конце.`,
  blocksItself: (statement) =>
    `Программа ждёт блокировку, которую держит её же другое соединение. Выполняйте всю транзакцию в одном соединении и завершайте её до ответа. Ждёт запрос: ${statement}`,
  tooManyStatements: (count, statement) =>
    `Программа шлёт запросы и не отвечает на запись (запросов: ${count}). Ограничьте число retry, а потом отвечайте "unknown: TEXT". Последний запрос: ${statement}`,
} satisfies typeof en;
