import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { conditions } from './conditions.ru.ts';
import { depth } from './depth.ru.ts';
import type * as en from './exploration.en.ts';
import { statelessSearch } from './stateless-search.ru.ts';

const formatFaults = (count: number) => pluralize(count, 'сбой', 'сбоя', 'сбоев');

export const exploration = {
  bound: (faults, kinds, crashes) => {
    const takesSingular = faults % 10 === 1 && faults !== 11;
    return `Не больше ${faults} ${takesSingular ? 'сбоя' : 'сбоев'} за прогон (${kinds})${crashes === null ? '' : `, из них падений — не больше ${crashes}`}.`;
  },
  noFaults: 'Без сбоев: меняется только порядок операций.',
  complete: (schedules, states, executedCount, queries) =>
    `Перебор полный. Прогонов учтено: ${schedules}, выполнено: ${executedCount}; состояний: ${states}; запросов: ${queries}.`,
  incomplete: (schedules, states, executedCount, queries) =>
    `Перебор неполный. Прогонов учтено: ${schedules}, выполнено: ${executedCount}; состояний: ${states}; запросов: ${queries}.`,
  stateLimitReached: (states) =>
    `Перебор упёрся в лимит состояний: ${states}. Уменьшите число сбоев, процессов или событий.`,
  refused: (count, reasons) =>
    `Перебор ${pluralize(count, 'раз', 'раза', 'раз')} не смог продолжить прогон, и результат этих прогонов неизвестен. ${reasons.join(' ')}`,
  retries:
    'Для продюсера без идемпотентности каждая потеря ответа проверяется дважды: с удачным ретраем и с "retries: fail".',
  batches:
    'Poll возвращает все уже пришедшие записи, но не больше max.poll.records. Не проверено: poll, который возвращает только часть из них.',
  innerRaces:
    'Не проверено: другая сессия вклинивается в середину запроса, который не ждёт блокировку. Здесь это может быть важно: один из запросов вызывает функцию или триггер либо читает строки и берёт блокировку без ожидания.',
  endless: (count) => `Прервано прогонов, в которых процесс зациклился: ${count}. Их результат неизвестен.`,
  skippedSteps: (steps) => `Эти шаги перебор выполнять не умеет, они пропущены: ${steps}.`,
  replacedSteps: (steps) => `Сбои и проверки у перебора свои, поэтому эти шаги он пропускает: ${steps}.`,
  written: {
    title: (steps) => `Контрпример: шаги самого сценария (${steps})`,
    undeclared: (names) => `Шаги самого сценария нарушают ${names}; перебор такого прогона не нашёл.`,
    declared: (names) =>
      `Шаги самого сценария нарушают ${names}, как и указано в "violates"; перебор такого прогона не нашёл.`,
    unavoidable: (names) => `Шаги сценария нарушают ${names}, но программа не может этого предотвратить.`,
    'excluded-fault': (names) => `Шаги сценария нарушают ${names}, но из-за сбоя, который вы исключили в настройках.`,
    failsOtherwise: 'Шаги сценария заканчиваются не так, как ожидалось. Запустите сценарий, чтобы увидеть причину.',
  },
  shutdown: {
    sentence: (name) => `${name} штатно останавливается и закрывает клиенты Kafka.`,
    meaning:
      'shutdown закрывает клиенты Kafka, даже посреди обработки записи: автокоммит коммитит прочитанное, а открытая транзакция Kafka отменяется.',
    assumption:
      'Здесь предполагается штатная остановка посреди обработки записи: при закрытии консьюмера автокоммит коммитит всё прочитанное.',
    exclude: (faults) => `Если ваш сервис сначала дорабатывает всё прочитанное, укажите --faults ${faults}`,
  },
  missedRebalance: (first, second) =>
    `Здесь предполагается, что консьюмер пропустил ребаланс: ${first} и ${second} читают одну партицию. Чтобы проверить без этого, запустите один инстанс или задайте каждому процессу свои "partitions".`,
  settings: {
    reset: (group, reset, isDefault) =>
      `Причина в "reset: ${reset}" у группы ${group}${isDefault ? ' (это лишь значение по умолчанию)' : ''}: настройка срабатывает, когда у группы нет действующего offset. Задайте "reset: earliest" (auto.offset.reset) и отсеивайте дубликаты при повторном чтении.`,
    added: (settings) => `Перебор запускает консьюмеров с ${settings}; в сохранённом контрпримере это останется.`,
  },
  untested: {
    warning: 'Предупреждение:',
    note: 'Замечание:',
    line: (line, label) => (line === null ? label : `строка ${line} (${label})`),
    sentences: {
      'never-ran': (lines) => `этот код ни разу не выполнился: ${lines}.`,
      'changed-no-row': (lines) => `этот код ни разу не изменил данные: ${lines}.`,
      'only-in-recovery': (lines) => `этот код сработал только после финального перезапуска, без сбоев: ${lines}.`,
    },
    marks: { 'never-ran': 'не выполнялась', 'changed-no-row': '0 строк', 'only-in-recovery': 'после перезапуска' },
  },
  withoutFaults: (names) => `В шаги ${names} сбои не вносились.`,
  lagNotChecked: (names) => `Лаг группы, участники которой расписаны по шагам (${names}), для drained не учитывается.`,
  withoutElections: (topics) => `Выборы лидера не проверялись: все реплики ${topics} работали и не отставали.`,
  otherBranches: (names) => `Не проверены ветки: ${names}.`,
  time: {
    explored: 'Шаги "advance" выполняются по порядку, каждый один раз, между любыми двумя операциями.',
    unread: 'Ни одна операция здесь не зависит от времени, поэтому место "advance" на результат не влияет.',
    late: 'Часть работы начинается позже. Когда всем было нечего делать, перебор переводил часы на этот момент и продолжал.',
  },
  noRebalances: 'Процесс с подпиской всё время читает все партиции, как будто после каждого ребаланса остаётся зомби.',
  unavoidable: (invariants) =>
    `Неизбежные нарушения не засчитаны: ${invariants} в прогонах, где Kafka удаляет непрочитанную запись по retention или не помогла бы никакая настройка консьюмера.`,
  unavoidableIn: (count) => `Прогонов с неизбежными нарушениями (в таблицах они не учтены): ${count}.`,
  inapplicableFaults: (kinds) => `Для этих сбоев не нашлось подходящей операции: ${kinds}.`,
  recovery: {
    writer: (names) => `После сбоя пишущий сервис (${names}) перезапускается и запрос не повторяет.`,
    relay: (names) => `После сбоя relay (${names}) перезапускается и заново читает outbox.`,
    consumer: (names) => `После сбоя консьюмер (${names}) перезапускается и заново делает fetch.`,
    none: (names) => `Акторы без сбоев: ${names}.`,
  },
  hints: {
    fixedOffset: (line) =>
      `В строке ${line} offset задан числом и не зависит от прочитанного; для любого батча подойдёт \${batch.last.next}.`,
    ignoredConflict: (line) =>
      `Шаг после строки ${line} выполняется и для дубля; чтобы его пропустить, нужен RETURNING с "as" и "each".`,
  },
  stateless: statelessSearch,
  conditions,
  depth,
  nothingExplored: 'Ничего не проверено.',

  statistics: 'Статистика',
  schedules: 'прогонов',
  violated: 'нарушено',
  nothing: 'ничего',

  singleFaultHeading: 'К чему приводит один сбой на каждой операции',
  operation: 'операция',
  repeated: (operation) => `${operation} 2 — второй ${operation} при обработке одной записи, батча или запроса`,
  codeLines: 'Число перед операцией — номер её строки в файле сценария.',
  stepLine: (actor, row, line) => `${row} у ${actor} — строка ${line}`,
  cell: { held: 'ок', masked: 'скрыто', unknown: '?' },
  cellNotes: {
    masked: 'скрыто — те же инварианты нарушаются и без этого сбоя',
    unknown: '? — с этим сбоем проверены не все прогоны',
  },
  allMasked:
    'Инвариант нарушается и без внесённых сбоев, а одиночные сбои новых нарушений не добавляют. Сначала исправьте это: пока влияния сбоев не видно.',

  firstCounterexample: 'Первый контрпример, ещё не сокращённый. Поиск продолжается.',
  shortest: (faults, steps) =>
    `Кратчайший контрпример: ${faults === 0 ? 'без сбоев' : formatFaults(faults)}, ${pluralize(steps, 'шаг', 'шага', 'шагов')}`,
  shortestWithCrash: (steps) =>
    `Кратчайший контрпример: падение из самого сценария, ${pluralize(steps, 'шаг', 'шага', 'шагов')}`,
  scenarioCrashSuffices: 'Хватает падения, которое уже есть в сценарии: своих сбоев поиск не добавлял.',
  drained: 'Потом все процессы перезапускаются и дорабатывают до конца.',
  asleep: (names) => `Остаются в ожидании уведомления: ${names}.`,
  recovered: (duration) => `Потом все процессы перезапускаются и работают дальше; проходит ${duration}.`,
  othersDrained: (duration) =>
    `Остальные процессы перезапускаются и ${duration ? `работают ${duration}` : 'доделывают работу'}.`,
  furtherUnits: (count) => `и ещё ${count}`,
  implicitTransaction: 'неявная транзакция следующего запроса: он выполняется в режиме autocommit',
  suggestEventually: (names) =>
    `Для ${names} перебор не ждал восстановления. Если нарушение может исправиться позже, добавьте "when: eventually".`,
  coverage: {
    instances: (list) => `Инстансы: ${list}.`,
    checked: (groups) => `Проверено ${groups}.`,
    times: {
      always: 'на всём прогоне',
      end: 'только в конце',
      eventually: 'после финального перезапуска и восстановления',
    },
    suggestAlways: 'Чтобы проверять запрос после каждого коммита, добавьте "when: always".',
    notExercised: (names) => `Нечего было проверять: ${names}.`,
    noPendingWork:
      'drained не видит в таблицах невыполненной работы. Чтобы найти зависшую задачу, добавьте запрос незавершённых задач с "when: eventually".',
    toTestMore: (option) => `Чтобы проверить больше, ${option}.`,
    options: {
      processes: (count) => `укажите --processes ${count}`,
      advance: 'добавьте шаг "advance": тогда между операциями будет идти время',
      faults: 'разрешите сбои',
      request: (endpoint) => `отправьте в ${endpoint} второй запрос`,
      branch: (name) => `укажите --branch ${name}`,
      racesWithFaults: 'совместите каждую гонку с каждым сбоем: --processes 2',
      maxFaults: (count) => `укажите --max-faults ${count}`,
    },
  },
  errors: {
    title: (kind, faults, steps) =>
      `Предупреждение: ${kind} (${faults === 0 ? 'без сбоев' : formatFaults(faults)}, ${pluralize(steps, 'шаг', 'шага', 'шагов')})`,
    kinds: { deadlock: 'возможен дедлок', 'failed-request': 'запрос падает из-за гонки' },
    operationFails: (actor, operation, code) => `${actor} получает ошибку ${code} на ${operation}.`,
    succeedsOtherwise: (request) => `Запрос (${request}) здесь падает, а при другом порядке операций проходит.`,
  },
  afterRestart: ' (после перезапуска)',
  noFault: 'Это происходит даже без сбоев.',
  notFound: 'Короткий пример нарушения найти не удалось. Попробуйте увеличить --budget.',

  outcome: {
    holds: 'Сломать не удалось: при заданных лимитах все инварианты соблюдаются.',
    holdsInPart: 'В проверенных прогонах нарушений нет.',
    onlyUnavoidable: 'При заданных лимитах нет нарушений, которые могла бы предотвратить программа.',
    nothingExercised:
      'Результата нет: ни в одном прогоне инвариантам нечего было проверять. Добавьте строки, записи или запросы.',
    noWriteRan:
      'Результата нет: код ни разу не дошёл до записи данных. Добавьте нужные для этого строки, записи или запросы.',
    noInvariants:
      'Вердикта нет: в сценарии нет инвариантов, и перебору нечего проверять. Добавьте инвариант, например этот, и убедитесь, что ваш код обещает именно это:',
    endless:
      'Вердикта нет: в некоторых прогонах у процесса не кончается работа. Проверьте, что все циклы и ретраи завершаются.',
    holdsSoFar: 'Пока нарушений нет.',
    holdsExceptExempt: (invariants) => `Нарушается только ${invariants}: внешний вызов транзакцией не откатить.`,
    onlyExempt: (invariants) =>
      `В проверенных прогонах нарушается только ${invariants}: внешний вызов транзакцией не откатить.`,
    violatedUnexpectedly: 'Найдено нарушение, хотя вариант считается корректным.',
    violatedBySetting: 'Найдено нарушение, причина в настройке консьюмера.',
    violatedByCode: 'В коде этого сценария найдено нарушение.',
    violatedAsWritten: 'Найдено нарушение.',
    actorsExitCode: 'Код выхода всё равно 0: в сценарии только акторы, и программы для проверки в нём нет.',
    violatedAsExpected: 'Найдено нарушение, как и ожидалось: в этот вариант специально заложен баг.',
    holdsDespiteBug:
      'В вариант заложен баг, но при заданных лимитах он не проявился. Добавьте сбоев (--faults, --max-faults) или процессов (--processes).',
    holdsSoFarDespiteBug: 'В вариант заложен баг, но пока он не проявился.',
    actorsHold: 'В каком бы порядке ни шли шаги акторов, нарушений нет.',
    violatedByActorOrder: 'Найдено нарушение как минимум при одном порядке шагов акторов.',
    violatedByActorFault: 'Найдено нарушение при сбое на шаге актора.',
    violated: (invariants) => `Нарушено: ${invariants}.`,
    refused: 'Вердикта нет: часть прогонов не удалось довести до конца. Причина указана в статистике.',
    exceededLimit: (reason) => `Перебор не завершён: ${reason}.`,
    tooManyStates: 'Перебор не завершён: достигнут лимит состояний.',
    incomplete: 'Перебор неполный, попробуйте увеличить --budget.',
  },
  inPage: {
    conditions: {
      shortRow: (status) => `${status}; причину покажет «Тщательный поиск»`,
      excludeWithoutFlag: (condition) =>
        `Чтобы исключить ${condition}, выключите «Тщательный поиск» и напишите в сценарии:`,
      unrequested: (names) => `Не проверялись: ${names}. Чтобы проверить их, включите «Тщательный поиск».`,
    },
    options: {
      racesWithFaults: 'запустите 2 инстанса: так каждая гонка совместится с каждым сбоем',
      processes: (count) => `запустите ${pluralize(count, 'процесс', 'процесса', 'процессов')}`,
      branch: (name) => `переберите ветку ${name}`,
      maxFaults: (count) => `разрешите ${formatFaults(count)}`,
    },
    notFound: 'Короткий пример нарушения найти не удалось.',
    excludeShutdown: () => 'Если сервис сначала дорабатывает всё прочитанное, отключите "shutdown" в настройках.',
    actorsExitCode: '',
    holdsDespiteBug: 'В вариант заложен баг, но при заданных лимитах он не проявился. Добавьте сбоев или процессов.',
    incomplete: 'Перебор неполный.',
  },
  replay: 'Воспроизвести:',
  saved: (file) => `Сохранено в ${file}. Запуск: "inbox-sim run" или "inbox-sim test".`,
  savedWithModule: (file, command) => `Сохранено в ${file}. Запуск: ${command}`,
  progress: (executedCount, states, rate, hasViolation) =>
    `прогонов: ${executedCount}, состояний: ${states}, в секунду: ${rate}${hasViolation ? ', есть нарушения' : ''}`,
} satisfies typeof en.exploration;
