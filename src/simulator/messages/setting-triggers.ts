import type { SettingTrigger } from '../../common/model/kafka-setting.ts';
import type { LocalText } from '../../common/model/text.ts';

/** Each completes "it matters". */
export const settingTriggers: Readonly<Record<SettingTrigger, LocalText>> = {
  'restart-in-session': {
    en: 'when the member crashes or restarts, and rejoins within its session timeout',
    ru: 'когда участник падает или перезапускается и возвращается до конца сессии',
  },
  'silent-member': {
    en: 'when the member crashes or is frozen, and the clock advances past the timeout',
    ru: 'когда участник упал или заморожен, а часы ушли дальше таймаута',
  },
  rebalance: {
    en: 'when another member joins or leaves, and the clock advances to the next heartbeat',
    ru: 'когда другой участник входит или выходит, а часы доходят до следующего heartbeat',
  },
  'slow-handler': {
    en: 'when the clock advances past it while the member works on a record; pause a process in one with "until"',
    ru: 'когда часы уходят дальше этого срока, пока участник занят записью; процесс можно остановить посреди записи через "until"',
  },
  backlog: {
    en: 'when several records wait for one poll',
    ru: 'когда одного poll ждут несколько записей',
  },
  'auto-commit': {
    en: 'when the consumer has read a record, and then polls after auto.commit.interval.ms, rebalances or shuts down',
    ru: 'когда консьюмер прочитал запись, а затем делает poll спустя auto.commit.interval.ms, проходит ребаланс или штатно останавливается',
  },
  'added-partitions': {
    en: 'after "add-partitions", when the clock advances past it',
    ru: 'когда после "add-partitions" часы уходят дальше этого срока',
  },
  'several-members': {
    en: 'when members would divide the partitions, or give them up, differently than with range',
    ru: 'когда участники поделили бы или отдали бы партиции не так, как при range',
  },
  'unfinished-transaction': {
    en: 'when the consumer reaches a record of an open or aborted Kafka transaction',
    ru: 'когда консьюмер доходит до записи открытой или отменённой транзакции Kafka',
  },
  'lagging-follower': {
    en: 'when a follower lags during a send, as after "pause-replication" or "stall"',
    ru: 'когда во время отправки реплика отстаёт, например после "pause-replication" или "stall"',
  },
  'retried-send': {
    en: 'when the client itself sends a record again: after a lost or late reply, or in a second "ack"',
    ru: 'когда клиент сам повторяет отправку: после потери или задержки ответа, или во втором "ack"',
  },
  'lost-send': {
    en: 'when a send loses its request or reply, and the fault has no "retries: fail"',
    ru: 'когда у отправки теряется запрос или ответ, а у сбоя нет "retries: fail"',
  },
  'late-reply': {
    en: 'when a send or a synchronous commit gets no reply for that long, as after "delay" or "late-reply"',
    ru: 'когда отправка или синхронный коммит столько времени остаются без ответа, например после "delay" или "late-reply"',
  },
  'long-wait': {
    en: 'when a call waits for the broker that long, as during an "advance" after "broker: down"',
    ru: 'когда вызов столько времени ждёт брокера, например во время "advance" после "broker: down"',
  },
  'overtaking-ack': {
    en: 'when an "ack" step passes records that were enqueued earlier',
    ru: 'когда шаг "ack" обгоняет записи, поставленные в очередь раньше',
  },
  'keyless-records': {
    en: 'when records without a key fill that many bytes, and then move to the next partition',
    ru: 'когда записи без ключа набирают столько байт и переходят в следующую партицию',
  },
  'other-partition': {
    en: 'when it picks another partition for a record than murmur2 does',
    ru: 'когда для записи выбирается не та партиция, что у murmur2',
  },
  'open-transaction': {
    en: "when a Kafka transaction stays open past its timeout, until the broker's next check (every 10s by default)",
    ru: 'когда транзакция Kafka остаётся открытой дольше таймаута и до очередной проверки брокера (по умолчанию раз в 10s)',
  },
  'idle-transactional-id': {
    en: "when a transactional.id stays unused past its expiration, until the broker's next check (every 1h by default)",
    ru: 'когда transactional.id не используется дольше срока хранения и до очередной проверки брокера (по умолчанию раз в 1h)',
  },
  'old-segment': {
    en: "when all records of a segment are older than retention.ms at the broker's next check (every 5min by default)",
    ru: 'когда при очередной проверке брокера (по умолчанию раз в 5min) все записи сегмента старше retention.ms',
  },
  'large-log': {
    en: "when the log would still have that size without its oldest segment, at the broker's next check (every 5min by default); set a small segment.bytes",
    ru: 'когда при очередной проверке брокера (по умолчанию раз в 5min) лог не меньше этого размера даже без старейшего сегмента; задайте маленький segment.bytes',
  },
  'segment-roll': {
    en: 'when a later record starts a new segment, and retention or compaction then removes records from the old one',
    ru: 'когда следующая запись открывает новый сегмент, а retention или compaction затем удаляет записи из старого',
  },
  compaction: {
    en: 'when the cleaner (every 15s by default) finds an outdated record in a closed segment; a segment closes when a record arrives after segment.ms',
    ru: 'когда очистка (по умолчанию раз в 15s) находит устаревшую запись в закрытом сегменте; сегмент закрывается, когда запись приходит после segment.ms',
  },
  tombstone: {
    en: 'when the cleaner runs again that long after it first compacted a tombstone',
    ru: 'когда очистка запускается снова спустя этот срок после первого compaction для tombstone',
  },
  'record-timestamp': {
    en: 'when a record has its own "timestamp"',
    ru: 'когда у записи есть свой "timestamp"',
  },
  'few-in-sync': {
    en: 'when fewer replicas are in sync, as after "stop", and a producer sends with "acks: all"',
    ru: 'когда синхронных реплик меньше, например после "stop", а продюсер отправляет с "acks: all"',
  },
  'no-in-sync': {
    en: 'when the leader stops, and only replicas that are out of sync are running',
    ru: 'когда лидер останавливается, а работают только отставшие реплики',
  },
  'stalled-broker': {
    en: 'when a stalled broker lacks a record for that long',
    ru: 'когда остановившийся follower столько времени не получает запись',
  },
  'first-join': {
    en: 'when the first member joins an empty group',
    ru: 'когда в пустую группу входит первый участник',
  },
  'unused-offsets': {
    en: "when a group has no members for that long, until the broker's next check (every 10min by default)",
    ru: 'когда в группе столько времени нет участников и до очередной проверки брокера (по умолчанию раз в 10min)',
  },
};
