import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { TransactionOperation } from '../../common/model/names.ts';
import type { PhraseForm } from '../../common/model/place-text.ts';
import type { LogCompacted, PartitionReplica } from '../trace/log-event.ts';
import type { ProducerState, TransactionOutcome } from '../trace/transaction-event.ts';

const marker = (outcome: TransactionOutcome): string => (outcome === 'committed' ? 'commit marker' : 'abort marker');
const formatBrokers = (ids: readonly number[]) => `${ids.length === 1 ? 'broker' : 'brokers'} ${ids.join(', ')}`;
const mustRepeat = (call: string) => `${call} timed out, and the producer may only retry it`;

/** Kafka's transactions, pauses, compaction and replicas. A `partitionNote` names a partition, or is empty. */
export const kafka = {
  labels: {
    epoch: 'new epoch',
    aborted: 'transaction aborted',
    marker: 'transaction marker',
    offset: 'offset',
    unpaused: 'pause ends',
    compaction: 'compaction',
    'in-sync': 'in-sync replicas',
    election: 'new leader',
    'unclean-election': 'unclean election',
    offline: 'no leader',
  },

  topic: (name: string, _form: PhraseForm) => `topic ${name}`,
  registered: (id: string, owner: string, epoch: number) =>
    `the broker assigns the id ${id} to ${owner}, with epoch ${epoch}`,
  registeredAndFenced: (id: string, owner: string, epoch: number, previousOwner: string) =>
    `the broker assigns the id ${id} to ${owner}, with epoch ${epoch}: ${previousOwner === owner ? 'its old producer' : previousOwner} is fenced`,
  abortedBy: {
    timeout: (owner: string) => `the broker aborts the transaction of ${owner}: transaction.timeout.ms expired`,
    fenced: (owner: string) => `the broker aborts the transaction that ${owner} left open`,
  },
  flushed: (event: string | null, offset: number, partitionNote: string) =>
    `first, ${event ?? 'a record'}, which was still in flight, takes offset ${offset}${partitionNote}`,
  markerTakesOffset: (outcome: TransactionOutcome, offset: number, partitionNote: string) =>
    `the ${marker(outcome)} takes offset ${offset}${partitionNote}`,
  offsetPending: (group: string, offset: number, partitionNote: string) =>
    `group ${group} gets offset ${offset}${partitionNote} only if the transaction commits`,
  offsetCommitted: (group: string, offset: number, partitionNote: string) =>
    `group ${group} now has the committed offset ${offset}${partitionNote}`,
  /** Appended to a record's position. */
  transactionNote: { open: ' (transaction open)', aborted: ' (aborted)' },
  tombstone: (key: string) => `the tombstone of ${key}`,
  skipsAborted: (records: string, count: number) =>
    `read_committed skips the aborted ${count === 1 ? 'record' : 'records'}: ${records}`,
  movesPast: (offset: number, partitionNote: string, skippedItem: 'marker' | 'aborted' | 'gap') => {
    const descriptions = { marker: 'the transaction marker', aborted: 'aborted records', gap: 'a gap in the log' };
    return `advances to offset ${offset}${partitionNote}, past ${descriptions[skippedItem]}`;
  },
  emptyTransaction: 'empty, so nothing is sent',
  /** Why a fetch returns nothing. */
  emptyFetchReasons: {
    transaction: (offset: number, partitionNote: string) =>
      `an open transaction holds the last stable offset at ${offset}${partitionNote}`,
    'pending-offset': "the group's offset is in an open transaction",
    paused: (partition: string) => `${partition} is paused`,
    'no-leader': (partition: string) => `${partition} has no leader`,
  },
  /** Why the client rejects a call. */
  producerStates: {
    uninitialized: 'init-transactions must be called first',
    initializing: mustRepeat('init-transactions'),
    ready: 'no transaction is open',
    'in-transaction': 'a transaction is already open',
    committing: mustRepeat('commit-transaction'),
    aborting: mustRepeat('abort-transaction'),
    'abortable-error': 'the transaction failed and can only be aborted',
    'fatal-error': 'the producer had a fatal error and must be recreated',
  } satisfies Record<ProducerState, string>,
  initializedTwice: 'the producer is already initialized',
  notAssigned: 'the partition is not assigned to this consumer',
  /** Explanations of broker errors. */
  errors: {
    PRODUCER_FENCED: 'the producer is fenced',
    INVALID_PRODUCER_EPOCH: 'the epoch is out of date, so the producer is fenced',
    INVALID_TXN_STATE: 'the broker already ended this transaction',
    NOT_LEADER_OR_FOLLOWER: 'no leader responds',
    NOT_ENOUGH_REPLICAS: 'too few replicas are in sync',
  },
  actions: {
    'init-transactions': (name: string) => `${name} registers its transactional.id`,
    'send-offsets': (name: string, offsets: string) => `${name} adds ${offsets} to the Kafka transaction`,
    'commit-transaction': (name: string) => `${name} commits the Kafka transaction`,
    'abort-transaction': (name: string) => `${name} aborts the Kafka transaction`,
  } satisfies Record<TransactionOperation, unknown>,
  serverStates: {
    'init-transactions': 'The producer has a new epoch',
    'send-offsets': 'The offset is pending until commit',
    'commit-transaction': 'The Kafka transaction is committed',
    'abort-transaction': 'The Kafka transaction is aborted',
  } satisfies Record<TransactionOperation, string>,
  nothingToSend: 'The transaction was empty: no request',

  releasesPartitions: (process: string, partitions: string, needsRebalance: boolean) =>
    `${process} releases only ${partitions}${needsRebalance ? ', which a second rebalance reassigns' : ''}`,
  unpaused: (process: string, topic: string) =>
    `the rebalance unpauses the partitions of topic ${topic} that it revokes from ${process}`,
  partitionsOf: (topic: string, partitions: readonly number[]) =>
    `${topic} ${partitions.length === 1 ? 'partition' : 'partitions'} ${partitions.join(', ')}`,
  hasPartitions: (member: string, partitions: string) => `${member} has ${partitions}`,

  compacts: (partition: string, records: string, cause: LogCompacted['causes'][number], count: number) => {
    const reasons = {
      superseded: count === 1 ? 'its key has a later record' : 'their keys have later records',
      tombstone: 'delete.retention.ms expired',
      aborted: 'the transaction was aborted',
      marker: 'the transaction has no record left',
    };
    return `compaction removes ${records} from ${partition}: ${reasons[cause]}`;
  },
  markerAt: (offset: number) => `the transaction marker at offset ${offset}`,

  inSync: (partition: string, ids: readonly number[], total: number) =>
    ids.length === total
      ? `${partition}: all replicas are in sync`
      : `${partition}: ${ids.length} of ${total} replicas ${ids.length === 1 ? 'is' : 'are'} in sync (${formatBrokers(ids)})`,
  belowMinimum: (minimum: number) =>
    `min.insync.replicas=${minimum} is not met, so the leader rejects writes with acks=all`,
  elected: (partition: string, leader: number) => `${partition}: broker ${leader} becomes the leader`,
  electedUnclean: (partition: string, leader: number) =>
    `${partition}: broker ${leader} becomes the leader although it is not in sync (unclean election)`,
  offline: (partition: string) => `${partition} has no leader: no in-sync replica is running`,

  /** Tables and counts. */
  marker,
  markerCell: (outcome: TransactionOutcome) => `(${marker(outcome)})`,
  tombstoneCell: '(tombstone)',
  transactionCell: { open: 'open', committed: 'committed', aborted: 'aborted' },
  lastStableOffset: (offset: number) => `last stable offset ${offset}`,
  highWatermark: (offset: number) => `high watermark ${offset}`,
  transactionCounts: (open: number, aborted: number) =>
    [open > 0 && `${open} not committed`, aborted > 0 && `${aborted} aborted`].filter(Boolean).join(', '),
  markers: (count: number) => pluralize(count, 'transaction marker'),
  lag: (lag: number) => `with lag ${lag}`,
  isPaused: (consumer: string) => `paused by ${consumer}`,
  inSyncCount: (count: number, total: number) => `${count} of ${total} replicas in sync`,
  noLeader: 'no leader',
  replicaColumns: ['broker', 'role', 'in sync', 'log end'],
  role: (isLeader: boolean, state: PartitionReplica['state']): string => {
    const followerRoles = { running: 'follower', stalled: 'stalled follower', stopped: 'stopped' };
    return isLeader ? 'leader' : followerRoles[state];
  },
  yesOrNo: (isTrue: boolean): string => (isTrue ? 'yes' : 'no'),
};
