import type { InvariantTexts } from './invariant.ts';

export const texts = {
  explanation: {
    en: "Every event is processed or still in flight: a relay will publish its row, or the group will read its record. A record stored in the group's dead-letter topic is not lost. If a relay turns one row into several records, Kafka must get them all. An aborted record counts as never sent. A record that compaction or a new leader removes too early is lost. inbox-sim checks each event separately, because one lost and one duplicated event give the right total. A consumer violates this when it commits an offset past an unprocessed record.",
    ru: 'Каждое событие либо обработано, либо ещё в пути: его опубликует relay или прочитает группа. Запись, которую брокер сохранил в DLQ группы (dead-letter), не потеряна. Если relay делает из строки несколько записей, в Kafka должны попасть все. Запись отменённой транзакции считается неотправленной. Запись, которую раньше времени убрала компакция или не получил новый лидер, потеряна. События проверяются поштучно, потому что одна потеря и один дубль в сумме незаметны. Нарушается, когда консьюмер коммитит offset дальше необработанной записи.',
  },
  lesson: 'relay-marks-first',
  notExercised: {
    en: 'No event has a row in a table with the role source, or a record in a topic whose group writes to a table with the role effect.',
    ru: 'Ни у одного события нет ни строки в таблице с ролью source, ни записи в топике, группа которого пишет в таблицу с ролью effect.',
  },
  evidence: {
    'lost-behind-offset': ({ event, record, group, committed }) => ({
      en: `group ${group} never applied ${event}: it continues from offset ${committed} and skips ${record}.`,
      ru: `Группа ${group} не обработала ${event}: она продолжит с offset ${committed} и пропустит ${record}.`,
    }),
    'lost-behind-reset': ({ event, record, group, committed, reset }) => ({
      en: `group ${group} never applied ${event} and will not read ${record}: ${committed === '-' ? 'nothing is committed' : `its committed offset ${committed} is outside the log`}, and auto.offset.reset=${reset} skips it.`,
      ru: `Группа ${group} не обработала ${event} и не прочитает ${record}: ${committed === '-' ? 'offset не закоммичен' : `закоммиченный offset ${committed} вне лога`}, а auto.offset.reset=${reset} пропускает эту запись.`,
    }),
    'lost-without-position': ({ event, record, group, committed }) => ({
      en: `group ${group} never applied ${event} and cannot read ${record}: ${committed === '-' ? 'nothing is committed' : `its committed offset ${committed} is outside the log`}, and auto.offset.reset=none picks no offset.`,
      ru: `Группа ${group} не обработала ${event} и не может прочитать ${record}: ${committed === '-' ? 'offset не закоммичен' : `закоммиченный offset ${committed} вне лога`}, а auto.offset.reset=none не выбирает offset сам.`,
    }),
    'lost-with-record': ({ event, record, group }) => ({
      en: `group ${group} never applied ${event}, and ${record} is no longer in the log.`,
      ru: `Группа ${group} не обработала ${event}, а его запись (${record}) уже удалена из лога.`,
    }),
    'lost-by-compaction': ({ event, record, group }) => ({
      en: `group ${group} never applied ${event}: compaction removed ${record} first.`,
      ru: `Группа ${group} не успела обработать ${event}: запись (${record}) удалила компакция.`,
    }),
    'lost-in-election': ({ event, record }) => ({
      en: `Kafka acknowledged ${event}, but the new leader does not have ${record}.`,
      ru: `Kafka подтвердила приём события ${event}, но до нового лидера запись (${record}) не дошла.`,
    }),
    'lost-in-transaction': ({ event, table, record }) => ({
      en: `${event} has a row in ${table}, but the transaction of ${record} did not commit.`,
      ru: `Событие ${event} есть в таблице ${table}, но транзакция Kafka, в которой его отправили (${record}), не закоммичена.`,
    }),
    // In these two codes, to park a record means to send it to the dead-letter topic.
    'lost-unparked': ({ record, group, topic }) => ({
      en: `group ${group} will not read ${record} again, but neither applied it nor sent it to topic ${topic}.`,
      ru: `Группа ${group} пропустила запись (${record}): не обработала её и не отправила в топик ${topic}.`,
    }),
    'lost-after-parking': ({ record, group, topic }) => ({
      en: `group ${group} dead-lettered ${record} to topic ${topic}, but that copy was deleted before any group applied it.`,
      ru: `Группа ${group} переложила запись (${record}) в топик ${topic}, но оттуда её удалили раньше, чем успели обработать.`,
    }),
    'lost-tombstone': ({ event, table, key }) => ({
      en: `${event} of ${table} is in Kafka, but its tombstone for the key ${key} is not.`,
      ru: `Событие ${event} из таблицы ${table} попало в Kafka, а его tombstone для ключа ${key} — нет.`,
    }),
    'lost-part': ({ event, table, number, count }) => ({
      en: `${event} of ${table} becomes ${count} records, but record ${number} is not in Kafka.`,
      ru: `Событие ${event} из таблицы ${table} попало в Kafka не целиком: не хватает записи ${number} из ${count}.`,
    }),
    'lost-before-publish': ({ event, table }) => ({
      en: `${event} counts as published in ${table}, but it is not in Kafka.`,
      ru: `Судя по таблице ${table}, событие ${event} уже отправлено, но в Kafka его нет.`,
    }),
    'never-published': ({ event, table }) => ({
      en: `${event} has a row in ${table}, but it is not in Kafka.`,
      ru: `Событие ${event} есть в таблице ${table}, но в Kafka не попало.`,
    }),
  },
} satisfies InvariantTexts;
