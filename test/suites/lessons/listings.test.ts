import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../src/common/base/assert.ts';
import { currentCourse } from '../../../src/simulator/catalog/current-course.ts';
import { findCodePosition } from '../../../src/simulator/engine/listings/trace-code.ts';
import { historyListings } from '../../../src/simulator/programs/history/listings.ts';
import { inventoryListings } from '../../../src/simulator/programs/inventory/listings.ts';
import { eventsOf } from '../../../src/simulator/trace/steps.ts';
import { bundledIds, bundledScenario } from '../../support/bundled.ts';
import { runCached } from '../../support/cached-run.ts';
import { openServer } from '../../support/server.ts';
import { lessonsWithoutCode, unlistedWork } from './unlisted-work.ts';

const server = openServer();
afterAll(() => server.close());

const advancedLessons = currentCourse().chapters.flatMap(({ lessons }) => lessons.map(({ id }) => id));
const lessonsWithActorListings = bundledIds().filter(
  (id) => !advancedLessons.includes(id) && bundledScenario(id).actors.some(({ listing }) => listing),
);
const coreLessons = ['duplicate-900', 'two-events-901', 'commit-lost-in-network', 'split-transaction-bug'];

/** The operations of participants with a listing, by whether it accounts for them. */
async function countOperations(id: string, variant: string | null) {
  const counts = { listed: 0, departures: [] as string[] };
  for (const { trace, code, branch } of await runCached(bundledScenario(id), variant, server, { withPicture: true }))
    for (const operation of eventsOf(trace, 'operation').filter(({ actor }) => code?.listings.has(actor))) {
      if (findCodePosition(code, operation)?.isListed) counts.listed++;
      else counts.departures.push(`${branch.name} ${operation.actor} ${operation.id} ${operation.name}`);
    }
  return counts;
}

test('every lesson on the path has a listing', () => {
  const path = assertDefined(currentCourse().path, 'path').map(({ lesson }) => lesson.id);
  expect(path.filter((id) => ![...lessonsWithActorListings, ...coreLessons].includes(id))).toEqual([]);
});

test.each([
  ...[...lessonsWithActorListings, ...coreLessons].map((id) => [id, null] as const),
  ...Object.keys(historyListings).flatMap((variant) =>
    ['duplicate-900', 'commit-lost-in-network'].map((id) => [id, variant] as const),
  ),
  ...Object.keys(inventoryListings).map((variant) => ['processed-events', variant] as const),
  ...['before-send', 'id-cursor', 'timestamp-cursor', 'xmin', 'claim'].map(
    (variant) => ['relay-crash-after-ack', variant] as const,
  ),
])('the listings of %s (variant %s) send what really ran', async (id, variant) => {
  const { listed, departures } = await countOperations(id, variant);
  expect(departures).toEqual([]);
  expect(listed).toBeGreaterThan(0);
});

/** An actor that only produces or fetches needs no code. */
const plainOperations: readonly string[] = ['produce', 'fetch', 'join', 'leave'];

async function findUnlistedWork(id: string) {
  const work: { actor: string; branch: string | null; isListed: boolean }[] = [];
  for (const { trace, code, branch } of await runCached(bundledScenario(id), null, server, { withPicture: true }))
    for (const operation of eventsOf(trace, 'operation')) {
      const { actor, name } = operation;
      if (code?.listings.has(actor) || !plainOperations.includes(name))
        work.push({ actor, branch: branch.name, isListed: findCodePosition(code, operation)?.isListed === true });
    }
  const unlisted = work.filter(({ isListed }) => !isListed);
  const describeActor = (name: string) => {
    const branches = new Set(unlisted.filter(({ actor }) => actor === name).map(({ branch }) => branch));
    const hasCode = work.some(({ actor, isListed }) => actor === name && isListed);
    return hasCode ? `${name} in ${[...branches].join(', ')}` : name;
  };
  return {
    hasCode: unlisted.length < work.length,
    unlisted: [...new Set(unlisted.map(({ actor }) => actor))].sort().map(describeActor),
  };
}

test.each(advancedLessons)('listings cover all work in %s, except what inline code cannot express', async (id) => {
  expect(await findUnlistedWork(id)).toEqual({
    hasCode: !lessonsWithoutCode.includes(id),
    unlisted: unlistedWork[id]?.work ?? [],
  });
});

test('the exceptions name only advanced lessons', () => {
  expect([...Object.keys(unlistedWork), ...lessonsWithoutCode].filter((id) => !advancedLessons.includes(id))).toEqual(
    [],
  );
});
