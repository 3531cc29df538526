// A client that the simulator does not script: it reaches the broker through `handle` alone, on a log with gaps.

import { afterAll, expect, test } from 'vitest';
import { encodeAssignment, encodeSubscription } from '../../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { toLogRecord } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { Recorder } from '../../../../src/simulator/engine/recorder.ts';
import { Servers } from '../../../../src/simulator/engine/world/servers.ts';
import type { Observation } from '../../../../src/simulator/trace/event.ts';
import { batch, WireClient } from '../../../support/kafka/wire-client.ts';
import { openServer } from '../../../support/server.ts';
import { consumer } from '../../../support/trace-builder.ts';

const postgres = openServer();
afterAll(() => postgres.close());

const insert = `WITH marker AS (INSERT INTO inbox (event_id) VALUES ($1))
  INSERT INTO history_events (event_id, ticket_id, from_status, to_status, changed_at)
  VALUES ($1, 'k', 'open', 'closed', now())`;

interface Behaviour {
  /** The offset of a record that the consumer does not store. */
  readonly skips?: number;
  /** Whether it tells the recorder where it starts and what it has handled. */
  readonly reports: boolean;
}

/** The log holds e1 at offset 0, e2 at 2, and e3 and e4 at 4 and 5. The consumer reads all and commits 6. */
async function play({ skips, reports }: Behaviour) {
  const recorder = new Recorder({ invariants: ['one-row-per-event', 'no-lost-event', 'contiguous-checkpoint'] });
  const observed: Observation[] = reports ? ['positions', 'outcomes'] : [];
  const schema = { kind: 'built-in', name: 'history' } as const;
  const servers = await Servers.start({
    recorder,
    postgres,
    observed,
    databases: [{ name: 'history', line: 0, schema, replica: null, bindings: null, rows: [] }],
    topics: [{ name: 't', partitions: 1, config: {} }],
    groups: [{ name: 'g', topic: 't', reset: 'earliest', committed: [] }],
    clients: [consumer('c', { program: null, variant: null, group: 'g', database: 'history', partitions: null })],
  });
  const { broker } = servers;
  const producer = new WireClient(broker, 'p', () => servers.now());
  const client = new WireClient(broker, 'c', () => servers.now());
  const events = (...ids: (string | undefined)[]) =>
    batch(
      ids.map((id) => id && `{"event_id":"${id}"}`),
      undefined,
      servers.now(),
    );

  broker.loadBatch('t', 0, events('e1', undefined, 'e2', undefined), servers.now());
  producer.produce([events('e3', 'e4')]);
  const joined = client.join({ range: encodeSubscription(['t'], new Uint8Array(), -1) });
  await servers.advance(3000);
  client.sync(joined[0]!, { [client.memberId]: encodeAssignment(new Map([['t', [0]]])) });
  servers.recordKafkaEvents();

  const place = { process: 'c', group: 'g', topic: 't', partition: 0 };
  if (reports) recorder.emit({ kind: 'position-moved', ...place, offset: 0, cause: 'reset' });
  const session = servers.database('history').session('c');
  for (const fetched of client.fetch(0)[0]?.responses[0]?.partitions[0]?.records ?? []) {
    for (const record of fetched.records.map((batchRecord) => toLogRecord('t', 0, fetched, batchRecord))) {
      if (record.offset === skips) continue;
      const event = recorder.eventIdOf(record);
      const { changes } = await session.execute(insert, [event]);
      recorder.emit({ kind: 'rows-committed', database: 'history', changes });
      const handled = { topic: 't', partition: 0, offset: record.offset, event };
      const outcome = { outcome: 'applied', errorFrom: null, reason: null } as const;
      if (reports) recorder.emit({ kind: 'concluded', process: 'c', unit: 0, record: handled, ...outcome });
    }
  }
  client.commit(6);
  servers.recordKafkaEvents();
  await servers.verifyTables();
  return recorder;
}

test('the trace gets the appends, the rebalance and the commit from the broker', async () => {
  const { events } = await play({ reports: false });
  const facts = events.flatMap((event) => {
    if (event.kind === 'record-appended')
      return `${event.event} at ${event.record.offset} ${event.logEnd ?? ''}`.trim();
    if (event.kind === 'offset-committed') return `${event.process} commits ${event.offset}`;
    if (event.kind !== 'group-changed') return [];
    return `${event.state}: ${event.members.map(({ process, partitions }) => `${process} [${partitions}]`)}`;
  });
  expect(facts).toEqual([
    'e1 at 0',
    'e2 at 2 4',
    'e3 at 4',
    'e4 at 5',
    'PreparingRebalance: c []',
    'CompletingRebalance: c []',
    'Stable: c [0]',
    'c commits 6',
  ]);
});

test.each<[string, Behaviour, string[]]>([
  ['stores every record', { reports: true }, ['holds', 'holds', 'holds']],
  ['stores every record and reports nothing', { reports: false }, ['holds', 'holds', 'not-exercised']],
  ['commits past the record after a gap', { reports: true, skips: 2 }, ['holds', 'violated t-0@2', 'violated t-0@2']],
  ['does that and reports nothing', { reports: false, skips: 2 }, ['holds', 'violated t-0@2', 'not-exercised']],
])('the invariants check a consumer that %s', async (_, behaviour, expected) => {
  const verdicts = (await play(behaviour)).monitor.verdicts();
  expect(verdicts.map(({ name }) => name)).toEqual(['one-row-per-event', 'no-lost-event', 'contiguous-checkpoint']);
  expect(
    verdicts.map(({ verdict, evidence }) => [verdict, ...evidence.map(({ args }) => args.record)].join(' ')),
  ).toEqual(expected);
});
