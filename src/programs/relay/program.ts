import { durationKnob, enumKnob, type KnobValues, rowCountKnob } from '../knob.js';
import { asVariant, type KnobConflict, type Program, type ProgramVariant, type Sends } from '../program.js';
import type { EventIdSource } from './outbox.js';
import { type MarkTiming, newRelayMemory, type RelayDesign, type RelayMemory, relayOnce } from './relay.js';
import { additions, claim, flag, idCursor, type PollingStrategy, timestampCursor, xmin } from './strategies.js';

/** `cdc` is null because it does not poll. */
const strategies: Readonly<Record<string, PollingStrategy | null>> = {
  flag,
  'id-cursor': idCursor,
  'timestamp-cursor': timestampCursor,
  xmin,
  claim,
  cdc: null,
};

const strategy = enumKnob(
  'strategy',
  { en: 'how the relay finds unpublished rows', ru: 'как relay ищет неотправленные строки' },
  {
    flag: { en: 'rows whose published_at is NULL', ru: 'строки, где published_at IS NULL' },
    'id-cursor': {
      en: 'rows with a higher number than the last one sent',
      ru: 'строки с номером больше, чем у последней отправленной',
    },
    'timestamp-cursor': {
      en: 'rows with a later timestamp than the last one sent',
      ru: 'строки, созданные позже последней отправленной',
    },
    xmin: {
      en: 'rows from transactions older than any open one',
      ru: 'строки из транзакций, которые старше всех открытых',
    },
    claim: {
      en: 'rows that it locks with FOR UPDATE SKIP LOCKED',
      ru: 'строки, захваченные через FOR UPDATE SKIP LOCKED',
    },
    cdc: { en: 'committed changes from a replication slot', ru: 'закоммиченные изменения из слота репликации' },
  },
);

const mark = enumKnob(
  'mark',
  { en: 'when the relay marks a row as published', ru: 'когда relay помечает строку как опубликованную' },
  {
    'after-ack': { en: "after the broker's ack", ru: 'после ack от брокера' },
    'before-send': { en: 'before the record is sent', ru: 'до отправки записи' },
    'on-enqueue': {
      en: "as soon as the record is in the producer's buffer",
      ru: 'как только запись попала в буфер продюсера',
    },
  } satisfies Record<MarkTiming, unknown>,
);

const eventId = enumKnob('event-id', { en: 'where the event_id comes from', ru: 'откуда берётся event_id' }, {
  row: { en: 'stored in the outbox row', ru: 'хранится в строке outbox' },
  publish: { en: 'generated on every publish', ru: 'генерируется при каждой отправке' },
} satisfies Record<EventIdSource, unknown>);

const batch = rowCountKnob(
  'batch',
  { en: 'maximum number of rows per poll', ru: 'размер батча: максимум строк за один опрос' },
  100,
);

const interval = durationKnob('interval', { en: 'time between polls', ru: 'интервал между опросами' }, 1000);

function designOf(knobs: KnobValues): RelayDesign {
  return {
    polling: strategies[knobs.strategy ?? 'flag'] ?? null,
    batch: Number(knobs.batch),
    interval: Number(knobs.interval),
    mark: knobs.mark as MarkTiming,
    eventId: knobs['event-id'] as EventIdSource,
  };
}

type RelayVariant = Pick<ProgramVariant, 'name' | 'correct' | 'summary' | 'knobs' | 'addition' | 'sends'>;

/** Only `cdc` uses a replication slot, and only `claim` opens a transaction. */
const noSlot: Sends = { 'read-changes': 0, confirm: 0 };
const autocommitPolling: Sends = { ...noSlot, begin: 0, commit: 0, rollback: 0 };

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
    knobs: { mark: 'before-send' },
    sends: autocommitPolling,
  },
  {
    name: 'on-enqueue',
    correct: false,
    summary: {
      en: "marks a row once the record is in the producer's buffer, without waiting for the ack",
      ru: 'помечает строку, как только запись попала в буфер продюсера, и не ждёт ack',
    },
    knobs: { mark: 'on-enqueue' },
    sends: autocommitPolling,
  },
  {
    name: 'fresh-id',
    correct: false,
    summary: { en: 'generates a new event_id on every publish', ru: 'генерирует новый event_id при каждой отправке' },
    knobs: { 'event-id': 'publish' },
    sends: autocommitPolling,
  },
  {
    name: 'id-cursor',
    correct: false,
    summary: {
      en: 'sends rows with a higher number than the last one sent',
      ru: 'берёт строки с номером больше, чем у последней отправленной',
    },
    knobs: { strategy: 'id-cursor' },
    addition: additions['id-cursor'],
    sends: autocommitPolling,
  },
  {
    name: 'timestamp-cursor',
    correct: false,
    summary: {
      en: 'sends rows with a later timestamp than the last one sent',
      ru: 'берёт строки, созданные позже последней отправленной',
    },
    knobs: { strategy: 'timestamp-cursor' },
    addition: additions['timestamp-cursor'],
    sends: autocommitPolling,
  },
  {
    name: 'xmin',
    correct: true,
    summary: {
      en: 'sends rows from transactions older than any open one',
      ru: 'берёт строки из транзакций, которые старше всех открытых',
    },
    knobs: { strategy: 'xmin' },
    addition: additions.xmin,
    sends: autocommitPolling,
  },
  {
    name: 'claim',
    correct: true,
    summary: {
      en: 'locks a batch until it is sent and marked; other relays skip those rows',
      ru: 'блокирует батч, пока не отправит и не пометит его; другие relay эти строки пропускают',
    },
    knobs: { strategy: 'claim' },
    sends: { ...noSlot, begin: 1, commit: 1, rollback: 1 },
  },
  {
    name: 'cdc',
    correct: true,
    summary: {
      en: 'streams committed rows from a replication slot and confirms its position after the ack',
      ru: 'читает закоммиченные строки из слота репликации и подтверждает позицию после ack',
    },
    knobs: { strategy: 'cdc' },
    addition: additions.cdc,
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
  knobs: [strategy, batch, interval, mark, eventId],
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
      newMemory: newRelayMemory,
      unit: (ports, memory, knobs) => relayOnce(ports, memory, designOf(knobs)),
    }),
  ),
  conflict,
};

function conflict(knobs: KnobValues, given: readonly string[]): KnobConflict | null {
  if (knobs.strategy === 'cdc' && given.includes('interval')) {
    return {
      knob: 'interval',
      other: 'strategy',
      why: {
        en: 'cdc streams from a slot and does not poll; remove "interval"',
        ru: 'cdc читает поток из слота и таблицу не опрашивает; уберите "interval"',
      },
    };
  }
  if (knobs.strategy === 'claim' && knobs.mark === 'before-send') {
    return {
      knob: 'mark',
      other: 'strategy',
      why: {
        en: 'claim keeps its transaction open until the record is sent, so it cannot commit the mark earlier; use after-ack or on-enqueue',
        ru: 'claim держит транзакцию до конца отправки, и раньше пометку не закоммитить; укажите after-ack или on-enqueue',
      },
    };
  }
  return null;
}
