import { pluralize } from '../../common/messages/pluralize.ru.ts';
import { durationText } from '../../common/text/duration.ts';
import type { FeedbackWording } from './cause.en.ts';

const formatList = (items: readonly string[], type: Intl.ListFormatType = 'conjunction') =>
  new Intl.ListFormat('ru', { type }).format(items);
const numberWords: Readonly<Record<string, string>> = { 2: 'два', 3: 'три', 4: 'четыре' };
const genitiveNumberWords: Readonly<Record<number, string>> = { 2: 'двух', 3: 'трёх', 4: 'четырёх' };
/** Spells out the small number that a masculine noun phrase starts with. */
const spellCount = (phrase: string) => phrase.replace(/^\d+/, (digits) => numberWords[digits] ?? digits);
const millisecondsPerDay = 86_400_000;
const authorText = (author: number | string) => (typeof author === 'number' ? `запрос в строке ${author}` : author);
const unseenChangeClause = 'поэтому не увидели изменений друг друга';
/** The course's customers have Latin names in the data, and Russian ones in the text. */
const customers = new Map([
  ['Anna', 'Анна'],
  ['Boris', 'Борис'],
  ['Vera', 'Вера'],
  ['Gleb', 'Глеб'],
]);

// "Строка" is both a line and a table row. In these messages it is always a line.
export const challengeFeedback: FeedbackWording = {
  what: {
    value: (value) => customers.get(value) ?? value,
    times: (count) => (count === 2 ? 'дважды' : pluralize(count, 'раз', 'раза', 'раз')),
    duplicated: ({ event, table, times }) => `Событие ${event} попало в таблицу ${table} ${times}.`,
    missing: ({ event, table }) => `События ${event} нет в таблице ${table}.`,
    wrong: ({ event, table }) => `В таблице ${table} неверные данные для ${event}.`,
    unexpected: ({ event, table, source }) => `${event} есть в таблице ${table}, хотя в ${source} его нет.`,
    stuck: ({ event }) => `Консьюмер застрял на ${event}.`,
    lost: (event) => `Событие ${event} потерялось.`,
    pending: (event, table) => `Событие ${event} так и числится неотправленным в таблице ${table}.`,
    offsetBehind: (event) => `Kafka так и не узнает, что событие ${event} обработано.`,
    endlessWait: (waiter, holder) => `${waiter} завис на блокировке, которую ${holder} так и не отпустил.`,
    endlessPolling: (process) => `${process} опрашивает базу, даже когда работы нет.`,
    endlessSend: (process, event) => `${process} бесконечно отправляет ${event} в Kafka.`,
  },

  why: {
    theEvent: 'без id',
    unknown: 'Чтобы найти причину, посмотрите прогон по шагам.',
    linesBelongTo: (process) => `Это строки из кода ${process}.`,
    failure: {
      crashBefore: (actor, line) => `${actor} упал перед строкой ${line}`,
      crashAfter: (actor, line) => `${actor} упал сразу после строки ${line}`,
      lostRequest: (line) => `команда из строки ${line} не дошла до сервера`,
      lostReply: (line) => `ответ на запрос из строки ${line} потерялся`,
      lostSuccess: (line) => `строка ${line} выполнилась, но ответ потерялся`,
      transient: (line) => `строка ${line} упала с временной ошибкой`,
      error: (line, code) => `строка ${line} упала с ошибкой ${code}`,
    },
    result: {
      query: {
        some: (line) => `запрос в строке ${line} вернул данные`,
        none: (line) => `запрос в строке ${line} ничего не нашёл`,
      },
      insert: {
        some: (line) => `INSERT в строке ${line} сработал`,
        none: (line) => `INSERT в строке ${line} ничего не вставил`,
      },
      insertOrSelect: {
        some: (line) => `INSERT в строке ${line} вернул данные`,
        none: (line) => `INSERT в строке ${line} ничего не вернул`,
      },
      change: {
        some: (line) => `запрос в строке ${line} изменил данные`,
        none: (line) => `запрос в строке ${line} ничего не изменил`,
      },
    },
    effect: {
      offset: (line) => `строка ${line} закоммитила offset`,
      send: (line, event) => `строка ${line} отправила событие ${event}`,
      response: (line, status) => `строка ${line} ответила клиенту ${status}`,
      commit: (line, tables) => `строка ${line} закоммитила изменения в ${tables}`,
      autocommit: (line, tables) =>
        `строка ${line} сразу закоммитила изменения в ${tables} (транзакция не была открыта)`,
    },
    race: {
      beforeLine: (checkLine, commitLine) =>
        `оба инстанса выполнили строку ${checkLine} раньше, чем хоть один дошёл до строки ${commitLine}, ${unseenChangeClause}`,
      beforeCommit: (checkLine, commitLine) =>
        `оба инстанса выполнили строку ${checkLine} раньше, чем хоть один закоммитил результат строки ${commitLine}, ${unseenChangeClause}`,
      inStatement: (line) =>
        `оба инстанса выполнили строку ${line} раньше, чем хоть один закоммитил её результат, ${unseenChangeClause}`,
      oneSided: (reader, checkLine, writer, commitLine) =>
        `${reader} выполнил строку ${checkLine} раньше, чем ${writer} сделал коммит в строке ${commitLine}, поэтому не увидел его изменений`,
      oldSnapshot: (reader, snapshotLine, writer, commitLine, checkLine) =>
        `${reader} взял снапшот в строке ${snapshotLine} раньше, чем ${writer} сделал коммит в строке ${commitLine}, поэтому строка ${checkLine} не увидела его изменений`,
      snapshot:
        'REPEATABLE READ здесь не помогает: снапшот скрывает изменения другой транзакции, а конфликт возникает, только если обе меняют или блокируют одни и те же данные',
      keyedRecord:
        'ключ записи от этого не защищает: после ребаланса прежний владелец партиции ещё может обрабатывать запись, которую уже получил новый',
      missingRow: (clause, line) =>
        `${clause} здесь не помогает: запрос в строке ${line} ничего не нашёл, а заблокировать то, чего ещё нет в таблице, нельзя`,
    },
    change: {
      wrote: (author, values, table) => `${authorText(author)} записал в ${table} значения (${values})`,
      kept: (author, values, table) => `${authorText(author)} оставил в ${table} прежние значения (${values})`,
      replaced: (author, before, after, table) => `${authorText(author)} заменил в ${table} (${before}) на (${after})`,
      deleted: (author, values, table) =>
        `${authorText(author)} удалил из ${table} ${values ? `(${values})` : 'все данные'}`,
    },
    stale: {
      returned: (line, cells) => `запрос в строке ${line} вернул (${cells})`,
      read: (actor, result) => `у ${actor} ${result}`,
      changed: (instance, gapMilliseconds, change) =>
        `${gapMilliseconds > 0 ? `через ${delayText(gapMilliseconds)}` : 'потом'} этот результат устарел: ${instance ? `в другом инстансе, ${instance}, ` : ''}${change}`,
      unnoticed: (result) => `проверка этого не заметила: ${result}`,
      untested: (result) => `${result}, но «if row» после него нет`,
      usedEarlier: (actor, change) =>
        `ещё до этого в ${actor} ${change}. ${actor} не заметил изменения и продолжил работу`,
      usedAnyway: (actor, change) => `${actor} продолжил работу с устаревшим результатом, и ${change}`,
      next: (actor, result, gapMilliseconds = 0) =>
        `${gapMilliseconds > 0 ? `через ${delayText(gapMilliseconds)}` : 'после этого'} у ${actor} ${result}`,
      matchedNothing: (actor, result) => `поэтому у ${actor} ${result}`,
    },
    origin: {
      earlier: (change) => `до этого ${change}`,
      later: (change) => `этих данных ещё не было: только потом ${change}`,
      uncommitted: (change) => `эти данные ещё не были видны: ${change}, но коммит прошёл позже`,
    },
    overwritten: (event, result, change) =>
      `позже обработалось более старое событие ${event}: ${result ? `${result}, а ` : ''}${change}`,
    list: (clauses) => clauses.join(', а '),
    failsAgain: (result, line) =>
      `${result}, поэтому строка ${line} падает при каждой попытке, а следующие записи партиции ждут`,
    thisTime: (result, change) => `на этот раз ${result}, и ${change}`,
    skippedUndo: (line, condition, result) =>
      `строка ${line} удалила бы эти данные, но она стоит внутри «${condition}», а на этот раз ${result}`,
    cursor: {
      moved: (line, position) => `строка ${line} передвинула курсор на ${position}`,
      committedLate: (event, position, line) =>
        `у события ${event} значение меньше (${position}), но закоммитили его позже, поэтому запрос в строке ${line} его так и не вернул`,
    },
    call: {
      none: (name, event) => `код не вызвал ${name} для ${event}`,
      twice: (first, second, event) =>
        first === second
          ? `строка ${first} сделала несколько вызовов для ${event}`
          : `строки ${first} и ${second} обе сделали вызов для ${event}`,
      noKey: (line) => `у вызова в строке ${line} нет ключа идемпотентности, поэтому сервис не распознал повтор`,
      nullKey: (line, name) =>
        `ключ идемпотентности :${name} в строке ${line} оказался NULL, поэтому сервис не распознал повтор`,
      otherKey: (line, first, second) =>
        `первый вызов ушёл с ключом идемпотентности ${first}, а потом строка ${line} передала ${second}, и сервис счёл вызов новым`,
      keySource: (line) => `этот ключ вернул запрос в строке ${line}`,
      sharedKey: (line, key, otherEvent) =>
        `сервис проигнорировал вызов из строки ${line}: с тем же ключом идемпотентности (${key}) уже был вызов для ${otherEvent}`,
    },
    lock: {
      taken: (line) => `строка ${line} взяла сессионную блокировку`,
      neverReleased: 'код завершился, не отпустив её',
      outlivesTransaction:
        'такую блокировку не снимают ни COMMIT, ни ROLLBACK; берите pg_advisory_xact_lock внутри транзакции',
    },
    sleep: {
      noWait: 'в коде нет «wait for notification»',
      notReached: (line) => `когда выборка пуста, до строки ${line} дело не доходит`,
      hasTimeout: (line) => `у ожидания в строке ${line} есть таймаут, поэтому оно заканчивается и без уведомления`,
      endsAtOnce: (line) => `ожидание в строке ${line} сразу заканчивается, потому что уведомление уже пришло`,
      leftOut: (line, count, event) =>
        `запрос в строке ${line} вернул ${pluralize(count, 'событие', 'события', 'событий')}, а ${event} осталось до следующей выборки`,
      lateListen: (line, event) =>
        `строка ${line} выполнила LISTEN уже после коммита ${event}, поэтому уведомление не пришло`,
      uncommittedListen: (line, event) =>
        `LISTEN в строке ${line} начинает действовать только после COMMIT, поэтому уведомление о событии ${event} не пришло`,
      notListening: (event) => `в момент уведомления о событии ${event} LISTEN на его канал не действовал`,
      notifiedInVain: (event) => `уведомление о событии ${event} пришло, но выборки после него не было`,
      neverWoken: (actor, line) => `${actor} уснул на строке ${line}, и больше его ничто не разбудило`,
    },
    sharedKey: {
      sameValue: (line, values, otherEvent) =>
        `то же значение (${values}) строка ${line} уже использовала для другого события, ${otherEvent}`,
      kafkaKey: 'с одним ключом Kafka приходят разные события, поэтому искать по нему дубли нельзя',
    },
    repeatedDelivery: {
      handled: (event) => `код обработал событие ${event} ещё раз`,
      duplicate: (event, gapMilliseconds, newId) =>
        `${gapMilliseconds > 0 ? `через ${delayText(gapMilliseconds)} ` : ''}отдельной записью пришёл дубль ${event}${newId ? ` с новым id ${newId}` : ''}`,
      nextPoll: (failure, event) => `${failure}, и событие ${event} снова попало в выборку`,
      afterFailure: (failure, event) => `${failure}, поэтому событие ${event} пришло повторно`,
      afterFailedCommit: (failure, event) =>
        `${failure}, а неудачный коммит offset код не повторяет, поэтому после ближайшего перезапуска событие ${event} пришло повторно`,
      afterSection: (failure, errorKind, event) =>
        `${failure}; блок «on ${errorKind}» обработал эту ошибку, но не закоммитил offset, поэтому после перезапуска событие ${event} пришло повторно`,
      bothInstances: (event) => `событие ${event} получили оба инстанса`,
      noOffsetCommit: (event) =>
        `код завершился без «commit offset», поэтому после перезапуска событие ${event} пришло повторно`,
    },
    secondWrite: {
      reset: (isInErrorSection, change, markLine) =>
        `${isInErrorSection ? 'в обработчике ошибок ' : ''}${change} и этим отменил уже закоммиченный результат строки ${markLine}`,
      afterReset: (event, line, table) =>
        `поэтому код взялся за ${event} заново, и строка ${line} снова записала данные в ${table}`,
      afterCleanup: (cleanupLine, inboxTable, line, table) =>
        `строка ${cleanupLine} уже удалила его id из ${inboxTable}, и строка ${line} снова записала данные в ${table}`,
      afterCheck: (result, line, table) => `для дубля ${result}, и строка ${line} снова записала данные в ${table}`,
      noConflict: (checkLine, line, table) =>
        `конфликта по уникальному ключу в строке ${checkLine} не возникло, и строка ${line} снова записала данные в ${table}`,
      otherValue: (checkLine, { column, value, earlierValue }, line, table) =>
        `строка ${checkLine} записала в ${column} значение ${value}, а в первый раз — ${earlierValue}; уникальный ключ отклоняет только равные значения, поэтому строка ${line} снова записала данные в ${table}`,
      despiteCheck: (checkLine, line, table) =>
        `на этот раз строка ${checkLine} ничего не вставила, но строка ${line} всё равно записала данные в ${table}`,
      unchecked: (line, table) => `ничто не помешало строке ${line} снова записать данные в ${table}`,
    },
    twiceInOneIteration: (first, second, event, table) =>
      first === second
        ? `строка ${first} записала ${event} в ${table} несколько раз`
        : `строки ${first} и ${second} обе записали ${event} в ${table}`,
    interrupted: (effects, failure) => (effects.length > 0 ? `${effects.join(', ')}, а потом ${failure}` : failure),
    unacknowledged: (effects, crashedActor) =>
      `${effects.join(', ')}, ${crashedActor ? `а потом ${crashedActor} упал` : 'но ответ потерялся'}`,
    soNeverRan: (failure, line) => `${failure}, поэтому до строки ${line} дело не дошло`,
    soRolledBack: (failure, line) => `${failure}, поэтому результат строки ${line} откатился`,
    meanwhile: (actor, clause) => `тем временем у ${actor} ${clause}`,
    continued: (effects) => `после этого ${effects.join(', а ')}`,
    handled: (errorKind, effects) => `эту ошибку обработал блок «on ${errorKind}»: ${effects.join(', а ')}`,
    continuedAnyway: (effects) => `при этом ${effects.join(', а ')}`,
    noRetry: {
      handler: (event) => `повторно событие ${event} уже не пришло`,
      endpoint: (event) => `клиент запрос ${event} не повторяет`,
      poller: (event) => `в следующие выборки событие ${event} уже не попало`,
    },
    everyAttempt: (failure, event) => `при каждой попытке обработать ${event} ${failure}`,
    onRetry: (clause) => `при повторной обработке ${clause}`,
    forEvent: (event, clause) => `для события ${event} ${clause}`,
    skipped: (result, line) => `${result}, поэтому строка ${line} не выполнилась`,
    notCommitted: (line) => `строка ${line} выполнилась, но COMMIT после неё не было, и транзакция откатилась`,
    rolledBack: (rollbackLine, line) => `строка ${rollbackLine} откатила результат строки ${line}`,
    noWork: (event, tables, maySend) => {
      const missingActions = tables.map((table) => `не записал ${event} в таблицу ${table}`);
      if (maySend) missingActions.push(`не отправил ${event} в Kafka`);
      return `код ${missingActions.join(' и ')}`;
    },
    deleted: (line, event, table) => `строка ${line} удалила ${event} из ${table}`,
    sent: (line, value) => `строка ${line} отправила ${value}`,
    sentAgain: (line, event) => `строка ${line} отправила ${event} второй раз`,
    selectedAgain: (line, event) => `запрос в строке ${line} возвращает ${event} и после отправки`,
    sentOnEveryPoll: (line) => `строка ${line} отправляет это событие заново при каждом опросе`,
    sentUnmarked: (line, event) => `строка ${line} отправила ${event}, но отметка об отправке так и не появилась`,
    storedAfterQuery: (event, line) => `событие ${event} закоммитили уже после выборки в строке ${line}`,
    markedUnsent: (line, event, table) =>
      `строка ${line} изменила ${event} в ${table}, хотя в Kafka это событие не ушло`,
    deletedUnsent: (line, event, table) =>
      `строка ${line} удалила ${event} из ${table}, хотя в Kafka это событие не ушло`,
    neverPolled: (write, poller) => `${write}, но ${poller} так и не выбрал эту строку`,
    neverSelected: (line, event, higherId) =>
      `${higherId ? `сначала ушло событие ${higherId}, у которого id больше, а ` : ''}запрос в строке ${line} так и не вернул ${event}`,
  },

  win: {
    sentence: (testedCases, untestedCases) =>
      `Код выдержал ${formatList(testedCases)}. Что не проверялось: ${formatList(untestedCases)}.`,
    survived: 'Код выдержал:',
    notTested: 'Что не проверялось:',
    faultNames: {
      crash: 'падение',
      'crash-before': 'падение перед запросом',
      'crash-after': 'падение после запроса',
      loss: 'потеря сообщения',
      'lost-request': 'потеря запроса',
      'lost-reply': 'потеря ответа',
      error: 'ошибка',
    },
    faults: (names, max) =>
      `${max === 1 ? 'сбой на любом шаге' : `до ${genitiveNumberWords[max] ?? max} сбоев на любых шагах`} (${formatList(names, 'disjunction')})`,
    noFaults: 'любой порядок операций',
    anyFaults: 'сбои',
    moreFaults: (count) => `${spellCount(pluralize(count, 'сбой', 'сбоя', 'сбоев'))} за один прогон`,
    instances: (count) => `${spellCount(pluralize(count, 'инстанс', 'инстанса', 'инстансов'))} одновременно`,
    secondInstance: (lesson) => `второй инстанс${lesson ? ` (он появится в уроке ${lesson})` : ''}`,
    outage: 'простой длиной в 20 попыток или час',
    backlog: 'накопившуюся очередь',
    outOfOrder: 'id не по порядку',
    duplicate: (gapMilliseconds) => `дубль${gapMilliseconds > 0 ? ` через ${delayText(gapMilliseconds)}` : ''}`,
    repeatedRequest: (gapMilliseconds) =>
      `повторный запрос${gapMilliseconds > 0 ? ` через ${delayText(gapMilliseconds)}` : ''}`,
    replay: (backlog) =>
      `повторную доставку всех записей (сразу и в пределах 25 часов${backlog ? `, в том числе после очереди из ${pluralize(backlog, 'события', 'событий', 'событий')}` : ''})`,
    lateResend: 'поздний дубль в новой записи',
    innerRaces: 'гонки внутри одного запроса или функции',
    lateDuplicate: 'поздний дубль',
  },
  impact: {
    workNotDone: (subject, expected, found) =>
      `Работа не сделана. ${subject}: должно быть ${expected}, а там ${found}.`,
    wrongResponse: (expected, found) =>
      `Клиент должен получить ${expected}, а ${found === 'none' ? 'ответа нет' : `получает ${found}`}.`,
    nothing: 'пусто',
  },
};

function delayText(milliseconds: number): string {
  const days = Math.floor(milliseconds / millisecondsPerDay);
  if (days === 0) return durationText(milliseconds, 'ru');
  return days === 1 ? 'сутки' : pluralize(days, 'день', 'дня', 'дней');
}
