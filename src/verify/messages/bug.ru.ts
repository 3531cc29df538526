import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { bug as en } from './bug.en.ts';

export const bug: typeof en = {
  count: (count) => pluralize(count, 'баг', 'бага', 'багов'),
  numbered: (number, count, name) => (count === 1 ? `Баг: ${name}` : `Баг ${number}: ${name}`),
  suspected: (name) => `Под подозрением: ${name}`,
  known: (name) => `Известный баг: ${name}`,
  name: (outcome, sink) => `${outcome} (${sink})`,
  impacts: {
    lost: 'Данные теряются',
    duplicated: 'Побочный эффект дублируется',
    'half-done': 'База и исходящие сообщения расходятся',
    stuck: 'Сервис зависает',
    different: 'Итоговое состояние отличается от эталонного',
    reordered: 'Нарушается порядок событий',
    parked: 'Сообщение уходит в DLQ',
    'head-of-line': 'Одна медленная операция задерживает все остальные',
    'long-session': 'Чтение встаёт на несколько минут',
    'skips-records': 'Консьюмер пропускает запись',
    'stops-on-fetch-error': 'Сервис завершается',
    'stops-after-retention': 'Сервис завершается',
    interleaved: 'Итоговое состояние отличается от эталонного',
    blocked: 'Битая запись блокирует партицию',
    dropped: 'Битая запись отбрасывается',
    'gives-up': 'Вызов остаётся незавершённым',
    'drops-refused': 'Работа отмечена как выполненная, но не сделана',
    'ignores-refusal': 'Сервис продолжает работу как после успеха',
    'not-idempotent': 'Повторный запрос меняет результат',
    'affects-others': 'Меняется результат других входов',
    overwritten: 'Меняется результат более поздних входов',
    'needs-restart': 'Обработка останавливается',
    'not-confirmed': 'Итоговое состояние может отличаться от эталонного',
  },
  blockedByPermanentError: 'Следующие входы блокируются',
  sentWithoutCommit: 'Запрос уходит, а его работа так и не коммитится',
  tookEffect: (sideEffect) => `при этом ${sideEffect} выполнился`,
  stale: 'Остаётся устаревшее значение',
  inputsReordered: 'Входы применяются не по порядку',
  sentence: (impact, faultDescription, isOverlap) => `${impact}${isOverlap ? ':' : ', когда'} ${faultDescription}.`,
  oneOfSeveral: (id) => `Здесь описано расписание ${id}; остальные могут отличаться.`,
  startsAt: (sideEffect, process) => (process === null ? sideEffect : `${sideEffect}, в процессе ${process}`),
  process: (name) => `процесс ${name}`,
  countedAs: { warning: 'с предупреждением', inconclusive: 'под подозрением' },
  labels: {
    difference: 'Отличие',
    origin: 'Начало',
    story: 'Хронология',
    sql: 'SQL',
    request: 'Запрос',
    log: 'Лог',
    fix: 'Как исправить',
    addToInput: 'Ключ входа',
    lesson: 'Урок',
    shownBy: 'Расписания',
    replay: 'Повтор',
    ifHarmless: 'Если не баг',
    ifIntended: 'Если задумано',
    accept: 'Принять',
  },
  knownCount: (count) => pluralize(count, 'известный баг', 'известных бага', 'известных багов'),
  matchedAfterAll: (id) => `Расписание ${id} в итоге совпало с эталоном.`,
  verboseHint: 'Подробности покажет --verbose.',
  alsoAccepts: (ids) => `принимает также ${ids}`,
  replacesItem: (outcomes) => `заменяет строку с «is: ${outcomes}», если это тот же баг`,
  sharesItem: (entries) => `Та же строка в known принимает также: ${entries}.`,
  alsoIn: (sinks) => `а также в ${sinks}`,
  httpResponse: (status, body, baselineStatus) => {
    const baseline = baselineStatus === null ? '' : `; без сбоев — ${baselineStatus}`;
    if (status === null) return `ответа нет (${body})${baseline}`;
    return `ответ ${status}${body === '' ? ' с пустым телом' : `: ${body}`}${baseline}`;
  },
  exit: (code, output) => {
    if (code === null) return `прервана (${output})`;
    return `код выхода ${code}${output === '' ? '' : `: ${output}`}`;
  },
  howToAccept: (file) =>
    `Чтобы отметить баг как известный, добавьте его строку «Принять» в список «known:» в ${file ?? 'файле сервиса'}.`,
  howToDeclare: (file) => `Строку «Если задумано» добавляют на верхний уровень ${file ?? 'файла сервиса'}.`,
  staleKnownEntry: (line) =>
    `Ни одна находка не подходит под известный баг ${line}. Если он исправлен, удалите эту строку.`,
};
