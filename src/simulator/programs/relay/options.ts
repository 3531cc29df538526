import type { RecordsPerRow } from '../../../common/model/outbox-records.ts';
import { durationOption, enumOption, type OptionValues, type ProgramOption, rowCountOption } from '../option.ts';
import type { EventIdSource } from './outbox.ts';
import type { MarkAfter, MarkTiming, RelayConfig } from './relay.ts';
import { claim, flag, gapAwareCursor, idCursor, type PollingStrategy, timestampCursor, xmin } from './strategies.ts';

/** The polling strategies. `cdc` is null because it does not poll. */
const strategies: Readonly<Record<string, PollingStrategy | null>> = {
  flag,
  'id-cursor': idCursor,
  'timestamp-cursor': timestampCursor,
  xmin,
  claim,
  cdc: null,
};

const strategyOption = enumOption(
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

const markOption = enumOption(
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

const eventIdOption = enumOption('event-id', { en: 'where the event_id comes from', ru: 'откуда берётся event_id' }, {
  row: { en: 'stored in the outbox row', ru: 'хранится в строке outbox' },
  publish: { en: 'generated on every publish', ru: 'генерируется при каждой отправке' },
} satisfies Record<EventIdSource, unknown>);

const batchOption = rowCountOption(
  'batch',
  { en: 'maximum number of rows per poll', ru: 'размер батча: максимум строк за один опрос' },
  100,
);

const intervalOption = durationOption('interval', { en: 'time between polls', ru: 'интервал между опросами' }, 1000);

const publishesOption = enumOption(
  'publishes',
  { en: 'the records produced for each row', ru: 'какие записи получаются из одной строки' },
  {
    'one-record': { en: 'one record for each row', ru: 'одна запись на строку' },
    'with-tombstone': {
      en: 'a delete ("op": "d" in the payload) is followed by a record with the same key and no value',
      ru: 'после удаления ("op": "d" в payload) идёт tombstone: запись с тем же ключом и без значения',
    },
    'fan-out': {
      en: 'one record for each element if the payload is an array',
      ru: 'по записи на каждый элемент, если в payload массив',
    },
  } satisfies Record<RecordsPerRow, unknown>,
);

const markAfterOption = enumOption(
  'mark-after',
  {
    en: 'which ack marks a row that has several records',
    ru: 'после какого ack relay помечает строку, если записей несколько',
  },
  {
    'last-record': {
      en: 'the last one; a crash may duplicate records',
      ru: 'после последнего; при падении возможны дубли',
    },
    'first-record': {
      en: 'the first one; a crash may lose the other records',
      ru: 'после первого; при падении остальные записи могут потеряться',
    },
  } satisfies Record<MarkAfter, unknown>,
);

const gapTimeoutOption: ProgramOption = {
  name: 'gap-timeout',
  summary: {
    en: 'how long id-cursor waits for a missing seq before it skips it; by default it does not wait',
    ru: 'сколько id-cursor ждёт недостающий seq, прежде чем пропустить его; по умолчанию не ждёт',
  },
  defaultValue: null,
  range: { kind: 'duration' },
};

const startAfterSeqOption: ProgramOption = {
  name: 'start-after-seq',
  summary: {
    en: 'the start value of id-cursor; only rows with a higher seq are sent',
    ru: 'начальное значение id-cursor; отправляются только строки, у которых seq больше',
  },
  defaultValue: null,
  range: { kind: 'whole', min: 0, max: 999_999_999_999 },
};

const startAfterTimeOption: ProgramOption = {
  name: 'start-after-time',
  summary: {
    en: 'the start value of timestamp-cursor; only rows created later are sent',
    ru: 'начальное значение timestamp-cursor; отправляются только строки, созданные позже',
  },
  defaultValue: null,
  range: { kind: 'instant' },
};

export const relayOptions = [
  strategyOption,
  batchOption,
  intervalOption,
  markOption,
  eventIdOption,
  publishesOption,
  markAfterOption,
  gapTimeoutOption,
  startAfterSeqOption,
  startAfterTimeOption,
];

function selectPollingStrategy(programOptions: OptionValues): PollingStrategy | null {
  const timeout = programOptions['gap-timeout'];
  if (timeout !== undefined) return gapAwareCursor(Number(timeout));
  return strategies[programOptions.strategy ?? 'flag'] ?? null;
}

export function toRelayConfig(programOptions: OptionValues): RelayConfig {
  return {
    polling: selectPollingStrategy(programOptions),
    batch: Number(programOptions.batch),
    interval: Number(programOptions.interval),
    mark: programOptions.mark as MarkTiming,
    markAfter: programOptions['mark-after'] as MarkAfter,
    eventId: programOptions['event-id'] as EventIdSource,
    records: programOptions.publishes as RecordsPerRow,
  };
}

/**
 * Returns the SQL that sets the relay's initial cursor. The values need no escaping, because the grammar accepts only a
 * number and an ISO timestamp.
 */
export function startSql({ 'start-after-seq': seq, 'start-after-time': time }: OptionValues): Record<string, string> {
  if (seq !== undefined) return { 'start-after-seq': `UPDATE relay_cursor SET last_seq = ${seq};` };
  return time === undefined ? {} : { 'start-after-time': `UPDATE relay_cursor SET last_at = '${time}';` };
}
