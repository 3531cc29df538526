import { asVariant, type OperationCounts, type Program, type ProgramVariant } from '../program.ts';
import { findOptionConflict } from './conflicts.ts';
import { buildRelayListing } from './listings.ts';
import { relayOptions, startSql, toRelayConfig } from './options.ts';
import { newRelayMemory, type RelayMemory, relayNextBatch } from './relay.ts';
import { schemaAdditions } from './strategies.ts';

type RelayVariant = Pick<ProgramVariant, 'name' | 'correct' | 'summary' | 'programOptions' | 'addition' | 'sends'>;

/** Only `cdc` uses a replication slot, and only `claim` opens a transaction. */
const noSlot: OperationCounts = { 'read-changes': 0, confirm: 0 };
const autocommitPolling: OperationCounts = { ...noSlot, begin: 0, commit: 0, rollback: 0 };

const variants: readonly RelayVariant[] = [
  {
    name: 'after-ack',
    correct: true,
    summary: {
      en: 'sends rows whose published_at is NULL and marks each after the ack',
      ru: 'отправляет строки с published_at IS NULL и помечает каждую после ack',
    },
    sends: autocommitPolling,
  },
  {
    name: 'before-send',
    correct: false,
    summary: {
      en: 'marks a row as published before sending it',
      ru: 'помечает строку как опубликованную ещё до отправки',
    },
    programOptions: { mark: 'before-send' },
    sends: autocommitPolling,
  },
  {
    name: 'on-enqueue',
    correct: false,
    summary: {
      en: "marks a row once the record is in the producer's buffer, without waiting for the ack",
      ru: 'помечает строку, как только запись попала в буфер продюсера, и не ждёт ack',
    },
    programOptions: { mark: 'on-enqueue' },
    sends: autocommitPolling,
  },
  {
    name: 'fresh-id',
    correct: false,
    summary: { en: 'generates a new event_id on every publish', ru: 'генерирует новый event_id при каждой отправке' },
    programOptions: { 'event-id': 'publish' },
    sends: autocommitPolling,
  },
  {
    name: 'id-cursor',
    correct: false,
    summary: {
      en: 'sends rows with a higher number than the last one sent',
      ru: 'берёт строки с номером больше, чем у последней отправленной',
    },
    programOptions: { strategy: 'id-cursor' },
    addition: schemaAdditions['id-cursor'],
    sends: autocommitPolling,
  },
  {
    name: 'timestamp-cursor',
    correct: false,
    summary: {
      en: 'sends rows with a later timestamp than the last one sent',
      ru: 'берёт строки, созданные позже последней отправленной',
    },
    programOptions: { strategy: 'timestamp-cursor' },
    addition: schemaAdditions['timestamp-cursor'],
    sends: autocommitPolling,
  },
  {
    name: 'xmin',
    correct: true,
    summary: {
      en: 'sends rows from transactions older than any open one',
      ru: 'берёт строки из транзакций, которые старше всех открытых',
    },
    programOptions: { strategy: 'xmin' },
    addition: schemaAdditions.xmin,
    sends: autocommitPolling,
  },
  {
    name: 'claim',
    correct: true,
    summary: {
      en: 'locks a batch until it is sent and marked; other relays skip those rows',
      ru: 'блокирует батч, пока не отправит и не пометит его; другие relay эти строки пропускают',
    },
    programOptions: { strategy: 'claim' },
    sends: { ...noSlot, begin: 1, commit: 1, rollback: 1 },
  },
  {
    name: 'cdc',
    correct: true,
    summary: {
      en: 'streams committed rows from a replication slot and confirms its position after the ack',
      ru: 'читает закоммиченные строки из слота репликации и подтверждает позицию после ack',
    },
    programOptions: { strategy: 'cdc' },
    addition: schemaAdditions.cdc,
    sends: { begin: 0, poll: 0, mark: 0, commit: 0, rollback: 0 },
  },
];

export const relay: Program = {
  name: 'relay',
  summary: {
    en: 'publishes outbox rows to a topic',
    ru: 'паблишер, который отправляет строки outbox в топик',
  },
  ports: ['database', 'producer', 'changes'],
  programOptions: relayOptions,
  statements: { poll: { kind: 'poll' }, mark: { kind: 'other', isFollowUp: true } },
  sends: {
    begin: 1,
    poll: 1,
    mark: null,
    commit: 1,
    rollback: 1,
    produce: null,
    'read-changes': 1,
    confirm: null,
  },
  defaultVariant: 'after-ack',
  variants: variants.map((variant) =>
    asVariant<RelayMemory>({
      ...variant,
      claims: [],
      listing: (programOptions, topic) => buildRelayListing(toRelayConfig(programOptions), topic),
      newMemory: newRelayMemory,
      unit: (ports, memory, programOptions) => relayNextBatch(ports, memory, toRelayConfig(programOptions)),
    }),
  ),
  conflict: findOptionConflict,
  startSql,
};
