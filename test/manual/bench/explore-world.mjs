// Explores one world and prints the counts as JSON: `node explore-world.mjs CONSUMERS EVENTS CRASHES [naive]`.
// `naive` runs every schedule to its end on PGlite.

import { prepareSetup } from '../../../src/explore/free-run/setup.ts';
import { CachingServer } from '../../../src/explore/reply-cache/caching-server.ts';
import { Explorer } from '../../../src/explore/search/explorer.ts';
import { countSchedules } from '../../../src/explore/search/state-graph.ts';
import { PgliteServer } from '../../../src/servers/postgres/pglite/pglite-server.ts';
import { loadValidScenario } from './load.mjs';

const [consumers, events, crashes] = process.argv.slice(2, 5).map(Number);
const numbers = Array.from({ length: events }, (_, index) => index + 1);
const source = `id: bench
title: bench
teaches: bench
databases: {history: {schema: history}}
topics: {t: {partitions: 1}}
events:
${numbers.map((n) => `  e${n}: {topic: t, value: {event_id: e${n}, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}}`).join('\n')}
groups: {g: {topic: t, reset: earliest}}
processes: {p: {program: history, group: g, database: history}}
invariants: [one-row-per-event, marker-with-row, no-lost-event, honest-outcome]
steps:
${numbers.map((n) => `  - publisher: {produce: e${n}}`).join('\n')}`;

const scenario = loadValidScenario(source);
const setup = prepareSetup({ source, scenario, branch: null, variant: null, processes: consumers });
const plain = new PgliteServer({ limits: { scenarioMilliseconds: 3_600_000 } });
const server = process.argv[5] === 'naive' ? withoutCaches(plain) : new CachingServer(plain);
const bound = { faults: /** @type {const} */ (['crash-before', 'crash-after']), maxFaults: crashes, crashes };
// PostgreSQL starts before anything is measured.
const explorer = await Explorer.open(setup, server, bound);
const begun = performance.now();
let more = true;
while (more) more = await explorer.explore();
const milliseconds = performance.now() - begun;
const schedules = countSchedules(explorer.root).reduce((sum, { count }) => sum + count, 0n);
const found = {
  milliseconds,
  schedules: Number(schedules),
  states: explorer.space.size,
};
process.stdout.write(JSON.stringify(found));
process.exit(0);

/** A server that reports a new state every time, so that the explorer can neither cache nor merge. */
function withoutCaches(real) {
  let state = 0;
  /** @type {import('../../../src/explore/reply-cache/server-state.ts').StateTracker} */
  const overrides = {
    get state() {
      return ++state;
    },
    openSessions: [],
    setSqlTraits() {},
    stopClock: () => {},
    separateDatabases: () => {},
    takeQueries: () => null,
    cachedReply: () => null,
    loadReplies: async () => {},
    rowsIdOf: () => ++state,
  };
  return new Proxy(real, {
    get: (target, name) => {
      const value = Reflect.get(name in overrides ? overrides : target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
