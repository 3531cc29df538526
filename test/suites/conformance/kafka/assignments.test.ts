import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { partitionName } from '../../../../src/servers/kafka/client/topic-partition.ts';
import { assignors } from '../../../../src/servers/kafka/consumer/assignors/group-assignment.ts';

/** Recomputes a recorded line from its input. See `java/Assignments.java` for the format. */
function recompute(line: string): string {
  const [name = '', topics = '', ...members] = line.split('; ');
  const counts = new Map(topics.split(' ').map((topic) => [topic.split('=')[0] ?? '', Number(topic.split('=')[1])]));
  const inputs = members.map((member) => member.split(' ').slice(0, -1));
  const subscribers = inputs.map(([memberId = '', instance = '', generation, claimed, claim = '']) => ({
    memberId,
    groupInstanceId: instance === '-' ? null : instance,
    topics: [...counts.keys()],
    generation: Number(generation),
    claim: {
      generation: Number(claimed),
      partitions: [...claim.matchAll(/(\w)-(\d+)/g)].map(([, topic = '', number]) => ({
        topic,
        partition: Number(number),
      })),
    },
  }));
  const assignment = assignors[name]?.(subscribers, counts);
  const given = (memberId = '') => assignment?.get(memberId)?.map(partitionName).sort().join(',') || '-';
  return [name, topics, ...inputs.map((input) => [...input, given(input[0])].join(' '))].join('; ');
}

it("the assignors divide random groups as Java's do", () => {
  const recorded = readFileSync(new URL('./assignments.txt', import.meta.url), 'utf8')
    .trim()
    .split('\n');
  expect(new Set(recorded.map((line) => line.split(';')[0]))).toEqual(new Set(Object.keys(assignors)));
  expect(recorded.map(recompute)).toEqual(recorded);
});
