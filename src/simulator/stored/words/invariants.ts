import type { InvariantName } from '../../../common/model/names.ts';
import type { EvidenceSentences } from '../../invariants/registry.ts';
import { dataEvidenceEn, dataEvidenceRu } from './data-invariants.ts';

// The sentences about invariants in snapshots and JSON traces. A new invariant adds its own; never reword one.

export const notExercised: Readonly<Record<InvariantName, string>> = {
  'one-row-per-event': 'No event has a row in a table with the role effect.',
  'marker-with-row': 'No event has a row in a table with the role marker or effect.',
  'no-lost-event':
    'No event has a row in a table with the role source, or a record in a topic whose group writes to a table with the role effect.',
  'no-phantom-event': 'There is no table with the role source, or no record in the log that carries an event.',
  'effect-once': 'No effect was done for an event.',
  'key-order': 'No two events of one key came to the same place.',
  'read-your-writes': 'No client wrote an item and read it later ("writes", "reads").',
  'monotonic-reads': 'No client read an item twice ("reads").',
  'contiguous-checkpoint': 'Nobody committed an offset.',
  'honest-outcome':
    'Nobody concluded applied or already-applied for a record with an event, in a group with a table of the role effect.',
  'repository-contract': 'No program called its repository.',
  drained: 'There is no record in the log, and no row in a table with the role source.',
};

export const evidenceEn: EvidenceSentences = {
  ...dataEvidenceEn,
  'row-differs': ({ event, table, found, expected, columns }) =>
    `${event} is stored in ${table} as ${found}, but the built-in variant stores ${expected}. They differ in ${columns}.`,
  'row-without-event': ({ table, found }) =>
    `${table} has the row ${found}, which the built-in variant stores for none of the records.`,
  'invalid-accepted': ({ process, outcome, record, value }) =>
    `${process} answered ${outcome} for ${record}, which is not a valid event: ${value}`,
  'valid-rejected': ({ process, record, reason }) =>
    `${process} answered "rejected: ${reason}" for ${record}, which is a valid event.`,
  'built-in-cannot-run': ({ error }) =>
    `The built-in variant cannot run here (${error}), so the rows were not compared with it and the invariants judge alone.`,
  'built-in-fails-record': ({ record, error }) =>
    `The built-in variant cannot store ${record} (${error}), so only the invariants judge that record.`,
  'rows-of-one-event': ({ event, table, count }) => `${event} has ${count} rows in ${table}.`,
  'marker-without-row': ({ event, table, others }) =>
    `${event} has a marker in ${table} and no row${inTablesEn(others)}.`,
  'row-without-marker': ({ event, table, others }) =>
    `${event} has a row in ${table} and no marker${inTablesEn(others)}.`,
  'lost-behind-offset': ({ event, record, group, committed }) =>
    `${event} is applied nowhere, and group ${group} reads on at offset ${committed}, past ${record}.`,
  'lost-behind-reset': ({ event, record, group, committed, reset }) =>
    `${event} is applied nowhere, and group ${group} will not read ${record}: ${committed === '-' ? 'nothing is committed' : `its committed offset ${committed} is outside the log`}, and auto.offset.reset=${reset} goes past it.`,
  'lost-without-position': ({ event, record, group, committed }) =>
    `${event} is applied nowhere, and group ${group} cannot read ${record}: ${committed === '-' ? 'nothing is committed' : `its committed offset ${committed} is outside the log`}, and auto.offset.reset=none refuses to choose.`,
  'lost-with-record': ({ event, record, group }) =>
    `${event} is applied nowhere, and its record ${record} is gone from the log before group ${group} handled it.`,
  'lost-before-publish': ({ event, table }) =>
    `${event} no longer waits in ${table} (marked or deleted), and no record carries it.`,
  'lost-by-compaction': ({ event, record, group }) =>
    `group ${group} never applied ${event}: compaction removed ${record} first.`,
  'lost-in-election': ({ event, record }) => `Kafka acknowledged ${event}, but the new leader does not have ${record}.`,
  'lost-in-transaction': ({ event, table, record }) =>
    `${event} has a row in ${table}, but the transaction of ${record} did not commit.`,
  'row-of-aborted': ({ event, table, record }) =>
    `${event} has a row in ${table}, but the transaction of ${record} did not commit.`,
  'call-of-aborted': ({ event, effect, record }) =>
    `the effect ${effect} happened for ${event}, but the transaction of ${record} did not commit.`,
  'record-of-aborted': ({ event, topic, record }) =>
    `${event} was passed on to ${topic}, but the transaction of ${record} did not commit.`,
  'lost-unparked': ({ record, group, topic }) =>
    `group ${group} will not read ${record} again, but has neither applied it nor parked it in ${topic}.`,
  'lost-after-parking': ({ record, group, topic }) =>
    `group ${group} parked ${record} in ${topic}, but that copy was deleted before any group applied it.`,
  'lost-tombstone': ({ event, table, key }) =>
    `${event} of ${table} is in Kafka, but its tombstone for the key ${key} is not.`,
  'lost-part': ({ event, table, number, count }) =>
    `${event} of ${table} becomes ${count} records, but record ${number} is not in Kafka.`,
  'never-published': ({ event, table }) => `${event} has a row in ${table}, and no record carries it.`,
  'event-without-fact': ({ event, record, table }) =>
    `${record} tells of ${event}, of which ${table} never had a committed row.`,
  'effect-again': ({ effect, event, actor, first }) =>
    `${effect} was done again for ${event}: by ${actor}, after ${first}.`,
  'later-before-earlier': ({ event, later, key, where }) =>
    `${event} comes after ${later} in ${where}, although it came to be before it; both have the key ${key}.`,
  'overtaken-in-retry': ({ event, later, key, via }) =>
    `${event} went through ${via} and was applied after ${later}, although it happened first; both have the key ${key}.`,
  'own-write-unseen': ({ client, item, wrote, saw }) =>
    `${client} has written ${item}${valueSuffixEn(wrote)} and then reads ${readResultEn(saw)}.`,
  'read-went-back': ({ client, item, before, saw }) =>
    `${client} has read ${item}${valueSuffixEn(before)} and then reads ${readResultEn(saw)}.`,
  'query-found-rows': ({ en: message, row }) => `${message} (${row})`,
  'offset-over-unresolved': ({ process, group, offset, record }) =>
    `${process} committed offset ${offset} for group ${group} while ${record} was not resolved.`,
  'write-of-unknown-record': ({ process }) =>
    `${process} writes after an offset commit, and inbox-sim cannot tell whether that is the work of a committed record. Store the event id in a column named event_id.`,
  'claim-without-row': ({ process, outcome, event, table }) =>
    `${process} concluded ${outcome} for ${event}, and ${table} had no committed row of it.`,
  'record-unresolved': ({ record, event, group, error }) =>
    `group ${group} cannot get past ${record}${event === '-' ? '' : ` (${event})`}: ${error === '-' ? 'it stays unresolved' : `each delivery ends with ${error}`}.`,
  'no-position': ({ group, partition }) =>
    `group ${group} has no offset in ${partition} from which it could read on, and auto.offset.reset=none refuses to choose.`,
  'offset-behind': ({ group, partition, position, end }) =>
    `every record of ${partition} is resolved, yet group ${group} stays at ${position} of ${end}.`,
  'row-pending': ({ event, table }) => `${event} still waits in ${table}.`,
  unfinished: ({ actor }) => `${actor} still has a transaction open or waits for a reply.`,
  'contract-unexpected-call': ({ process, call }) => `${process} called ${call} where the contract does not allow it.`,
  'contract-rollback-after-commit': ({ process }) => `${process} rolled back after a successful commit.`,
  'contract-no-clean-up': ({ process, record }) => `${process} concluded ${record} without the one clean-up rollback.`,
  'contract-wrong-outcome': ({ process, record, outcome }) =>
    `${process} concluded ${outcome} for ${record}, which the replies do not bear out.`,
  'contract-other-error': ({ process, record }) =>
    `${process} handed on another error for ${record} than the one it got.`,
};

export const evidenceRu: EvidenceSentences = {
  ...dataEvidenceRu,
  'row-differs': ({ event, table, found, expected, columns }) =>
    `${event} записано в ${table} как ${found}, а встроенный вариант пишет ${expected}. Отличия: ${columns}.`,
  'row-without-event': ({ table, found }) =>
    `В ${table} есть строка ${found}, которую встроенный вариант не пишет ни для одной записи.`,
  'invalid-accepted': ({ process, outcome, record, value }) =>
    `${process} ответил ${outcome} на ${record}, хотя это не валидное событие: ${value}`,
  'valid-rejected': ({ process, record, reason }) =>
    `${process} ответил "rejected: ${reason}" на ${record}, хотя это валидное событие.`,
  'built-in-cannot-run': ({ error }) =>
    `Встроенный вариант здесь не работает (${error}), поэтому строки с ним не сравнивались: вердикт выносят только инварианты.`,
  'built-in-fails-record': ({ record, error }) =>
    `Встроенный вариант не может сохранить ${record} (${error}), поэтому эту запись проверяют только инварианты.`,
  'rows-of-one-event': ({ event, table, count }) => `У ${event} строк в ${table}: ${count}.`,
  'marker-without-row': ({ event, table, others }) =>
    `У ${event} есть маркер в ${table}, а строки${inTablesRu(others)} нет.`,
  'row-without-marker': ({ event, table, others }) =>
    `У ${event} есть строка в ${table}, а маркера${inTablesRu(others)} нет.`,
  'lost-behind-offset': ({ event, record, group, committed }) =>
    `${event} нигде не применено, а группа ${group} читает дальше с offset ${committed}, мимо ${record}.`,
  'lost-behind-reset': ({ event, record, group, committed, reset }) =>
    `${event} нигде не применено, и группа ${group} не прочитает ${record}: ${committed === '-' ? 'ничего не подтверждено' : `сохранённый offset ${committed} вне лога`}, а auto.offset.reset=${reset} пропускает её.`,
  'lost-without-position': ({ event, record, group, committed }) =>
    `${event} нигде не применено, и группа ${group} не может прочитать ${record}: ${committed === '-' ? 'ничего не подтверждено' : `сохранённый offset ${committed} вне лога`}, а auto.offset.reset=none не даёт выбрать.`,
  'lost-with-record': ({ event, record, group }) =>
    `${event} нигде не применено, а его запись ${record} исчезла из лога раньше, чем группа ${group} её обработала.`,
  'lost-before-publish': ({ event, table }) =>
    `${event} больше не ждёт в ${table} (отмечено или удалено), но ни одна запись его не несёт.`,
  'lost-by-compaction': ({ event, record, group }) =>
    `Группа ${group} не обработала ${event}: компакция удалила его запись (${record}) раньше.`,
  'lost-in-election': ({ event, record }) =>
    `Kafka подтвердила ${event}, но у нового лидера его записи (${record}) нет.`,
  'lost-in-transaction': ({ event, table, record }) =>
    `${event} сохранено в ${table}, но транзакция Kafka с его записью (${record}) не закоммичена.`,
  'row-of-aborted': ({ event, table, record }) =>
    `У ${event} есть строка в ${table}, хотя транзакция Kafka с его записью (${record}) не закоммичена.`,
  'call-of-aborted': ({ event, effect, record }) =>
    `Вызов ${effect} для ${event} выполнен, хотя транзакция Kafka с его записью (${record}) не закоммичена.`,
  'record-of-aborted': ({ event, topic, record }) =>
    `${event} отправлено дальше в ${topic}, хотя транзакция Kafka с его записью (${record}) не закоммичена.`,
  'lost-unparked': ({ record, group, topic }) =>
    `Группа ${group} больше не прочитает ${record}, хотя не обработала эту запись и не отложила её в ${topic}.`,
  'lost-after-parking': ({ record, group, topic }) =>
    `Группа ${group} отложила ${record} в ${topic}, но копия удалена раньше, чем её обработали.`,
  'lost-tombstone': ({ event, table, key }) =>
    `${event} из ${table} есть в Kafka, а его tombstone для ключа ${key} туда не попал.`,
  'lost-part': ({ event, table, number, count }) =>
    `Для ${event} из ${table} запись ${number} из ${count} не попала в Kafka.`,
  'never-published': ({ event, table }) => `У ${event} есть строка в ${table}, но ни одна запись его не несёт.`,
  'event-without-fact': ({ event, record, table }) =>
    `${record} сообщает о ${event}, а закоммиченной строки о нём в ${table} никогда не было.`,
  'effect-again': ({ effect, event, actor, first }) =>
    `${effect} для ${event} сделано ещё раз: ${actor}, после ${first}.`,
  'later-before-earlier': ({ event, later, key, where }) =>
    `${event} приходит в ${where} после ${later}, хотя возникло раньше; у обоих ключ ${key}.`,
  'overtaken-in-retry': ({ event, later, key, via }) =>
    `${event} прошло через ${via} и обработано после ${later}, хотя возникло раньше; у обоих ключ ${key}.`,
  'own-write-unseen': ({ client, item, wrote, saw }) =>
    `клиент ${client} записал ${item}${valueSuffixRu(wrote)}, а потом ${readResultRu(saw)}.`,
  'read-went-back': ({ client, item, before, saw }) =>
    `клиент ${client} прочитал ${item}${valueSuffixRu(before)}, а потом ${readResultRu(saw)}.`,
  'query-found-rows': ({ ru: message, row }) => `${message} (${row})`,
  'offset-over-unresolved': ({ process, group, offset, record }) =>
    `${process} подтвердил offset ${offset} группы ${group}, хотя запись ${record} ещё не разрешена.`,
  'write-of-unknown-record': ({ process }) =>
    `${process} пишет данные после коммита offset, и непонятно, относятся ли они к уже закоммиченной записи. Сохраняйте id события в колонке event_id.`,
  'claim-without-row': ({ process, outcome, event, table }) =>
    `${process} вернул исход ${outcome} для ${event}, а закоммиченной строки в ${table} не было.`,
  'record-unresolved': ({ record, event, group, error }) =>
    `Группа ${group} не может пройти ${record} ${event === '-' ? '' : `(${event})`}: ${error === '-' ? 'запись остаётся неразрешённой' : `каждая доставка кончается ошибкой ${error}`}.`,
  'no-position': ({ group, partition }) =>
    `У группы ${group} нет в ${partition} offset, с которого можно читать дальше, а auto.offset.reset=none не даёт выбрать.`,
  'offset-behind': ({ group, partition, position, end }) =>
    `Все записи ${partition} разрешены, но группа ${group} стоит на ${position} из ${end}.`,
  'row-pending': ({ event, table }) => `${event} всё ещё ждёт в ${table}.`,
  unfinished: ({ actor }) => `У ${actor} открыта транзакция, или он ждёт ответа.`,
  'contract-unexpected-call': ({ process, call }) => `${process} вызвал ${call} там, где контракт этого не допускает.`,
  'contract-rollback-after-commit': ({ process }) => `${process} сделал rollback после успешного commit.`,
  'contract-no-clean-up': ({ process, record }) =>
    `${process} закончил с ${record}, не вызвав ровно один rollback как cleanup.`,
  'contract-wrong-outcome': ({ process, record, outcome }) =>
    `${process} вернул исход ${outcome} для ${record}, но ответы этого не подтверждают.`,
  'contract-other-error': ({ process, record }) => `${process} отдал по ${record} не ту ошибку, которую получил.`,
};

/** An item's value in parentheses. `-` means absent, and `+` means present without a known value. */
function valueSuffixEn(text: string | undefined): string {
  if (text === '-') return ' (no more)';
  return text === '+' ? '' : ` (${text})`;
}

function readResultEn(text: string | undefined): string {
  if (text === '-') return 'nothing of it';
  return text === '+' ? 'that it is there' : `${text}`;
}

function inTablesEn(tables: string | undefined): string {
  return tables ? ` in ${tables}` : '';
}

function valueSuffixRu(text: string | undefined): string {
  if (text === '-') return ' (больше нет)';
  return text === '+' ? '' : ` (${text})`;
}

function readResultRu(text: string | undefined): string {
  if (text === '-') return 'не находит его';
  return text === '+' ? 'видит, что он есть' : `видит ${text}`;
}

function inTablesRu(tables: string | undefined): string {
  return tables ? ` в ${tables}` : '';
}
