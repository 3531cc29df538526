import type * as en from '../en/verify-story.js';

const withCode = (code: string | null) => (code === null ? '' : ` ${code}`);

export const story = {
  produce: (topic) => `produce в ${topic}`,
  offsetCommit: (topic) => `commit offset (${topic})`,
  'send-offsets': 'send offsets в транзакцию Kafka',
  'commit-transaction': 'commit транзакции Kafka',
  call: (method, stub) => `${method} в ${stub}`,
  input: (numbers, count, what) => `${count === 1 ? 'вход' : 'входы'} ${numbers} (${what})`,
  record: (topic, key) => `запись в ${topic}${key === null ? '' : `, ключ ${key}`}`,

  kill: (change, next) => `сервис убит сразу после ${change}${next === null ? '' : `, до ${next}`}`,
  lostRequest: (change) => `${change} не доходит до сервера`,
  lostReply: (change) => `${change} выполнен, но ответ потерялся`,
  error: (change, code) => `${change} один раз получает ошибку${withCode(code)}`,
  outage: (change, code) => `${change} какое-то время получает ошибку${withCode(code)}`,
  hold: (change, hasCommittedOffset) =>
    `${change} застрял в сети, ${hasCommittedOffset ? 'сервис тем временем коммитит offset, и его' : 'и сервис'} убивают`,
  twoCopies: (change) => `сервис замирает на ${change}, его запись берёт вторая копия, затем первая продолжает`,
  twice: 'каждый вход приходит дважды',

  brief: {
    input: (number, isRepeat) => `${isRepeat ? 'снова ' : ''}вход ${number}`,
    response: (status) => (status === null ? 'ответа нет' : `ответ ${status}`),
    fetched: (record, isRepeat) => `${isRepeat ? 'снова ' : ''}читает ${record}`,
    offset: (offset) => `коммитит offset ${offset}`,
    fails: (change) => `ошибка на ${change}`,
    aborted: 'транзакция Kafka отменена',
    exits: (process) => `${process} завершается`,
    killed: 'kill',
    restarted: 'перезапуск',
    'second-copy': 'вторая копия',
    thawed: 'первая копия продолжает',
    nothing: 'больше ничего',
  },

  comes: (input, isRepeat) => `${isRepeat ? 'снова ' : ''}приходит ${input}`,
  responds: (status) => (status === null ? 'запрос остаётся без ответа' : `сервис отвечает ${status}`),
  fetched: (record, isRepeat) => `сервис ${isRepeat ? 'снова ' : ''}читает записи по ${record}`,
  commits: (change) => `сервис делает ${change}`,
  calls: (stub, request) => `сервис вызывает ${stub}: ${request}`,
  injected: (code) => `в ответ приходит ошибка ${code}`,
  released: 'задержанный запрос идёт дальше',
  service: {
    killed: 'сервис убит (SIGKILL)',
    stopped: 'итог всё ещё отличается, поэтому сервис останавливают (SIGTERM) для перезапуска',
    restarted: 'сервис запускается снова',
    frozen: 'сервис заморожен (SIGSTOP)',
    'second-copy': 'запускается вторая копия сервиса',
    thawed: 'первая копия продолжает работу (SIGCONT)',
  },
  removed: (member, group) => `${member} исключён из группы ${group}`,
  exited: (process, status) => `процесс ${process} завершился сам (${status}) и запускается снова`,
  leftOut: (count) => `не показано событий: ${count}`,

  page: {
    summary: 'Это расписание выполнял настоящий сервис. На схеме то, что видели его серверы.',
    bothCopies: 'Серверы не различают две копии, поэтому дальше вся работа нарисована от первой.',
    same: 'Итог такой же, как без сбоев.',
    again: 'Повторить это расписание.',
    lesson: 'Урок об этой ошибке.',
    labels: {
      response: 'ответ',
      killed: 'kill',
      stopped: 'остановка',
      restarted: 'перезапуск',
      frozen: 'заморозка',
      'second-copy': 'запуск',
      thawed: 'разморозка',
      exited: 'выход',
    },
    knows: {
      ok: 'Успех',
      error: 'Ошибка',
      'no-reply': 'Результат неизвестен',
      crashed: 'Убит',
      waiting: 'Ответа пока нет',
    },
    has: { done: 'Выполнено', nothing: 'Запрос не дошёл', refused: 'Не выполнено', pending: 'Пока ничего' },
  },
} satisfies typeof en.story;
