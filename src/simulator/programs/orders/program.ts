import { enumOption } from '../option.ts';
import { asVariant, type Program, type ProgramVariant } from '../program.ts';
import type { SchemaAddition } from '../schemas.ts';
import { buildOrderListing } from './listings.ts';
import { handleNextOrder, type WriteStrategy } from './place-order.ts';

const writeOption = enumOption(
  'write',
  { en: 'where the service writes an order and its event', ru: 'куда сервис пишет заказ и событие' },
  {
    outbox: { en: 'both to the database, in one transaction', ru: 'только в базу, одной транзакцией' },
    'dual-db-first': { en: 'to the database, then to the broker', ru: 'сначала в базу, затем в брокер' },
    'dual-broker-first': { en: 'to the broker, then to the database', ru: 'сначала в брокер, затем в базу' },
  } satisfies Record<WriteStrategy, unknown>,
);

/** Without an outbox, the invariants treat the `orders` table as the source of events. */
const ordersAsSource: SchemaAddition = {
  sql: '',
  tables: [],
  bindings: (original) => [
    ...original.filter(({ role }) => role !== 'source'),
    { table: 'orders', role: 'source', eventColumn: 'id' },
  ],
};

type OrderVariant = Pick<ProgramVariant, 'name' | 'correct' | 'summary' | 'programOptions' | 'addition' | 'sends'>;

const variants: readonly OrderVariant[] = [
  {
    name: 'outbox',
    correct: true,
    summary: {
      en: 'writes the order and an outbox row in one transaction; a relay publishes the row',
      ru: 'пишет заказ и строку outbox в одной транзакции; строку публикует relay',
    },
    sends: { produce: 0 },
  },
  {
    name: 'dual-db-first',
    correct: false,
    summary: {
      en: 'commits the order, then sends its event to Kafka (dual write)',
      ru: 'коммитит заказ, затем отправляет событие в Kafka (dual write)',
    },
    programOptions: { write: 'dual-db-first' },
    addition: ordersAsSource,
    sends: { saveOutbox: 0 },
  },
  {
    name: 'dual-broker-first',
    correct: false,
    summary: {
      en: 'sends the event to Kafka, then commits the order (dual write)',
      ru: 'отправляет событие в Kafka, затем коммитит заказ (dual write)',
    },
    programOptions: { write: 'dual-broker-first' },
    addition: ordersAsSource,
    sends: { saveOutbox: 0 },
  },
];

export const orderService: Program = {
  name: 'order-service',
  summary: {
    en: 'accepts orders from clients and notifies other services',
    ru: 'принимает заказы и сообщает о них другим сервисам',
  },
  ports: ['database', 'producer', 'requests'],
  programOptions: [writeOption],
  statements: { saveOrder: { kind: 'insert' }, saveOutbox: { kind: 'insert', isFollowUp: true } },
  sends: { begin: 1, saveOrder: 1, saveOutbox: 1, commit: 1, rollback: 1, produce: 1 },
  request: ['order_id', 'customer_id'],
  defaultVariant: 'outbox',
  variants: variants.map((variant) =>
    asVariant<null>({
      ...variant,
      claims: [],
      listing: ({ write }, topic) => buildOrderListing(write as WriteStrategy, topic),
      newMemory: () => null,
      unit: (ports, _memory, programOptions) => handleNextOrder(ports, programOptions.write as WriteStrategy),
    }),
  ),
};
