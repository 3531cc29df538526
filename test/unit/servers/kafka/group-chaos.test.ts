import { describe, expect, test } from 'vitest';
import type { ConsumerOverrides } from '../../../../src/servers/kafka/config/client-config.ts';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { KafkaRejection } from '../../../../src/servers/kafka/errors.ts';
import { decodeAssignment } from '../../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { groupLab } from '../../../support/kafka/rules/group-lab.ts';
import { readMany, topic } from '../../../support/kafka/rules/lab.ts';

/** A seeded generator (mulberry32), so that a failure can be repeated. */
function generator(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
}

/** Lets members join, poll, freeze, crash and close at random. Returns the problems found. */
function chaos(seed: number, settings: ConsumerOverrides): string[] {
  const pick = generator(seed);
  const lab = groupLab(4, 5, { 'group.initial.rebalance.delay.ms': pick(2) * 3000 });
  const living: Consumer[] = [];
  const problems: string[] = [];
  let now = 0;
  for (let step = 0; step < 120; step++) {
    now += [0, 1, 500, 3000, 20_000, 46_000, 310_000][pick(7)] ?? 0;
    lab.tick(now);
    const consumer = living[pick(Math.max(1, living.length))];
    const act = pick(9);
    try {
      if (!consumer || act === 0) {
        const instance = pick(3) === 0 ? `s${pick(2)}` : null;
        const config = { 'client.id': `c${step}`, 'group.instance.id': instance, 'enable.auto.commit': pick(2) === 0 };
        const next = new Consumer(lab, {
          group: 'history',
          topics: [topic],
          partitions: null,
          reset: 'earliest',
          config: { ...config, ...settings },
        });
        next.start(now);
        living.push(next);
      } else if (act === 1) living.splice(living.indexOf(consumer), 1)[0]?.crash(now);
      else if (act === 2) living.splice(living.indexOf(consumer), 1)[0]?.close(now);
      else if (act === 3) consumer.freeze(now);
      else if (act === 4) consumer.thaw(now);
      else if (act === 5) consumer.waitInPoll();
      else if (act === 6) consumer.commit(pick(4), pick(6), now);
      else {
        consumer.poll(now);
        readMany(consumer, now, 2);
      }
    } catch (error) {
      if (!(error instanceof KafkaRejection)) throw error;
    }
    const view = lab.broker.groups().find(({ group }) => group === 'history');
    if (!view || (view.state !== 'Stable' && !view.groupType)) continue;
    const owned = view.members.flatMap(({ assignment }) => decodeAssignment(assignment).get(topic) ?? []).sort();
    // Between its two rebalances a cooperative group leaves the partitions that move without an owner.
    const mayLackOwners = view.state !== 'Stable' || settings['partition.assignment.strategy'] === 'cooperative-sticky';
    const expected = mayLackOwners ? [...new Set(owned)].join() : '0,1,2,3';
    if (owned.join() !== expected) problems.push(`seed ${seed} step ${step}: ${JSON.stringify(view)}`);
  }
  // Dynamic members that keep polling share all partitions in the end. Static ones may fence each other for ever.
  const dynamic = living.filter(({ config }) => config['group.instance.id'] === null);
  for (const consumer of living) {
    if (!dynamic.includes(consumer)) consumer.crash(now);
    else {
      consumer.thaw(now);
      consumer.pollAndWait(now);
    }
  }
  now += 1_000_000;
  lab.tick(now);
  const shared = dynamic.flatMap((consumer) => consumer.assignment()).sort();
  if (dynamic.length > 0 && shared.join() !== '0,1,2,3') problems.push(`seed ${seed} settles on ${shared}`);
  // After all members have crashed, the group must become Empty.
  for (const consumer of living) consumer.crash(now);
  lab.tick(now + 3_600_000);
  const rest = lab.broker.groups()[0]?.state ?? 'Empty';
  return rest === 'Empty' ? problems : [...problems, `seed ${seed} ends in ${rest}`];
}

const classic = ['range', 'roundrobin', 'sticky', 'cooperative-sticky'];

describe.each<ConsumerOverrides>([
  ...classic.map((strategy) => ({ 'partition.assignment.strategy': strategy })),
  { 'group.protocol': 'consumer' },
  { 'group.protocol': 'consumer', 'group.remote.assignor': 'range' },
])(
  'under random member actions, a group with %j assigns each partition once, and becomes Empty without members',
  (settings) => {
    const seeds = Array.from({ length: 75 }, (_, seed) => seed);
    const findProblems = (chosen: number[]) => chosen.flatMap((seed) => chaos(seed, settings));
    test('with the first seeds', () => expect(findProblems(seeds.slice(0, 8))).toEqual([]));
    test('with more seeds', { tags: 'slow' }, () => expect(findProblems(seeds.slice(8))).toEqual([]));
  },
);
