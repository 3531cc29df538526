import {
  type ConsumerMemory,
  consume,
  newConsumerMemory,
  type OffsetCommitStrategy,
  type OnUnknown,
} from '../history/consumer.ts';
import type { HandlerResult } from '../history/process-once.ts';
import { onUnknownOption } from '../history/program.ts';
import type { ConsumedRecord, ConsumerPorts } from '../ports.ts';
import { asVariant, type Program, type ProgramVariant } from '../program.ts';
import { requireEventId } from '../require-event-id.ts';
import { keylessInventory } from '../schemas.ts';
import {
  checkAndReserve,
  claimAndReserve,
  type Handler,
  markThenReserve,
  reserveEveryTime,
  reserveThenMark,
} from './handlers.ts';
import { inventoryListings } from './listings.ts';
import { decodeOrderPlaced, sqlInventoryRepository } from './repository.ts';

const commitStrategy: OffsetCommitStrategy = {
  commitOffset: 'after',
  checkpoint: 'contiguous',
  commitsPastUnknown: false,
};

interface InventoryVariant extends Pick<ProgramVariant, 'name' | 'correct' | 'summary' | 'schema' | 'sends'> {
  readonly handle: Handler;
}

const variants: readonly InventoryVariant[] = [
  {
    name: 'processed-events',
    correct: true,
    summary: {
      en: 'writes the inbox row (ON CONFLICT DO NOTHING) and the reservation in one transaction',
      ru: 'делает запись в inbox (ON CONFLICT DO NOTHING) и резерв в одной транзакции',
    },
    handle: claimAndReserve,
    sends: { sql: 0, mark: 0 },
  },
  {
    name: 'select-then-insert',
    correct: true,
    summary: {
      en: 'runs SELECT, then INSERT, in one transaction; the primary key stops duplicates',
      ru: 'делает SELECT и INSERT в одной транзакции; от дублей защищает первичный ключ',
    },
    handle: checkAndReserve,
    sends: { tryInbox: 0 },
  },
  {
    name: 'select-then-insert-no-key',
    correct: false,
    summary: {
      en: 'runs SELECT, then INSERT, with no primary key to stop duplicates',
      ru: 'делает SELECT и INSERT, но без первичного ключа дубль может пройти',
    },
    schema: keylessInventory,
    handle: checkAndReserve,
    sends: { tryInbox: 0 },
  },
  {
    name: 'reserve-then-mark',
    correct: false,
    summary: {
      en: 'commits the reservation first, then the inbox row',
      ru: 'сначала коммитит резерв, потом запись в inbox',
    },
    handle: reserveThenMark,
    sends: { mark: 0, begin: 2, commit: 2 },
  },
  {
    name: 'mark-then-reserve',
    correct: false,
    summary: {
      en: 'commits the inbox row first, then the reservation',
      ru: 'сначала коммитит запись в inbox, потом резерв',
    },
    handle: markThenReserve,
    sends: { sql: 0, mark: 0, begin: 2, commit: 2 },
  },
  {
    name: 'reserve-every-time',
    correct: false,
    summary: {
      en: 'has no inbox and reserves on every delivery',
      ru: 'работает без inbox и резервирует товар при каждой доставке',
    },
    handle: reserveEveryTime,
    sends: { sql: 0, mark: 0, tryInbox: 0 },
  },
];

async function decodeAndHandle(
  { sql, consumer }: ConsumerPorts,
  record: ConsumedRecord,
  handler: Handler,
): Promise<HandlerResult> {
  try {
    const order = decodeOrderPlaced(requireEventId(record, consumer.eventId), record.value);
    return await handler(sqlInventoryRepository(sql), order);
  } catch (error) {
    return { outcome: 'unknown', error };
  }
}

export const inventory: Program = {
  name: 'inventory',
  summary: {
    en: 'reads order events and reserves the products',
    ru: 'читает события о заказах и резервирует товар',
  },
  ports: ['database', 'consumer'],
  programOptions: [onUnknownOption],
  statements: {
    tryInbox: { kind: 'marker', isFollowUp: true },
    reserve: { kind: 'update', isFollowUp: true },
    mark: { kind: 'other', isFollowUp: true },
  },
  sends: { begin: 1, tryInbox: 1, sql: 1, mark: 1, reserve: 1, commit: 1, rollback: 1, fetch: 1, 'commit-offset': 1 },
  defaultVariant: 'processed-events',
  variants: variants.map(({ handle: handler, ...variant }) =>
    asVariant<ConsumerMemory>({
      ...variant,
      claims: [],
      listing: () => inventoryListings[variant.name],
      newMemory: newConsumerMemory,
      unit: (ports, memory, programOptions) =>
        consume(ports, memory, commitStrategy, programOptions['on-unknown'] as OnUnknown, (record) =>
          decodeAndHandle(ports, record, handler),
        ),
    }),
  ),
};
