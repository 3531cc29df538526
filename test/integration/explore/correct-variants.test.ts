import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FAULT_KINDS } from '../../../src/common/model/fault.ts';
import type { FaultBound } from '../../../src/explore/search/bound.ts';
import type { ScheduleCount } from '../../../src/explore/search/state-graph.ts';
import type { DatabaseServer } from '../../../src/servers/postgres/database.ts';
import { inlinePrograms } from '../../../src/simulator/programs/inline/programs.ts';
import { programs } from '../../../src/simulator/programs/registry.ts';
import { explored } from '../../support/explore.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

/** A world with two events or rows, or with only the first. */
type World = (count: 1 | 2) => string;

const listed = (count: number, ...lines: readonly string[]) => lines.slice(0, count).join('\n');

const published = (count: number) => listed(count, '  - publisher: {produce: e1}', '  - publisher: {produce: e2}');

/** Ticket changes that History must store. */
const tickets: World = (count) => `id: tickets
title: tickets
teaches: tickets
databases: {history: {schema: history}}
topics: {t: {partitions: 1}}
events:
  e1: {topic: t, value: {event_id: e1, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}}
  e2: {topic: t, value: {event_id: e2, ticket_id: k, from_status: b, to_status: c, changed_at: "2026-10-03T08:01:00Z"}}
groups: {g: {topic: t, reset: earliest}}
processes: {history: {program: history, group: g, database: history}}
steps:
${published(count)}`;

/** The same, for a group with a dead-letter topic. */
const parking: World = (count) =>
  tickets(count)
    .replace('topics: {', 'topics: {dlq: {partitions: 1}, ')
    .replace('reset: earliest', 'reset: earliest, dead-letter: dlq');

/** Rows that a relay has to publish. */
const relays: World = (count) => `id: relays
title: relays
teaches: relays
databases:
  tickets:
    schema: tickets
    rows:
      outbox:
${listed(
  count,
  `        - {event_id: e1, ticket_id: k, payload: '{"event_id": "e1"}'}`,
  `        - {event_id: e2, ticket_id: k, payload: '{"event_id": "e2"}'}`,
)}
topics: {t: {partitions: 1}}
processes: {relay: {program: relay, database: tickets, topic: t}}
invariants: [no-lost-event, no-phantom-event]
steps:
  - run: relay`;

/** Requests to an order service, and the relay of its outbox. */
const orders: World = (count) => `id: orders
title: orders
teaches: orders
databases: {orders: {schema: orders}}
topics: {orders: {partitions: 1}}
processes:
  orders: {program: order-service, database: orders, topic: orders}
  relay: {program: relay, database: orders, topic: orders}
invariants: [no-lost-event, no-phantom-event]
steps:
${listed(
  count,
  '  - run: {process: orders, request: {order_id: o1, customer_id: anna}}',
  '  - run: {process: orders, request: {order_id: o2, customer_id: boris}}',
)}`;

/** Orders that must each be charged once. */
const charges: World = (count) => `id: charges
title: charges
teaches: charges
databases: {billing: {schema: billing}}
topics: {orders: {partitions: 1}}
events:
  e1: {topic: orders, value: {event_id: e1, order_id: o1, customer_id: anna}}
  e2: {topic: orders, value: {event_id: e2, order_id: o2, customer_id: boris}}
groups: {billing: {topic: orders, reset: earliest}}
processes: {billing: {program: billing, group: billing, database: billing}}
invariants: [no-lost-event, effect-once]
steps:
${published(count)}`;

/** Orders for the same product. */
const stock: World = (count) => `id: stock
title: stock
teaches: stock
databases: {inventory: {schema: inventory, rows: {inventory: [[p, 0]]}}}
topics: {orders: {partitions: 1}}
events:
  e1: {topic: orders, value: {event_id: e1, order_id: o1, product_id: p, quantity: 2}}
  e2: {topic: orders, value: {event_id: e2, order_id: o2, product_id: p, quantity: 3}}
groups: {inventory: {topic: orders, reset: earliest}}
processes: {inventory: {program: inventory, group: inventory, database: inventory}}
invariants:
  - contiguous-checkpoint
  - {name: reserved, database: inventory, sql: SELECT reserved FROM inventory WHERE reserved <> ${count === 1 ? 2 : 5}, message: wrong}
steps:
${published(count)}`;

const everyFault: FaultBound = { faults: FAULT_KINDS, maxFaults: 1, crashes: 1 };

interface Correct {
  readonly variant: string;
  readonly world: World;
  /** The end states of one process with two events, and of two processes with one. */
  readonly ends: readonly [readonly ScheduleCount[], readonly ScheduleCount[]];
}

const holds = (count: bigint): ScheduleCount => ({ violated: [], count });

/** Every correct variant. */
const correct: readonly Correct[] = [
  { variant: 'inbox', world: tickets, ends: [[holds(605n)], [holds(100_638n)]] },
  { variant: 'park-unreadable', world: parking, ends: [[holds(605n)], [holds(100_638n)]] },
  { variant: 'after-ack', world: relays, ends: [[holds(43n)], [holds(46_008n)]] },
  { variant: 'xmin', world: relays, ends: [[holds(43n)], [holds(46_008n)]] },
  { variant: 'claim', world: relays, ends: [[holds(71n)], [holds(1_587_746n)]] },
  { variant: 'cdc', world: relays, ends: [[holds(36n)], [holds(12_456n)]] },
  { variant: 'outbox', world: orders, ends: [[holds(121_396n)], [holds(3_206_912n)]] },
  {
    variant: 'charge-once',
    world: charges,
    // A rollback undoes nothing outside the database, so a consumer that charges there charges again.
    ends: [
      [holds(525n), { violated: ['effect-once'], count: 80n }],
      [holds(78_600n), { violated: ['effect-once'], count: 21_588n }],
    ],
  },
  { variant: 'processed-events', world: stock, ends: [[holds(605n)], [holds(100_638n)]] },
  { variant: 'select-then-insert', world: stock, ends: [[holds(801n)], [holds(417_610n)]] },
];

describe('a correct variant holds in every schedule with one fault of any kind', () => {
  test('the list has every correct variant', () => {
    const builtIn = programs.filter((program) => !inlinePrograms.includes(program));
    const all = builtIn.flatMap(({ variants }) => variants.filter(({ correct }) => correct).map(({ name }) => name));
    expect(correct.map(({ variant }) => variant)).toEqual(all);
  });

  withSlowRows(test, { except: ['cdc'] }).each(correct)('$variant', async ({ variant, world, ends }) => {
    const alone = await explored(server, world(2), { variant, processes: 1, bound: everyFault });
    const together = await explored(server, world(1), { variant, processes: 2, bound: everyFault });
    const found = [alone, together].map(({ complete, fired, ends }) => ({ complete, fired, ends }));
    expect(found).toEqual(ends.map((end) => ({ complete: true, fired: FAULT_KINDS, ends: end })));
  });
});
