import type { DataEvidenceCode } from '../../invariants/data/registry.ts';
import type { EvidenceSentences } from '../../invariants/registry.ts';

// The sentences about data invariants in snapshots and JSON traces. Never reword one.

export const dataEvidenceEn: Pick<EvidenceSentences, DataEvidenceCode> = {
  'copy-differs': ({ copy, source, key, found, newest }) =>
    `${copy} has ${found} for ${key}, but the newest state in ${source} is ${newest}.`,
  'copy-lacks-row': ({ copy, source, key }) => `${key} is in ${source}, but has no row in ${copy}.`,
  'copy-has-extra-row': ({ copy, source, key }) =>
    `${copy} has a row for ${key}, which is deleted or never existed in ${source}.`,
  'copy-repeats-row': ({ copy, key }) => `${copy} has more than one row for ${key}.`,
  'source-lacks-values': ({ source, names }) => `Nothing in ${source} has a value for ${names}.`,
  'source-repeats-key': ({ source, key }) =>
    `${source} has several rows for ${key}; name the column that orders them in "version".`,
  'no-shared-columns': ({ copy, source }) =>
    `${copy} and ${source} share only the key; name what to compare in "columns".`,
  'response-without-row': ({ table, fact, endpoint }) =>
    `${endpoint} responded with success to ${fact}, but ${table} has no row for it.`,
  'request-without-fact': ({ endpoint, names }) => `A request to ${endpoint} has no value for ${names}.`,
  'records-of-one-fact': ({ output, fact, count }) => `${output} has ${count} committed records for ${fact}.`,
  'fact-without-record': ({ output, fact, topic, events }) =>
    `${fact} is in ${topic} (events: ${events}), but has no committed record in ${output}.`,
  'fact-of-aborted': ({ fact, topic }) => `${fact} was handled, but no transaction has committed it to ${topic}.`,
  'no-record-with-fact': ({ output, names }) => `No committed record in ${output} has a value for ${names}.`,
  'rows-of-one-fact': ({ table, fact, count, events }) =>
    `${table} has ${count} rows for ${fact}${events ? ` (events: ${events})` : ''}.`,
  'calls-for-one-fact': ({ effect, fact, count, events }) =>
    `the effect ${effect} happened ${count} times for ${fact} (events: ${events}).`,
  'fact-without-row': ({ table, fact, topic, events }) =>
    `${fact} is in ${topic} (events: ${events}), but has no row in ${table}.`,
  'fact-without-call': ({ effect, fact, topic, events }) =>
    `${fact} is in ${topic} (events: ${events}), but the effect ${effect} never happened for it.`,
  'call-of-unknown-fact': ({ effect, fact }) =>
    `It is unclear whether the effect ${effect} happened for ${fact}: that takes an event in Kafka with an id of its own.`,
  'no-event-with-fact': ({ topic, names }) => `No new event in ${topic} has a value for ${names}.`,
  'no-row-with-fact': ({ table, names }) => `No row in ${table} has a value for ${names}.`,
  'no-call-with-fact': ({ effect, names }) =>
    `The effect ${effect} never happened for an event in Kafka that has ${names}.`,
  'counter-differs': ({ counter, key, found, expected, start, count, topic }) =>
    `${counter} is ${found}${key ? ` for ${key}` : ''}, but should be ${expected} (initial value: ${start}, distinct events in ${topic}: ${count}).`,
  'no-event-to-count': ({ topic, names }) => `There is no event to count in ${topic}${names ? ` with ${names}` : ''}.`,
  'counter-not-a-number': ({ counter, found }) => `${counter} has the value ${found}, which is not a number.`,
  'waits-for-offset': ({ group, record }) =>
    `The data may still catch up: group ${group} has yet to process ${record} and commit its offset.`,
  'waits-for-relay': ({ event, table }) => `The data may still catch up: ${event} waits in ${table} to be published.`,
  'waits-for-replica': ({ database }) => `The data may still catch up: replica ${database} is behind its primary.`,
  'waits-for-client': ({ actor }) =>
    `The data may still catch up: ${actor} has a transaction open or waits for a reply.`,
};

export const dataEvidenceRu: Pick<EvidenceSentences, DataEvidenceCode> = {
  'copy-differs': ({ copy, source, key, found, newest }) =>
    `В ${copy} для ${key} записано ${found}, а последнее состояние в ${source} — ${newest}.`,
  'copy-lacks-row': ({ copy, source, key }) => `${key} есть в ${source}, а в ${copy} такой строки нет.`,
  'copy-has-extra-row': ({ copy, source, key }) =>
    `В ${copy} лишняя строка ${key}: в ${source} её удалили или никогда не было.`,
  'copy-repeats-row': ({ copy, key }) => `В ${copy} несколько строк с ${key}.`,
  'source-lacks-values': ({ source, names }) => `В ${source} нет данных с ${names}.`,
  'source-repeats-key': ({ source, key }) =>
    `В ${source} несколько строк с ${key}; укажите в "version" колонку, которая задаёт их порядок.`,
  'no-shared-columns': ({ copy, source }) =>
    `У ${copy} и ${source} общий только ключ; укажите в "columns", что сравнивать.`,
  'response-without-row': ({ table, fact, endpoint }) =>
    `${endpoint} ответил успехом на запрос с ${fact}, а в ${table} такой строки нет.`,
  'request-without-fact': ({ endpoint, names }) => `В запросе к ${endpoint} нет значения ${names}.`,
  'records-of-one-fact': ({ output, fact, count }) =>
    `Факт ${fact} попал в ${output} несколько раз (закоммиченных записей: ${count}).`,
  'fact-without-record': ({ output, fact, topic, events }) =>
    `Факт ${fact} есть в ${topic} (события: ${events}), но закоммиченной записи для него в ${output} нет.`,
  'fact-of-aborted': ({ fact, topic }) =>
    `Факт ${fact} обработан, хотя ни одна транзакция с ним в ${topic} не закоммичена.`,
  'no-record-with-fact': ({ output, names }) => `В ${output} нет закоммиченных записей со значением в ${names}.`,
  'rows-of-one-fact': ({ table, fact, count, events }) =>
    `Факт ${fact} записан в ${table} несколько раз (строк: ${count}${events ? `; события: ${events}` : ''}).`,
  'calls-for-one-fact': ({ effect, fact, count, events }) =>
    `Вызов ${effect} для ${fact} выполнен несколько раз (вызовов: ${count}; события: ${events}).`,
  'fact-without-row': ({ table, fact, topic, events }) =>
    `Факт ${fact} есть в ${topic} (события: ${events}), но в ${table} не записан.`,
  'fact-without-call': ({ effect, fact, topic, events }) =>
    `Факт ${fact} есть в ${topic} (события: ${events}), но вызов ${effect} для него не выполнен.`,
  'call-of-unknown-fact': ({ effect, fact }) =>
    `Неясно, был ли вызов ${effect} для ${fact}: для этого в Kafka нужно событие с уникальным id.`,
  'no-event-with-fact': ({ topic, names }) => `В ${topic} нет новых событий со значением в ${names}.`,
  'no-row-with-fact': ({ table, names }) => `В ${table} нет строк со значением в ${names}.`,
  'no-call-with-fact': ({ effect, names }) =>
    `Вызов ${effect} не выполнялся ни для одного события из Kafka, в котором есть ${names}.`,
  'counter-differs': ({ counter, key, found, expected, start, count, topic }) =>
    `Счётчик ${counter}${key ? ` для ${key}` : ''} равен ${found}, а должно быть ${expected} (начальное значение: ${start}, разных событий в ${topic}: ${count}).`,
  'no-event-to-count': ({ topic, names }) =>
    `В ${topic} нет событий${names ? ` с ${names}` : ''}, которые можно посчитать.`,
  'counter-not-a-number': ({ counter, found }) => `В ${counter} лежит не число: ${found}.`,
  'waits-for-offset': ({ group, record }) =>
    `Данные ещё могут сойтись: группе ${group} осталось обработать ${record} и закоммитить offset.`,
  'waits-for-relay': ({ event, table }) => `Данные ещё могут сойтись: ${event} ждёт отправки в ${table}.`,
  'waits-for-replica': ({ database }) => `Данные ещё могут сойтись: реплика ${database} отстаёт.`,
  'waits-for-client': ({ actor }) => `Данные ещё могут сойтись: у ${actor} открыта транзакция, или он ждёт ответа.`,
};
