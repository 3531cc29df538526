import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { defaultFaults } from '../../../src/common/model/fault.ts';
import type { Exploration } from '../../../src/explore/exploration.ts';
import type { FaultBound } from '../../../src/explore/search/bound.ts';
import type { DatabaseServer } from '../../../src/servers/postgres/database.ts';
import { programs } from '../../../src/simulator/programs/registry.ts';
import { stepText } from '../../../src/simulator/report/listing/step-text.ts';
import { bundledText } from '../../support/bundled.ts';
import { explored } from '../../support/explore.ts';
import { openServer } from '../../support/server.ts';
import { withSlowRows } from '../../support/slow.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

interface Broken {
  readonly steps: readonly string[];
  readonly violated: readonly string[];
}

/** The steps of the shortest counterexample, and the invariants that they violate. */
function shortest({ counterexample }: Exploration): Broken | null {
  if (!counterexample) return null;
  const { scenario, violated } = counterexample;
  return {
    steps: scenario.branches.flatMap(({ steps }) => steps.map((step) => stepText(step, scenario.events))),
    violated,
  };
}

interface Case extends Broken {
  readonly variant: string;
  readonly scenario: string;
  readonly branch?: string;
  readonly bound?: FaultBound;
  /** How many schedules it takes to find the shortest, if the default is too low. */
  readonly schedules?: number;
}

const oneFault: FaultBound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
/** Enough if some interleaving of several processes breaks the variant. */
const noFaults: FaultBound = { faults: [], maxFaults: 0, crashes: 0 };

/** The steps of the writers in `relay-meets-a-gap`. */
function insert(event: string, ticket: string, status: string): string {
  const payload = `{"event_id": "event-ticket-${event}", "to_status": "${status}"}`;
  const values = `'event-ticket-${event}', 'ticket-${ticket}', '${payload}'`;
  return `INSERT INTO outbox (event_id, ticket_id, payload) VALUES (${values}) RETURNING seq`;
}

/** Every buggy variant, with the lesson that teaches its bug. */
const wrong: readonly Case[] = [
  {
    variant: 'split-inbox-first',
    scenario: 'split-transaction-bug',
    steps: ['publisher: produce event-ticket-900', 'run history, fault {commit: crash-after}'],
    violated: ['marker-with-row', 'no-lost-event', 'honest-outcome'],
  },
  {
    variant: 'split-history-first',
    scenario: 'history-first-refused',
    steps: ['publisher: produce event-ticket-900'],
    violated: ['drained'],
  },
  {
    variant: 'no-inbox',
    scenario: 'duplicate-900',
    steps: ['publisher: produce event-ticket-900', 'publisher: produce event-ticket-900'],
    violated: ['one-row-per-event', 'marker-with-row'],
  },
  {
    variant: 'check-then-insert',
    scenario: 'select-then-insert-race',
    steps: ['publisher: produce event-ticket-900', 'run keyless-2 until tryInbox'],
    violated: ['one-row-per-event'],
  },
  {
    variant: 'offset-first',
    scenario: 'offset-before-commit',
    steps: ['publisher: produce event-ticket-900', 'run history, fault {commit-offset: crash-after}'],
    violated: ['no-lost-event', 'contiguous-checkpoint'],
  },
  {
    variant: 'highest-offset',
    scenario: 'unknown-holds-checkpoint',
    steps: [
      'publisher: produce event-ticket-900',
      'publisher: produce event-ticket-901',
      'run history, fault {begin: lost-request}',
    ],
    violated: ['no-lost-event', 'contiguous-checkpoint'],
  },
  {
    variant: 'unknown-advances',
    scenario: 'unknown-holds-checkpoint',
    schedules: 100,
    steps: ['publisher: produce event-ticket-900', 'run history, fault {begin: lost-request}'],
    violated: ['no-lost-event', 'contiguous-checkpoint'],
  },
  {
    variant: 'no-rows-is-error',
    scenario: 'duplicate-900',
    steps: ['publisher: produce event-ticket-900', 'publisher: produce event-ticket-900'],
    violated: ['repository-contract', 'drained'],
  },
  {
    variant: 'save-after-false',
    scenario: 'duplicate-900',
    steps: ['publisher: produce event-ticket-900', 'publisher: produce event-ticket-900'],
    violated: ['repository-contract', 'drained'],
  },
  {
    variant: 'rollback-after-commit',
    scenario: 'duplicate-900',
    steps: ['publisher: produce event-ticket-900'],
    violated: ['repository-contract'],
  },
  {
    variant: 'no-rollback',
    scenario: 'duplicate-900',
    steps: [
      'publisher: produce event-ticket-900',
      'publisher: produce event-ticket-900',
      'run history, fault {begin: lost-request}',
    ],
    violated: ['repository-contract', 'drained'],
  },
  {
    variant: 'wrapped-error',
    scenario: 'commit-lost-in-network',
    steps: ['publisher: produce event-ticket-900', 'run history, fault {begin: lost-request}'],
    violated: ['repository-contract'],
  },
  {
    variant: 'before-send',
    scenario: 'relay-marks-first',
    steps: ['run relay, fault {mark: crash-after}'],
    violated: ['no-lost-event'],
  },
  {
    variant: 'on-enqueue',
    scenario: 'relay-marks-first',
    steps: ['run relay, fault {mark: crash-after}'],
    violated: ['no-lost-event'],
  },
  {
    variant: 'fresh-id',
    scenario: 'fresh-id-per-publish',
    schedules: 60,
    steps: [],
    violated: ['no-lost-event', 'no-phantom-event'],
  },
  {
    variant: 'id-cursor',
    scenario: 'relay-meets-a-gap',
    bound: { faults: [], maxFaults: 0, crashes: 0 },
    schedules: 200,
    steps: [
      'long-request: BEGIN',
      `long-request: ${insert('900', '42', 'resolved')}`,
      `quick-request: ${insert('700', '7', 'closed')}`,
      'run relay',
      'long-request: COMMIT',
    ],
    violated: ['no-lost-event'],
  },
  {
    variant: 'timestamp-cursor',
    scenario: 'relay-meets-a-gap',
    bound: { faults: [], maxFaults: 0, crashes: 0 },
    schedules: 200,
    steps: [
      `quick-request: ${insert('700', '7', 'closed')}`,
      'run relay',
      `long-request: ${insert('900', '42', 'resolved')}`,
    ],
    violated: ['no-lost-event'],
  },
  {
    variant: 'dual-db-first',
    scenario: 'dual-write-four-outcomes',
    steps: ['run db-first request order_id: order-7, customer_id: anna, fault {commit: crash-after}'],
    violated: ['no-lost-event'],
  },
  {
    variant: 'dual-broker-first',
    scenario: 'dual-write-four-outcomes',
    steps: ['run db-first request order_id: order-7, customer_id: anna, fault {produce: crash-after}'],
    violated: ['no-phantom-event'],
  },
  {
    variant: 'charge-every-time',
    scenario: 'retry-is-not-the-cure',
    steps: [
      'run db-first request order_id: order-7, customer_id: anna',
      'run db-first request order_id: order-7, customer_id: anna',
    ],
    violated: ['effect-once'],
  },
  {
    variant: 'select-then-insert-no-key',
    scenario: 'reserved-twice',
    branch: 'race-without-key',
    bound: noFaults,
    steps: ['publisher: produce event-order-42', 'run without-key-2 until mark'],
    violated: ['reserved-as-ordered'],
  },
  {
    variant: 'reserve-then-mark',
    scenario: 'processed-events',
    schedules: 60,
    steps: [
      'publisher: produce event-order-42',
      'publisher: produce event-order-43',
      'run inventory, fault {commit: crash-after}',
    ],
    violated: ['reserved-as-ordered'],
  },
  {
    variant: 'mark-then-reserve',
    scenario: 'processed-events',
    schedules: 60,
    steps: [
      'publisher: produce event-order-42',
      'publisher: produce event-order-43',
      'run inventory, fault {commit: crash-after}',
    ],
    violated: ['reserved-as-ordered'],
  },
  {
    variant: 'reserve-every-time',
    scenario: 'processed-events',
    steps: [
      'publisher: produce event-order-42',
      'publisher: produce event-order-42',
      'publisher: produce event-order-43',
    ],
    violated: ['reserved-as-ordered'],
  },
];

describe('explore finds a violation for each buggy variant in its lesson', () => {
  test('the list has every buggy variant', () => {
    const all = programs.flatMap(({ variants }) => variants.filter(({ correct }) => !correct).map(({ name }) => name));
    expect(wrong.map(({ variant }) => variant)).toEqual(all);
  });

  withSlowRows(test, { except: ['split-inbox-first', 'offset-first', 'wrapped-error', 'dual-db-first'] }).each(wrong)(
    '$variant',
    async ({ variant, steps, violated, scenario, ...where }) => {
      const wanted = { variant, bound: oneFault, schedules: 25, ...where };
      expect(shortest(await explored(server, bundledText(scenario), wanted))).toEqual({ steps, violated });
    },
    120_000,
  );
});
