import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type * as en from './baseline.en.ts';

const rows = (count: number) => pluralize(count, 'строку', 'строки', 'строк');

export const effects: typeof en.effects = {
  heading: 'Что сделал каждый вход в эталонном прогоне:',
  rows: (count, change, table) =>
    change === 'delete'
      ? `удаляет ${rows(count)} из ${table}`
      : `${change === 'insert' ? 'добавляет' : 'обновляет'} ${rows(count)} в ${table}`,
  otherRows: (count) => `меняет ещё ${rows(count)}`,
  events: (count, topic) => `отправляет ${pluralize(count, 'событие', 'события', 'событий')} в ${topic}`,
  calls: (count, stub) => `вызывает ${stub} ${pluralize(count, 'раз', 'раза', 'раз')}`,
  noRows: 'таблицы не меняет',
  noEvent: 'событий нет',
  each: (input) => `${input} (каждый вход)`,
  moreInputs: (count) => `Ещё ${pluralize(count, 'вход', 'входа', 'входов')} покажет --verbose.`,
};

export const expectations: typeof en.expectations = {
  allMet: (count) => `Проверки из "expect" пройдены: ${count} из ${count}.`,
  violated: (count) =>
    `Эталонный прогон не прошёл ${pluralize(count, 'проверку', 'проверки', 'проверок')} из "expect", поэтому сбои не вносились.`,
  invalid: 'в "expect" есть ошибка.',
  topic: (topic) => `события в ${topic}`,
  eventCount: (expected, found) => `Событий: ${found}, а должно быть ${expected}.`,
  stub: (stub) => `вызовы ${stub}`,
  callCount: (expected, found) => `Вызовов: ${found}, а должно быть ${expected}.`,
  rowCount: (expected, found) => `Строк: ${found}, а должно быть ${expected}.`,
  expectedRow: (number, row) => `Строка ${number}, ожидали:  ${row}`,
  foundRow: (number, row) => `Строка ${number}, получили: ${row}`,
  needsOrder: 'Строки сравниваются по порядку, а в запросе нет ORDER BY.',
  countMeansRows: (count) => `"count" — это число строк. Чтобы проверить само значение, напишите "rows: [[${count}]]".`,
  error: (code, message) => `Ошибка PostgreSQL ${code}: ${message}`,
  timeout: (duration) => `Запрос не выполнился за ${duration}.`,
  unknownColumn: (column, columns) => `В результате нет колонки "${column}". Есть такие: ${columns}.`,
  columnCount: (count, columns) =>
    `В ожидаемой строке ${pluralize(count, 'значение', 'значения', 'значений')}, а колонки результата такие: ${columns}.`,
  lateWork: (duration) => `Отложенную работу ждали ${duration}. Если сервис делает её позже, увеличьте "watch-time".`,
};

export const baselineFailures: typeof en.baselineFailures = {
  statement: (code, message) => `ошибка PostgreSQL ${code}: ${message}`,
  call: (request, stub, status) => `${request} к заглушке ${stub} получает статус ${status}`,
  produce: (topic, error) => `отправка в ${topic} получает ошибку ${error}`,
  deadLettered: (input, sink, failure) =>
    `Даже без сбоев ${input} попал в DLQ (${sink}), поэтому его обычная обработка не проверяется.${failure === null ? '' : ` Последняя ошибка: ${failure}`}`,
  inputsFail: 'Даже без сбоев каждый вход получает одну и ту же ошибку и не обрабатывается',
  savedTo: (sinks) => `Сервис писал только в DLQ: ${sinks}.`,
  fixError: 'Сбои не вносились. Ищите причину этой ошибки в сервисе, в setup и во входных данных.',
  noInputProcessed: 'сервис отправляет входы в DLQ и не обрабатывает ни одного',
  fixInput: 'Добавьте вход, который сервис примет. Почему он отклоняет эти, может быть видно в его логе.',
  ifBusinessData: 'verify узнаёт DLQ по имени таблицы или топика. Если это бизнес-данные, укажите это.',
  keepsFailing: 'Даже без сбоев запрос раз за разом получает ошибку, а работа стоит',
  rowWaits: (table, row) => `Ждёт в таблице ${table}: ${row}`,
  recordWaits: (group, topic) => `Ждёт в топике ${topic}: запись, которую группа ${group} не закоммитила`,
  stopRetrying: (recoveryTimeout) =>
    `Сбои не вносились. Если этот запрос должен проходить, исправьте его, setup или заглушку. Если ошибка постоянная, не ретрайте её, а отправьте работу в DLQ. Если сервис сдаётся позже, чем через ${recoveryTimeout}, увеличьте --recovery-timeout.`,
};

export const keyCheck: typeof en.keyCheck = {
  heading: (topic) =>
    `События одной сущности могут попасть в разные партиции ${topic}, и консьюмер может прочитать их не по порядку.`,
  sameRow: (first, second, table, id) =>
    `Входы ${first} и ${second} изменили строку ${id} в ${table} и отправили события о ней.`,
  noKeys: 'У этих событий нет ключа.',
  oneKey: (key) => `У одного ключ "${key}", а у другого ключа нет.`,
  twoKeys: (first, second) => `Ключи у них разные: "${first}" и "${second}".`,
  useId: 'Сделайте ключом id сущности.',
  splitKey: (key) => `События с ключом "${key}" ушли в разные партиции. Включите партиционирование по хешу ключа.`,
  howToTurnOff: 'Если порядок не важен или партиция всегда будет одна, отключите эту проверку для топика.',
};
