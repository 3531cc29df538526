// How time and memory grow with the size of the work.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from './checkouts.mjs';
import { measure, measureCommand, median, pathOf } from './process.mjs';

/** The last four rounds of the lessons, against the four that end the warm-up. */
export function manyScenarios({ isShort, repeat }) {
  const [rounds, warmUp, size] = isShort ? [2, 1, ['2']] : [20, 7, []];
  return repeat(async () => {
    // V8 keeps enlarging the space for young objects, up to 48 MiB, which would look like a leak or hide one.
    const { printed } = await measure(['--max-semi-space-size=2', pathOf('play-lessons.mjs'), String(rounds), ...size]);
    const late = JSON.parse(printed);
    const both = (key) =>
      [late, late.slice(0, warmUp)].map((rounds) => median(rounds.slice(-4).map((round) => round[key])));
    return { scenarios: both('milliseconds'), 'scenarios-memory': both('mebibytes') };
  });
}

const scenarioWith = (records) => `
id: many-records
databases: {history: {schema: history}}
topics: {t: {partitions: 8}}
events:
  e: {topic: t, key: k, value: {event_id: e, ticket_id: k, from_status: open, to_status: closed, changed_at: "2026-10-03T08:00:00Z"}}
groups: {history: {topic: t, reset: earliest}}
processes: {history: {program: history, group: history, database: history}}
invariants: [one-row-per-event, marker-with-row, no-lost-event, contiguous-checkpoint, honest-outcome, repository-contract, drained]
steps:
  - publisher: {produce: {event: e, count: ${records}}}
  - run: {process: history, until: idle}
`;

export function manyRecords({ isShort, repeat }) {
  const file = join(temporaryFolder(), 'many-records.yaml');
  const run = (records) => {
    writeFileSync(file, scenarioWith(records));
    return measureCommand(['run', file, '--tables', 'all']);
  };
  const records = isShort ? 50 : 5000;
  return repeat(async () => {
    const start = isShort ? 0 : (await run(1)).milliseconds;
    const both = [await run(2 * records), await run(records)];
    return {
      records: both.map(({ milliseconds }) => milliseconds - start),
      'records-memory': both.map(({ mebibytes }) => mebibytes),
    };
  });
}

export function manySteps({ isShort, repeat }) {
  const load = async (steps) => Number((await measure([pathOf('load-steps.mjs'), String(steps)])).printed);
  const steps = isShort ? 500 : 5000;
  return repeat(async () => ({ steps: [await load(2 * steps), await load(steps)] }));
}
