import { afterAll, expect, test } from 'vitest';
import { present } from '../../src/common/base/assert.js';
import { currentCourse } from '../../src/simulator/course/current-course.js';
import { findPlace } from '../../src/simulator/engine/listings/trace-code.js';
import { historyListings } from '../../src/simulator/programs/history/listings.js';
import { eventsOf } from '../../src/simulator/trace/steps.js';
import { bundledIds, bundledScenario } from '../support/bundled.js';
import { runCached } from '../support/cached-run.js';
import { openServer } from '../support/server.js';

const server = openServer();
afterAll(() => server.close());

const lessonsWithActorListings = bundledIds().filter((id) => bundledScenario(id).actors.some(({ listing }) => listing));
const coreLessons = ['duplicate-900', 'two-events-901', 'commit-lost-in-network', 'split-transaction-bug'];

/** The operations of participants with a listing, by whether it accounts for them. */
async function countOperations(id: string, variant: string | null) {
  const counts = { listed: 0, departures: [] as string[] };
  for (const { trace, code, branch } of await runCached(bundledScenario(id), variant, server, { withPicture: true }))
    for (const operation of eventsOf(trace, 'operation').filter(({ actor }) => code?.listings.has(actor))) {
      if (findPlace(code, operation)?.isListed) counts.listed++;
      else counts.departures.push(`${branch.name} ${operation.actor} ${operation.id} ${operation.name}`);
    }
  return counts;
}

test('every lesson on the path has a listing', () => {
  const path = present(currentCourse().path, 'path').map(({ lesson }) => lesson.id);
  expect(path.filter((id) => ![...lessonsWithActorListings, ...coreLessons].includes(id))).toEqual([]);
});

test.each([
  ...[...lessonsWithActorListings, ...coreLessons].map((id) => [id, null] as const),
  ...Object.keys(historyListings).flatMap((variant) =>
    ['duplicate-900', 'commit-lost-in-network'].map((id) => [id, variant] as const),
  ),
])('the listings of %s (variant %s) send what really ran', async (id, variant) => {
  const { listed, departures } = await countOperations(id, variant);
  expect(departures).toEqual([]);
  expect(listed).toBeGreaterThan(0);
});
