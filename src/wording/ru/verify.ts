import type { VerifyWording } from '../en/verify.js';
import { pluralize } from './pluralize.js';
import { advice } from './verify-advice.js';
import { cures } from './verify-cures.js';
import { story } from './verify-story.js';

const places = { table: 'таблица', topic: 'топик', stub: 'заглушка' };
const items = {
  table: ['строка', 'строки', 'строк'],
  topic: ['событие', 'события', 'событий'],
  stub: ['вызов', 'вызова', 'вызовов'],
} as const;

export const verify = {
  advice,
  cures,
  story,

  begins: (target) => `Проверяем ${target}. Сначала прогон без сбоев.`,
  cleanRun: 'Без сбоев сервис делает такие изменения:',
  noChange: 'изменений нет',
  sameChanges: 'те же изменения, отдельных сбоев для них нет',
  note: 'Заметка:',
  more: (count) => `и ещё ${count}`,
  planned: (count) =>
    `Дальше ${pluralize(count, 'расписание', 'расписания', 'расписаний')}: те же входные данные и по одному сбою в каждом. Id вроде 1a начинается с номера изменения. Итог должен быть таким же, как без сбоев.`,
  shard: (index, count) => `Это шард ${index} из ${count}.`,
  replays: (id, story) => `Расписание ${id}: ${story}`,

  names: {
    lost: 'Потеря',
    doubled: 'Дубль',
    'half-done': 'Сделано наполовину',
    stuck: 'Застрял',
    parked: 'Отложено',
    different: 'Расхождение',
    reordered: 'Нарушен порядок',
    'needs-restart': 'Нужен перезапуск',
    question: 'Вопрос',
    'not-confirmed': 'Не подтвердилось',
    'not-fired': 'Сбой не сработал',
    impossible: 'Невозможно',
    suspected: 'Под подозрением',
    'out-of-time': 'Не выполнено',
  },
  at: (input) => `Где: ${input}.`,
  afterwards: 'После сбоя:',
  like: (other) => `как в ${other}`,
  meanings: {
    lostEvent: 'Часть работы сделана, но события или вызова нет.',
    phantom: 'Событие или вызов ушли, а в таблицах этой работы нет.',
    aborted: 'Консьюмер обработал запись из отменённой транзакции Kafka.',
    parked: (place) => `Сервис прекратил попытки, но сохранил работу (${place}). Это предупреждение.`,
    reordered:
      'Вся работа сделана, но события с одним ключом поменялись местами. Это предупреждение; с "ordered: true" у топика это будет ошибкой.',
    orderDemanded: 'События с одним ключом поменялись местами, а топик в файле сервиса помечен как ordered.',
    crashLoop: (process) => `Процесс ${process} падает снова и снова.`,
    noStart: 'Сервис больше не поднимается.',
    lag: (group, topic, records) =>
      `Даже после перезапуска группа ${group} не коммитит offset в ${topic}: лаг ${pluralize(records, 'запись', 'записи', 'записей')}.`,
  },
  warnings: {
    'not-confirmed': 'Итог разошёлся один раз, а при повторе совпал. Возможно, в сервисе есть гонка.',
    'needs-restart':
      'Сервис пришёл к верному итогу только потому, что verify, не дождавшись, перезапустил его. До этого были отличия, показанные ниже. В проде живой процесс сам не перезапустится.',
    'not-fired': 'В этот раз такого изменения не было, поэтому расписание ничего не показало.',
    'out-of-time': 'Итог разошёлся один раз, но до повтора дело не дошло. Поэтому расхождение пока не засчитано.',
    impossible:
      'Две копии не могут слушать один порт. Пусть сервис берёт порт из PORT, а в Linux можно добавить --isolate.',
  },

  question: {
    heading: 'Вредно ли это отличие от прогона без сбоев?',
    byName: 'По прогонам этого не понять, а на служебные данные указывает только название.',
    byLikeness:
      'По прогонам этого не понять: похоже на безвредный повтор или служебные данные, но может быть и работой.',
    settle: (file) => `Вопрос снимает одна строка в ${file ?? 'файле сервиса'}.`,
    harmless: 'Если это безвредно:',
    work: 'Если это баг:',
    onPage: (entry) => `Чтобы снять вопрос, добавьте "${entry}" в "ignore" или в "compare" в файле сервиса.`,
  },

  differs: (input) => `Отличия от прогона без сбоев после входа ${input}:`,
  place: ({ kind, name }) => `${places[kind]} ${name}`,
  count: (kind, found, expected) => {
    const [one, few, many] = items[kind];
    return `${pluralize(found, one, few, many)} вместо ${expected}`;
  },
  extra: 'лишнее',
  missing: 'пропало',
  changed: (field, found, expected) => `${field} = ${found} вместо ${expected}`,
  early: (event, other) => `${event} пришло раньше, чем ${other}`,
  log: 'Последние строки его вывода:',
  noLog: 'Сервис ничего не вывел.',
  lesson: 'Урок:',
  again: 'Повтор:',
  mayIgnore: 'Если это отличие безвредно, исключите его из сравнения.',

  renamed: 'Сравнивались с точностью до переименования:',
  leftOut: 'Не сравнивались:',
  whys: {
    id: 'сгенерированные id',
    sequence: 'значения sequence',
    time: 'время',
    varies: 'меняются и без сбоев',
    offset: 'offset',
    bookkeeping: 'служебные колонки inbox и outbox',
    cleanup: 'удаление отправленных строк',
    transport: 'новые при каждой отправке, рядом с постоянным id',
    retries: 'повторы через retry-топик',
    tooling: 'данные известных библиотек и PostgreSQL',
    background: 'пишутся в фоне',
    login: 'повторный логин',
    read: 'повторное чтение',
    ignored: 'указаны в "ignore"',
  },
  unusedEntry: (entry, list) =>
    `"${entry}" из "${list}" в этом прогоне ни с чем не совпало. Проверьте, нет ли опечатки.`,
  refused: (server, why) => `${server === 'kafka' ? 'Kafka отклонила' : 'PostgreSQL отклонил'} запрос сервиса: ${why}`,
  tried: (what) => `Проверено: ${what}.`,
  kinds: {
    kill: 'kill',
    'lost-request': 'потеря запроса',
    'lost-reply': 'потеря ответа',
    error: 'ошибка',
    twice: 'каждый вход дважды',
    hold: 'задержка COMMIT и kill',
    outage: 'долгий отказ',
    'two-copies': 'две копии',
  },
  notTried:
    'Не проверено: два сбоя сразу; несколько входов одновременно; kill отдельного процесса; сбои дальше двух первых однотипных входов и трёх первых одинаковых изменений одного входа.',
  notRepeated: 'Запрос без "idempotent: true" отправлялся только один раз.',
  simulatedBroker:
    'Вместо Kafka работал симулятор: группа стартует без начальной задержки, упавший участник исключается сразу, fetch ждёт не дольше 100 мс.',
  realBroker: 'Kafka была настоящей, но упавший участник исключался из группы сразу, а fetch ждал не дольше 100 мс.',
  total: ({ all, failed, warned, passed, suspected, unplayed }) =>
    `${[
      `С ошибкой: ${failed}`,
      `с предупреждением: ${warned}`,
      `успешно: ${passed}`,
      ...(suspected > 0 ? [`под подозрением: ${suspected}`] : []),
      ...(unplayed > 0 ? [`не выполнено: ${unplayed}`] : []),
    ].join(', ')}. Всего расписаний: ${all}.`,
  otherWarnings: (count) => `Предупреждений вне расписаний: ${count}.`,
  strict: 'С --strict предупреждение считается ошибкой.',
  noFaultFired: 'Ни один сбой не сработал, поэтому ничего не проверено.',
  emptyShard: 'В этом шарде нет расписаний, поэтому ничего не проверено. Уменьшите число шардов.',
  outOfTime: (budget) => `Лимит времени (${budget}) исчерпан. Увеличьте --budget или разделите работу через --shard.`,
  outOfTimeEarly: (budget) =>
    `Лимит времени (${budget}) исчерпан ещё в прогоне без сбоев, поэтому ничего не проверено. Увеличьте --budget.`,
  interrupted: (left) => (left > 0 ? `Прервано. Не завершено расписаний: ${left}.` : 'Прервано.'),
  wholeRun: 'проверка в целом',

  progress: {
    setup: 'Готовим базу',
    starting: 'Запускаем сервис',
    cleanRun: (input, inputs) => `Без сбоев: вход ${input} из ${inputs}`,
    tail: 'Без сбоев: ждём поздних изменений',
    schedules: (done, total) => `Расписания: готово ${done} из ${total}`,
    differing: (count) => `на перепроверке ${count}`,
    waiting: (count, seconds) => `в ожидании ${count}, ещё до ${seconds} с`,
    cleaningUp: 'Убираем за собой',
    elapsed: (seconds) => `${seconds} с`,
    longWait: (patience) =>
      `В одном из расписаний итог пока отличается. Ждём ${patience}: у сервиса ещё может истечь lease или пауза между ретраями. Если они у вас короче, сократите ожидание: --patience 10s.`,
  },

  needsUnix: 'verify останавливает и замораживает процессы сигналами Unix; в Windows запускайте его в WSL',
  unquoted: (command) => `возьмите всю команду в кавычки: ${command}`,
  htmlNeedsReplay: '--format html показывает одно расписание; добавьте --replay с его id, например --replay 1a',
  unknownSchedule: (id) => `у этого сервиса нет расписания "${id}"; есть такие:`,
  notStored: (topic, error) => `не удалось записать входные данные в топик ${topic}: ${error}`,
  onlyNewTopics: 'verify трогает только то, что создал сам, поэтому такого топика в кластере быть не должно.',
  pageWritten: (path) => `Откройте ${path} в браузере, чтобы увидеть это расписание.`,
} satisfies VerifyWording;
