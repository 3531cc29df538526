import { expect, test } from 'vitest';
import { KafkaLosses } from '../../../../src/explore/free-run/kafka-losses.ts';
import { collectLogEnds, hasNothingToFetch } from '../../../../src/explore/free-run/positions.ts';
import { WorldState } from '../../../../src/simulator/trace/world-state.ts';
import { TraceBuilder, topic } from '../../../support/trace-builder.ts';

/** Records at 3 and 9. The log ends at 12. */
const logWithGaps = () => new TraceBuilder().record('e3', { offset: 3 }).record('e9', { offset: 9 }, 12);

test('a consumer anywhere in the last gap has nothing to fetch', () => {
  const world = new WorldState();
  for (const event of logWithGaps().events) world.apply(event);
  const place = { log: `${topic}-1`, topic, partition: 1, group: 'g', readsCommitted: false };
  const atEnd = [null, 4, 9, 10, 11, 12, 13].filter((offset) =>
    hasNothingToFetch({ ...place, offset }, collectLogEnds(world)),
  );
  expect(atEnd).toEqual([10, 11, 12]);
});

test.each([
  [0, 2, false],
  [0, 4, true],
  [4, 9, false],
  [4, 10, true],
  [10, 12, false],
])('at offset %i, a deletion up to %i excuses a lost event: %s', (committed, logStart, expected) => {
  const world = new WorldState();
  const losses = new KafkaLosses({ excusesResets: false, excusesIdling: true, offsetsExpire: false });
  for (const event of logWithGaps().commit(committed).logStart(logStart).events) {
    world.apply(event);
    losses.observe(event, world);
  }
  expect(losses.explains({ name: 'no-lost-event', evidence: [] }, world)).toBe(expected);
});
