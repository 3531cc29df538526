// Writing out a default of the Java client never changes a scenario's result.

import { afterAll, expect, test } from 'vitest';
import type { Run } from '../../../../../src/simulator/engine/run.ts';
import { play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';
import { randomStory } from './random-story.ts';

const server = openServer();
afterAll(() => server.close());

const count = Number(process.env.INBOX_SIM_CASES ?? 150);
const firstSeed = Number(process.env.INBOX_SIM_SEED ?? 1);

function resultOf({ world, invariants, verdict }: Run) {
  const rows = (table: string) => [...world.table('shop', table).rows()].map(({ values }) => values.join()).sort();
  const logs = [...world.partitions].flatMap(([topic, partitions]) =>
    partitions.map((log, partition) => ({
      log: Array.from({ length: log.end }, (_, offset) => log.at(offset)?.event),
      committed: world.committed('billing', topic, partition),
    })),
  );
  return {
    tables: { seen: rows('seen'), inbox: rows('inbox') },
    logs,
    invariants: invariants.map((invariant) => `${invariant.name}: ${invariant.verdict}`),
    verdict,
  };
}

test.each(Array.from({ length: count }, (_, index) => firstSeed + index))('random story %i', async (seed) => {
  const { implicit, explicit } = randomStory(seed);
  const expected = resultOf(await play(server, explicit));
  expect(resultOf(await play(server, implicit)), explicit).toEqual(expected);
});
