import type { bug as en } from '../en/verify-bug.js';
import { pluralize } from './pluralize.js';

export const bug: typeof en = {
  count: (count) => pluralize(count, 'баг', 'бага', 'багов'),
  numbered: (number, count, name) => (count === 1 ? `Баг: ${name}` : `Баг ${number}: ${name}`),
  suspected: (name) => `Под подозрением: ${name}`,
  known: (name) => `Известный баг: ${name}`,
  name: (outcome, place) => `${outcome} (${place})`,
  harms: {
    lost: 'Работа теряется',
    doubled: 'Работа выполняется дважды',
    'half-done': 'Таблицы и события расходятся',
    stuck: 'Сервис перестаёт продвигаться',
    different: 'Сервис приходит в другое состояние',
    reordered: 'События меняются местами',
    parked: 'Работа откладывается в сторону',
    interleaved: 'Сервис приходит в другое состояние',
    blocked: 'Сервис не проходит запись, и записи за ней ждут',
    dropped: 'Запись пропускается и нигде не сохраняется',
    'needs-restart': 'Работа остаётся несделанной',
    'not-confirmed': 'Сервис может прийти в другое состояние',
  },
  sentence: (harm, when, isOverlap) => `${harm}${isOverlap ? ':' : ', когда'} ${when}.`,
  beginsIn: (database) => `Расхождение начинается в ${database}.`,
  labels: {
    difference: 'Отличие',
    database: 'База',
    story: 'История',
    sql: 'SQL',
    request: 'Запрос',
    log: 'Лог',
    cure: 'Что делать',
    lesson: 'Урок',
    shownBy: 'Где видно',
    replay: 'Повтор',
    harmless: 'Если безвредно',
    meant: 'Если задумано',
    accept: 'Принять',
  },
  knownCount: (count) => pluralize(count, 'известный баг', 'известных бага', 'известных багов'),
  cameRight: (id) => `Расписание ${id} всё же пришло к верному итогу.`,
  more: 'Остальное покажет --verbose.',
  also: (places) => `а также в ${places}`,
  answer: (status, body, usual) =>
    `${status === null ? `ответа нет (${body})` : `ответ ${status}${body === '' ? ' с пустым телом' : `: ${body}`}`}${usual === null ? '' : `; без сбоев — ${usual}`}`,
  exit: (code, output) =>
    code === null ? `прервана (${output})` : `код выхода ${code}${output === '' ? '' : `: ${output}`}`,
  howToAccept: (file) =>
    `Чтобы пока жить с багом, добавьте его строку «Принять» в список «known:» в ${file ?? 'файле сервиса'}.`,
  staleLine: (line) =>
    `Известный баг ${line} не проявился так, как описывает эта строка. Если он исправлен, удалите строку.`,
};
