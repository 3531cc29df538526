import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../../src/common/base/assert.ts';
import { seededRandom } from '../../../../../src/common/base/random.ts';
import type { World } from '../../../../../src/simulator/engine/world/world.ts';
import { fetchedRecords } from '../../../../../src/simulator/trace/fetched-records.ts';
import { isCommitted, offsetOfEntry } from '../../../../../src/simulator/trace/partition-state.ts';
import { play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const setup = `id: s
topics:
  a: {partitions: 2, replicas: 3, config: {unclean.leader.election.enable: true}}
  b: {partitions: 1, config: {cleanup.policy: "compact,delete", segment.ms: 10s, retention.ms: 10m, delete.retention.ms: 20s}}
  c: {partitions: 1, replicas: 2, config: {min.insync.replicas: 2}}
groups: {g: {topics: [a, b, c], reset: earliest}}
actors:
  P: {producer: {acks: 1}}
  T1: {group: g, partitions: [0], producer: {transactional.id: x}}
  T2: {producer: {transactional.id: x}}
  T3: {producer: {transactional.id: y}}
  M1: {group: g, subscribe: true, consumer: {isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}}
  M2: {group: g, subscribe: true, consumer: {isolation.level: read_committed, partition.assignment.strategy: cooperative-sticky}}
steps:
`;

function randomSteps(seed: number): string[] {
  const random = seededRandom(seed);
  const pick = <T>(...items: T[]) => items[random(items.length)] as T;
  const record = () => `{topic: ${pick('a', 'b', 'c')}, key: k${pick(1, 2, 3)}, value: ${pick('v', 'v', '~')}}`;
  const fault = () => pick('', '', '', '', ', fault: lost-reply', ', fault: lost-request', ', fault: {delay: 5s}');
  const producer = () => pick('T1', 'T2', 'T3');
  const member = () => pick(...members);
  const start = (name: string) => [`restart: ${name}`, `{${name}: init-transactions${fault()}}`];
  const send = (name: string) => [`${name}: begin-transaction`, `{${name}: {produce: ${record()}}${fault()}}`];
  const end = (name: string) => [`{${name}: ${pick('commit', 'commit', 'abort')}-transaction${fault()}}`];
  const whole = (name: string) => [...start(name), ...send(name), ...send(name), ...end(name)];
  const moves = [
    () => start(producer()),
    () => send(producer()),
    () => end(producer()),
    () => whole(producer()),
    () => [`T1: {send-offsets: {topic: b, partition: 0, offset: ${pick(0, 1)}}}`],
    () => [`P: {produce: ${record()}}`],
    () => [`advance: ${pick('3s', '20s', '50s', '5m')}`],
    () => [`broker: {${pick('stall', 'catch-up', 'stop', 'start', 'start')}: ${pick(1, 2, 3)}}`],
    () => [`${member()}: {fetch: ${pick(1, 9)}}`],
    () => [`${member()}: ${pick('join', 'join', 'leave', 'pause', 'resume', 'fetch')}`],
  ];
  return Array.from({ length: 40 }, () => pick(...moves)()).flat();
}

const members = ['M1', 'M2'];

/** The same facts twice: from the broker and the clients, and from the trace. */
function views(running: World): [unknown, unknown] {
  const { broker, recorder } = running;
  const { world } = recorder.monitor;
  const logs = [...world.partitions.values()].flat();
  const clientOf = (name: string) => assertDefined(running.participant(name).consumer, name).client;
  // The trace keeps the last assignment and positions of a consumer that has left.
  const joined = members.filter((name) => clientOf(name).membershipState === 'stable');
  const real = logs.map(({ topic, partition }) => {
    const log = broker.partition(topic, partition);
    const offsets = log
      .batches()
      .flatMap(({ baseOffset, marker, records }) =>
        marker ? [baseOffset] : records.map(({ offsetDelta }) => baseOffset + offsetDelta),
      );
    return {
      log: [topic, offsets, log.start, log.end, log.highWatermark, log.lastStableOffset],
      committed: broker.committed('g', topic, partition)?.offset ?? null,
      paused: members.map((name) => clientOf(name).paused(topic)),
      positions: joined
        .map(clientOf)
        .map((client) => client.assignment(topic).includes(partition) && client.position(partition, topic)),
    };
  });
  const traced = logs.map((log) => {
    const { topic, partition } = log;
    return {
      log: [
        topic,
        log.recordsAndMarkers.map(offsetOfEntry),
        log.start,
        log.end,
        log.highWatermark,
        log.lastStableOffset,
      ],
      committed: world.committed('g', topic, partition),
      paused: members.map((name) => world.pausedPartitions(name, topic)),
      positions: joined.map(
        (name) => world.partitionsOf(name, topic).includes(partition) && world.position(name, topic, partition),
      ),
    };
  });
  return [real, traced];
}

const seeds = Array.from({ length: 20 }, (_, seed) => seed);

test.each(seeds)(
  'after each random step, the trace has the state of the broker and the clients: seed %i',
  async (seed) => {
    const steps = randomSteps(seed);
    let running: World | undefined;
    await play(server, setup + steps.map((step) => `  - ${step}`).join('\n'), {
      onStart: (world) => {
        running = world;
      },
      onEvent: (event, state) => {
        const world = running;
        if (!world) return;
        const at = `step ${state.step}: ${steps[state.step - 1]}`;
        if (event.kind === 'step-ended') {
          const [real, traced] = views(world);
          expect(traced, at).toEqual(real);
        }
        const delivered = fetchedRecords(event).flatMap((record) => state.stored(record) ?? []);
        expect(
          delivered.filter((stored) => !isCommitted(stored)),
          at,
        ).toEqual([]);
      },
    });
  },
);
