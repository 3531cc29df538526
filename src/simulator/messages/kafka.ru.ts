import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { TransactionOutcome } from '../trace/transaction-event.ts';
import type * as en from './kafka.en.ts';

const marker = (outcome: TransactionOutcome) => (outcome === 'committed' ? 'маркер коммита' : 'маркер отмены');
const mustRepeat = (call: string) => `после таймаута ${call} продюсер может только повторить этот вызов`;

export const kafka = {
  labels: {
    epoch: 'новая эпоха',
    aborted: 'транзакция отменена',
    marker: 'маркер транзакции',
    offset: 'offset',
    unpaused: 'пауза снята',
    compaction: 'компакция',
    'in-sync': 'синхронные реплики',
    election: 'новый лидер',
    'unclean-election': 'unclean-выборы',
    offline: 'лидера нет',
  },

  topic: (name, form) => `${form === 'alone' ? 'топик' : 'топика'} ${name}`,
  registered: (id, owner, epoch) => `брокер закрепляет id ${id} за ${owner}, эпоха ${epoch}`,
  registeredAndFenced: (id, owner, epoch, previousOwner) =>
    `брокер закрепляет id ${id} за ${owner}, эпоха ${epoch}: ${previousOwner === owner ? 'его старый продюсер' : previousOwner} больше не может писать (fencing)`,
  abortedBy: {
    timeout: (owner) => `брокер отменяет транзакцию ${owner}: истёк transaction.timeout.ms`,
    fenced: (owner) => `брокер отменяет транзакцию, которую ${owner} не завершил`,
  },
  flushed: (event, offset, partitionNote) =>
    `сначала доходит отправленная ранее запись${event === null ? '' : ` ${event}`}: offset ${offset}${partitionNote}`,
  markerTakesOffset: (outcome, offset, partitionNote) => `${marker(outcome)} занимает offset ${offset}${partitionNote}`,
  offsetPending: (group, offset, partitionNote) =>
    `группа ${group} получит offset ${offset}${partitionNote} только после коммита транзакции`,
  offsetCommitted: (group, offset, partitionNote) =>
    `у группы ${group} теперь закоммичен offset ${offset}${partitionNote}`,
  transactionNote: { open: ', транзакция открыта', aborted: ', транзакция отменена' },
  tombstone: (key) => `tombstone ключа ${key}`,
  skipsAborted: (records, count) =>
    `в режиме read_committed ${count === 1 ? 'отменённая запись пропущена' : 'отменённые записи пропущены'}: ${records}`,
  movesPast: (offset, partitionNote, skippedItem) => {
    const descriptions = { marker: 'маркер транзакции', aborted: 'отменённые записи', gap: 'пропуск в логе' };
    return `переходит на offset ${offset}${partitionNote}, минуя ${descriptions[skippedItem]}`;
  },
  emptyTransaction: 'она пуста, запрос не нужен',
  emptyFetchReasons: {
    transaction: (offset, partitionNote) =>
      `открытая транзакция держит last stable offset на ${offset}${partitionNote}`,
    'pending-offset': 'offset группы лежит в открытой транзакции',
    paused: (partition) => `чтение ${partition} приостановлено`,
    'no-leader': (partition) => `у ${partition} нет лидера`,
  },
  producerStates: {
    uninitialized: 'сначала нужен init-transactions',
    initializing: mustRepeat('init-transactions'),
    ready: 'открытой транзакции нет',
    'in-transaction': 'транзакция уже открыта',
    committing: mustRepeat('commit-transaction'),
    aborting: mustRepeat('abort-transaction'),
    'abortable-error': 'в транзакции была ошибка, её можно только отменить',
    'fatal-error': 'у продюсера фатальная ошибка, его нужно пересоздать',
  },
  initializedTwice: 'продюсер уже инициализирован',
  notAssigned: 'эта партиция консьюмеру не назначена',
  errors: {
    PRODUCER_FENCED: 'продюсер отстранён: fencing',
    INVALID_PRODUCER_EPOCH: 'эпоха продюсера устарела: fencing',
    INVALID_TXN_STATE: 'брокер уже завершил эту транзакцию',
    NOT_LEADER_OR_FOLLOWER: 'лидер не отвечает',
    NOT_ENOUGH_REPLICAS: 'синхронных реплик слишком мало',
  },
  actions: {
    'init-transactions': (name) => `${name} регистрирует свой transactional.id`,
    'send-offsets': (name, offsets) => `${name} добавляет ${offsets} в транзакцию Kafka`,
    'commit-transaction': (name) => `${name} коммитит транзакцию Kafka`,
    'abort-transaction': (name) => `${name} отменяет транзакцию Kafka`,
  },
  serverStates: {
    'init-transactions': 'У продюсера новая эпоха',
    'send-offsets': 'Offset ждёт коммита транзакции',
    'commit-transaction': 'Транзакция Kafka закоммичена',
    'abort-transaction': 'Транзакция Kafka отменена',
  },
  nothingToSend: 'Транзакция пуста, запроса не было',

  releasesPartitions: (process, partitions, needsRebalance) =>
    `${process} отдаёт только ${partitions}${needsRebalance ? '; нового владельца назначит второй ребаланс' : ''}`,
  unpaused: (process, topic) => `ребаланс снимает паузу с партиций топика ${topic}, которые забирает у ${process}`,
  partitionsOf: (topic, partitions) =>
    `${topic} (${partitions.length === 1 ? 'партиция' : 'партиции'} ${partitions.join(', ')})`,
  hasPartitions: (member, partitions) => `${member} читает ${partitions}`,

  compacts: (partition, records, cause, count) => {
    const reasons = {
      superseded: count === 1 ? 'с этим ключом есть запись новее' : 'с этими ключами есть записи новее',
      tombstone: 'истёк delete.retention.ms',
      aborted: 'транзакция была отменена',
      marker: 'записей этой транзакции не осталось',
    };
    return `компакция удаляет из ${partition} ${records}: ${reasons[cause]}`;
  },
  markerAt: (offset) => `маркер транзакции (offset ${offset})`,

  inSync: (partition, ids, total) =>
    ids.length === total
      ? `${partition}: все реплики синхронны`
      : `${partition}: синхронных реплик ${ids.length} из ${total} (${ids.length === 1 ? 'брокер' : 'брокеры'} ${ids.join(', ')})`,
  belowMinimum: (minimum) => `min.insync.replicas=${minimum} не набирается, поэтому запись с acks=all не пройдёт`,
  elected: (partition, leader) => `${partition}: лидером становится брокер ${leader}`,
  electedUnclean: (partition, leader) =>
    `${partition}: лидером становится брокер ${leader}, хотя его реплика не синхронна (unclean election)`,
  offline: (partition) => `${partition}: лидера нет, потому что не работает ни одна синхронная реплика`,

  marker,
  markerCell: (outcome) => `(${marker(outcome)})`,
  tombstoneCell: '(tombstone)',
  transactionCell: { open: 'открыта', committed: 'закоммичена', aborted: 'отменена' },
  lastStableOffset: (offset) => `last stable offset на ${offset}`,
  highWatermark: (offset) => `high watermark на ${offset}`,
  transactionCounts: (open, aborted) =>
    [open > 0 && `без коммита: ${open}`, aborted > 0 && `отменено: ${aborted}`].filter(Boolean).join(', '),
  markers: (count) => pluralize(count, 'маркер транзакции', 'маркера транзакций', 'маркеров транзакций'),
  lag: (lag) => `с лагом ${lag}`,
  isPaused: (consumer) => `${consumer} на паузе`,
  inSyncCount: (count, total) => `синхронных реплик ${count} из ${total}`,
  noLeader: 'лидера нет',
  replicaColumns: ['брокер', 'роль', 'синхронна', 'конец лога'],
  role: (isLeader, state) => {
    const followerRoles = { running: 'фолловер', stalled: 'зависший фолловер', stopped: 'остановлен' };
    return isLeader ? 'лидер' : followerRoles[state];
  },
  yesOrNo: (isTrue) => (isTrue ? 'да' : 'нет'),
} satisfies typeof en.kafka;
