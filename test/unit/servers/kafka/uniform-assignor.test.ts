import { expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { serverAssignors } from '../../../../src/servers/kafka/broker/consumer-group/assignors.ts';
import { partitionName, type TopicPartition } from '../../../../src/servers/kafka/client/topic-partition.ts';

function assign(subscriptions: readonly string[][], counts: Record<string, number>, previous: TopicPartition[][] = []) {
  const members = subscriptions.map((topics, index) => ({
    memberId: `m${index}`,
    instanceId: null,
    topics,
    target: previous[index] ?? [],
  }));
  return [...serverAssignors.uniform(members, new Map(Object.entries(counts))).values()];
}

test('members that join get an even share, and no other partition moves', () => {
  const random = seededRandom(1);
  for (let round = 0; round < 200; round++) {
    const counts = { a: 1 + random(9), b: 1 + random(9) };
    const subscribe = (length: number) => Array.from({ length }, () => ['a', 'b']);
    const before = assign(subscribe(1 + random(4)), counts);
    const after = assign(subscribe(before.length + 1 + random(3)), counts, before);
    const sizes = after.map(({ length }) => length);
    expect({
      distinct: new Set(after.flat().map(partitionName)).size,
      total: after.flat().length,
      isEven: Math.max(...sizes) - Math.min(...sizes) <= 1,
      gainedByOld: before.flatMap((had, index) => after[index]!.filter((partition) => !had.includes(partition))),
    }).toEqual({ distinct: counts.a + counts.b, total: counts.a + counts.b, isEven: true, gainedByOld: [] });
  }
});

test('a member gets only the topics that it subscribes to', () => {
  const shares = assign([['a', 'b'], ['a']], { a: 2, b: 2 });
  expect(shares.map((share) => share.map(partitionName).sort())).toEqual([
    ['b-0', 'b-1'],
    ['a-0', 'a-1'],
  ]);
});
