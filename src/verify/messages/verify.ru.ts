import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { advice } from './advice.ru.ts';
import { baselineFailures, effects, expectations, keyCheck } from './baseline.ru.ts';
import { bug } from './bug.ru.ts';
import { causes } from './causes.ru.ts';
import { evidence } from './evidence.ru.ts';
import { kinds } from './kinds.ru.ts';
import { policies } from './policies.ru.ts';
import { stress } from './stress.ru.ts';
import { narration } from './timeline.ru.ts';
import type { VerifyWording } from './verify.en.ts';

const capitalize = (text: string) => `${text[0]?.toUpperCase()}${text.slice(1)}`;
const sinks = { table: 'таблица', topic: 'топик', stub: 'заглушка' };
const items = {
  table: ['строка', 'строки', 'строк'],
  topic: ['событие', 'события', 'событий'],
  stub: ['вызов', 'вызова', 'вызовов'],
} as const;

export const verify = {
  advice,
  baselineFailures,
  bug,
  causes,
  effects,
  evidence,
  expectations,
  keyCheck,
  kinds,
  policies,
  narration,
  stress,

  opening: (target) => `Проверяем ${target}. Сначала эталонный прогон (без сбоев).`,
  baseline: 'Побочные эффекты эталонного прогона:',
  noSideEffects: 'побочных эффектов нет',
  sameSideEffects: 'те же побочные эффекты, отдельно не проверяются',
  note: 'Примечание:',
  more: (count) => `и ещё ${count}`,
  planned: (count) =>
    `Запускаем ${pluralize(count, 'расписание', 'расписания', 'расписаний')}. Расписание — это прогон тех же входных данных со сбоем, накопившейся очередью или гонкой. Id вроде 1a начинается с номера побочного эффекта. Итоговое состояние должно совпасть с прогоном без сбоев при каком-нибудь порядке входов.`,
  plannedBriefly: (sideEffectCount, count) =>
    `Побочных эффектов: ${sideEffectCount}. Запускаем ${pluralize(count, 'расписание', 'расписания', 'расписаний')} (прогоны со сбоями).`,
  listHeading: (count) =>
    `${pluralize(count, 'расписание', 'расписания', 'расписаний')} по видам. --replay принимает их id и названия видов.`,
  noFailures: 'В прошлый раз ошибок не было, поэтому выполняются все расписания.',
  parts: {
    quick:
      'Это был быстрый прогон: лишь часть расписаний каждого вида. Для надёжного результата запустите все расписания.',
    failed:
      'Выполнено только то, что не прошло в прошлый раз, и новые расписания тех же видов. Для надёжного результата запустите все расписания.',
  },
  followUps: (count) =>
    `При восстановлении после сбоев появились новые побочные эффекты. Добавляем ${pluralize(count, 'расписание', 'расписания', 'расписаний')} со вторым сбоем в этих точках.`,
  shard: (index, count) => `Это шард ${index} из ${count}.`,
  scheduleHeading: (id, description) => `Расписание ${id}: ${description}`,

  names: {
    lost: 'Потеря',
    duplicated: 'Дубль',
    'half-done': 'Сделано наполовину',
    stuck: 'Застрял',
    parked: 'Отправлено в DLQ',
    different: 'Расхождение',
    reordered: 'Нарушен порядок',
    blocked: 'Партиция стоит',
    dropped: 'Отброшено',
    kept: 'Сохранено',
    contained: 'Остальные входы не задеты',
    'gives-up': 'Вызов брошен',
    'drops-refused': 'Потеря после отказа',
    'ignores-refusal': 'Отказ не замечен',
    'not-idempotent': 'Нет идемпотентности',
    'affects-others': 'Задеты другие входы',
    overwritten: 'Перезаписано',
    'head-of-line': 'Очередь ждёт одну операцию',
    'long-session': 'Долгий session timeout',
    'skips-records': 'Пропуск записей',
    'stops-on-fetch-error': 'Остановка при ошибке fetch',
    'stops-after-retention': 'Остановка после retention',
    interleaved: 'Чередование транзакций',
    'no-occasion': 'Неприменимо',
    undecided: 'Без вердикта',
    'needs-restart': 'Нужен перезапуск',
    question: 'Вопрос',
    'not-confirmed': 'Не подтвердилось',
    'not-fired': 'Не проверено',
    'not-tested': 'Не проверено',
    impossible: 'Фиксированный порт',
    suspected: 'Под подозрением',
    'out-of-time': 'Не проверено',
  },
  atInput: (input) => `Где: ${input}.`,
  afterFault: 'После сбоя:',
  timelineLabel: 'Хронология:',
  poisonHandling: {
    blocks: 'За таймаут восстановления сервис не продвинулся дальше этой записи, и следующие записи заблокированы.',
    drops: 'Сервис пропустил эту запись, не отправив её в DLQ.',
    parks: (sink) => `Сервис сохранил эту запись (${sink}) и продолжил работу.`,
    contains: 'Работа остальных входов не потеряна и не задублирована.',
  },
  blockedByPermanentError: 'Сервис не закончил следующие входы за таймаут восстановления или постоянно падает.',
  backingOff: (seconds) =>
    `Пауза между его ретраями выросла до ${seconds} с. Если он сдаётся после большего числа попыток, увеличьте --recovery-timeout.`,
  ifIntended: 'Если так и задумано, добавьте эту настройку.',
  likeSchedule: (other) => `как в ${other}`,
  diagnoses: {
    lostEvent: 'Вход обработан частично: не хватает события или внешнего вызова.',
    phantom: 'Событие или внешний вызов ушли, а соответствующих данных в базе нет.',
    unreclaimed: (columns) =>
      `Задача осталась в базе, но её никто не подобрал, хотя verify сдвинул ${columns} в прошлое. Точно так же выглядит периодический поиск зависших задач, который ещё не успел запуститься. Если он у вас есть, в тестах запускайте его чаще или задайте --recovery-timeout больше его интервала.`,
    aborted: 'Консьюмер обработал запись из отменённой транзакции Kafka.',
    parked: (sink) => `Сервис отложил сообщение (${sink}). Это предупреждение.`,
    reordered:
      'Все входы обработаны, но события с одним ключом поменялись местами. Это предупреждение; с "ordered: true" у топика это будет ошибкой.',
    inputsReordered:
      'Сервис подтвердил эти входы один за другим, но результат соответствует другому порядку. Это предупреждение, потому что независимые задачи можно переставлять.',
    parkedByOutage: (seconds) => `У этого сообщения ретраи кончились не позже чем через ${seconds} с недоступности.`,
    stale:
      'События одной сущности попали в разные партиции, и сервис сначала прочитал более позднее. Дайте им один ключ или сравнивайте версии в консьюмере.',
    orderRequired: 'События с одним ключом поменялись местами, а топик в файле сервиса помечен как ordered.',
    interleaved:
      'Каждый вход обрабатывается в нескольких транзакциях, и один увидел промежуточное состояние другого. При последовательной обработке такой итог невозможен. Ваша бизнес-логика может его допускать, поэтому это предупреждение.',
    crashLoop: (process) => `Процесс ${process} падает снова и снова.`,
    notResumed: (topic) => `Сервис работает, но больше не читает ${topic}.`,
    beforePoison: 'Валидная запись, которая стоит перед битой, не обработана за время восстановления.',
    noStart: 'Сервис больше не поднимается.',
    rewrites: (table, count) =>
      `Сбой уже закончился, а сервис обновил одну строку в ${table} ${pluralize(count, 'раз', 'раза', 'раз')} и не остановился за время на восстановление. В эталонном прогоне он затихает.`,
    slotLag: (source, transactions) =>
      `Даже после перезапуска relay не подтверждает позицию в слоте (${source}): лаг ${pluralize(transactions, 'транзакция', 'транзакции', 'транзакций')}.`,
    lag: (group, topic, records) =>
      `Даже после перезапуска группа ${group} не коммитит offset в ${topic}: лаг ${pluralize(records, 'запись', 'записи', 'записей')}.`,
  },
  warnings: {
    'not-confirmed':
      'Расхождение возникло один раз, а в повторном прогоне не воспроизвелось. Возможно, в сервисе есть гонка.',
    'needs-restart':
      'Сервис восстановился только потому, что verify перезапустил его по таймауту восстановления. Ниже показаны отличия до перезапуска. В проде зависший процесс может так и остаться без перезапуска.',
    'out-of-time': 'Итог разошёлся один раз, но подтвердить это не успели. Поэтому расхождение пока не засчитано.',
  },

  question: {
    heading: 'Это отличие от эталонного прогона — баг?',
    byName: 'Судя по названию, это служебные данные, но verify не смог это подтвердить.',
    bySimilarity: 'Похоже на безвредный дубль или служебные данные, но это могут быть и бизнес-данные.',
    byCopies: 'Похоже на дубль. Он безвреден, только если получатель идемпотентен.',
    byNewCall:
      'В эталонном прогоне такого вызова нет. Он безвреден, если только сообщает о сбое или отменяет сделанное раньше.',
    byOrder:
      'Отличается только порядок пар «ключ — значение». Для map в Protobuf он не важен, а для repeated-поля может быть важен.',
    byBookkeeping: {
      attempts: 'Похоже на журнал попыток: он отмечает, когда задачу взяли или отпустили, и данных из входа в нём нет.',
      unrelated: 'Похоже на статистику: в этих строках нет ни данных из входа, ни ссылок на бизнес-данные.',
      scratch:
        'Похоже на неудалённые временные строки: эталонный прогон создаёт и удаляет их, а сама работа выполнена.',
    },
    byGrouping: 'Возможно, сервис просто обработал несколько входов одним батчем.',
    howToAnswer: (file) => `Чтобы ответить, добавьте одну строку в ${file ?? 'файле сервиса'}.`,
    partialCommand: (input) =>
      `${capitalize(input)} даёт несколько побочных эффектов, и команда упала между ними. Если это отдельные запросы, вреда нет. Чтобы ответить, добавьте одну строку рядом с её "run".`,
    atomicOnPage: (input) =>
      `Команда входа ${input} упала, выполнив только часть побочных эффектов. Чтобы ответить, добавьте рядом с её "run" "atomic: false" или "atomic: true".`,
    ifHarmless: 'Если это безвредно:',
    ifBug: 'Если это баг:',
    onPage: (entry) => `Чтобы ответить, добавьте "${entry}" в "ignore" или в "compare" в файле сервиса.`,
  },

  differs: (input) => `Отличия от эталонного прогона после входа ${input}:`,
  differsFromPaced: 'Отличия от прогона, в котором те же копии приходили постепенно:',
  differsFromOrders: 'Отличия от ближайшего последовательного прогона тех же входов без сбоев:',
  sink: ({ kind, name }) => `${sinks[kind]} ${name}`,
  count: (kind, found, expected) => {
    const [one, few, many] = items[kind];
    return `${pluralize(found, one, few, many)} вместо ${expected}`;
  },
  extra: 'лишнее',
  missing: 'пропало',
  changed: (field, found, expected) => `${field} = ${found} вместо ${expected}`,
  arrivedEarly: (event, other) => `${event} пришло раньше, чем ${other}`,
  log: 'Последние строки его вывода:',
  noLog: 'Сервис ничего не вывел.',
  lessonLabel: 'Урок:',
  replayLabel: 'Повтор:',
  mayIgnore: 'Если это отличие безвредно, исключите его из сравнения.',

  normalizedHeading: 'Нормализованы перед сравнением:',
  notComparedHeading: 'Не сравнивались:',
  ignoreReasons: {
    id: 'сгенерированные id',
    sequence: 'значения sequence',
    time: 'время',
    varies: 'меняются и без сбоев',
    offset: 'offset',
    bookkeeping: 'служебные колонки inbox и outbox',
    cleanup: 'удаление отправленных строк',
    transport: 'меняются при каждой отправке сообщения с постоянным id',
    retries: 'повторы через retry-топик',
    tooling: 'данные известных библиотек и PostgreSQL',
    background: 'пишутся в фоне',
    startup: 'вызовы при каждом старте',
    login: 'повторный логин',
    read: 'повторное чтение',
    ignored: 'указаны в "ignore"',
  },
  unusedEntry: (entry, list) =>
    `"${entry}" из "${list}" в этом прогоне ни с чем не совпало. Проверьте, нет ли опечатки.`,
  tableOfDatabase: (example) => `Когда баз несколько, таблицу пишут так: ${example}.`,
  refused: (server, reason) =>
    `${server === 'kafka' ? 'Kafka отклонила' : 'PostgreSQL отклонил'} запрос сервиса: ${reason}`,
  tested: (kinds) => `Проверено: ${kinds}.`,
  notTestedKinds: (kinds) =>
    `${kinds === '' ? '' : `В этом прогоне не охвачено: ${kinds}. `}Независимые сбои и гонки более чем двух входов сочетаются только в стресс-расписаниях. Остальные сбои вносятся не более чем в два однотипных входа и в три одинаковых побочных эффекта одного входа.`,
  noRoute: (stub, request) =>
    `У заглушки ${stub} нет маршрута для ${request}, и она ответила 404. Добавьте его в её "routes".`,
  unsupportedByRegistry: (request) => `Schema registry в verify не поддерживает ${request} и ответил кодом 404.`,
  rejectedByRegistry: (request, why) => `Schema registry отклонил ${request}: ${why}.`,
  noValue: (stub, request, name) =>
    `В ответе заглушки ${stub} есть \${${name}}, но в запросе ${request} на этом месте нет текста, числа или булева значения. Заглушка оставила его пустым, а в JSON подставила null.`,
  helpers: (names) => `Вспомогательные процессы (${names}) работали без сбоев, и их данные не сравниваются.`,
  noLongBacklog:
    'Чтобы проверить длинную очередь, добавьте "repeat: 200" в "send" или "http" в файле сервиса и вставьте ${n} в id.',
  oneInstance: 'Два инстанса не проверялись, потому что в файле сервиса указано "instances: 1".',
  onePartition:
    'Все входные записи лежат в одной партиции, поэтому гонки между партициями не проверялись. Чтобы их проверить, укажите для топика "partitions: 2" в файле сервиса и отправьте записи в обе ("partition", а в JSONL-файле "$partition").',
  exited: (process, ids) =>
    `Процесс ${process} завершился после сбоя (${ids}), и verify перезапустил его. Убедитесь, что в проде его тоже перезапустят.`,
  requestsNotRetried: 'Запросы без "idempotent: true" после сбоя не повторялись.',
  requestsSentOnce: 'Запрос без "idempotent: true" отправлялся только один раз.',
  reusedInstances: (count) =>
    `Сервис запускается долго, поэтому часть расписаний (${count}) шла на уже работающем инстансе. С --fresh он запускается для каждого.`,
  simulatedBroker:
    'Вместо Kafka работал симулятор: группа стартует без начальной задержки, упавший участник исключается сразу, fetch ждёт не дольше 100 мс.',
  realBroker: 'Kafka была настоящей, но упавший участник исключался из группы сразу, а fetch ждал не дольше 100 мс.',
  total: ({ all, failed, warned, passed, known, notTested, inapplicable, undecided }) => {
    const parts = [`Успешно: ${passed}`, `с ошибкой: ${failed}`];
    if (known > 0) parts.push(`с известным багом: ${known}`);
    if (warned > 0) parts.push(`с предупреждением: ${warned}`);
    if (notTested > 0) parts.push(`не проверено: ${notTested}`);
    if (inapplicable > 0) parts.push(`неприменимо: ${inapplicable}`);
    if (undecided > 0) parts.push(`без вердикта: ${undecided}`);
    return `Расписаний: ${all}. ${parts.join(', ')}.`;
  },
  otherWarnings: (count) => `Общих предупреждений: ${count}.`,
  strict: 'С --strict предупреждение считается ошибкой.',
  noFaultFired: 'Ни один сбой не внесён, поэтому ничего не проверено.',
  undecoded: (topic, part, why) =>
    `По топику ${topic} вердикта нет: ${part === 'key' ? 'ключ' : 'значение'} не декодируется своей схемой из registry — ${why}. Проверьте сериализатор или добавьте ${topic}.${part} в "ignore".`,
  emptyShard: 'В этом шарде нет расписаний, поэтому ничего не проверено. Уменьшите число шардов.',
  outOfTime: (budget) => `Лимит времени (${budget}) исчерпан. Увеличьте --budget или разделите работу через --shard.`,
  outOfTimeEarly: (budget) =>
    `Лимит времени (${budget}) исчерпан ещё в эталонном прогоне, поэтому ничего не проверено. Увеличьте --budget.`,
  stoppedByError: (unfinishedCount) =>
    `Проверка остановилась из-за проблемы, описанной ниже.${unfinishedCount > 0 ? ` Не завершено расписаний: ${unfinishedCount}.` : ''}`,
  interrupted: (unfinishedCount) =>
    unfinishedCount > 0 ? `Прервано. Не завершено расписаний: ${unfinishedCount}.` : 'Прервано.',
  wholeRun: 'проверка в целом',

  progress: {
    setup: 'Готовим базу',
    starting: 'Запускаем сервис',
    baseline: (input, inputs) => `Эталонный прогон: вход ${input} из ${inputs}`,
    lateSideEffects: 'Эталонный прогон: ждём отложенных эффектов',
    schedules: (done, total) => `Расписания: готово ${done} из ${total}`,
    toConfirm: (count) => `на перепроверке ${count}`,
    waiting: (count) => `в ожидании ${count}`,
    cleaningUp: 'Убираем за собой',
    elapsed: (seconds) => `${seconds} с`,
    longWait: (id, description, recoveryTimeout) =>
      `В расписании ${id} (${description}) состояние пока отличается от эталонного. Ждём восстановления ${recoveryTimeout}: у сервиса ещё может истечь lease или пауза между ретраями.`,
    shortenWait: 'Если они у вас короче, сократите ожидание: --recovery-timeout 10s.',
    recovering: (ids) => `ждём ${ids}`,
    running: (ids) => `идёт ${ids}`,
  },

  needsUnix: 'verify останавливает и замораживает процессы сигналами Unix; в Windows запускайте его в WSL',
  unquoted: (command) => `возьмите всю команду в кавычки: ${command}`,
  unknownSchedule: (id) => `у этого сервиса нет расписания "${id}"; есть такие:`,
  cannotProduce: (topic, error) => `не удалось записать входные данные в топик ${topic}: ${error}`,
  onlyNewTopics: 'verify трогает только то, что создал сам, поэтому такого топика в кластере быть не должно.',
  pageWritten: (path) => `Откройте ${path} в браузере, чтобы пройти всё по шагам.`,
} satisfies VerifyWording;
