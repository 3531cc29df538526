// One world, explored for as long as it may take: `node explored.mjs <consumers> <events> <crashes> <seconds> [naive]`.
// Prints as JSON what was covered. `naive` plays every schedule by itself, to its end, on PGlite.

import { prepareSetup } from '../../../dist/explore/free-run/setup.js';
import { CachingServer } from '../../../dist/explore/reply-cache/caching-server.js';
import { Explorer } from '../../../dist/explore/search/explorer.js';
import { endsOf } from '../../../dist/explore/search/state-graph.js';
import { PgliteServer } from '../../../dist/postgres/pglite/pglite-server.js';
import { loadScenario } from '../../../dist/scenario/load.js';

const [consumers, events, crashes, seconds] = process.argv.slice(2, 6).map(Number);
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

const { scenario } = loadScenario(source);
const stage = prepareSetup({ source, scenario, branch: null, variant: null, processes: consumers });
const plain = new PgliteServer({ limits: { scenarioMilliseconds: 3_600_000 } });
const server = process.argv[6] === 'naive' ? neverBefore(plain) : new CachingServer(plain);
const bound = { faults: ['crash-before', 'crash-after'], maxFaults: crashes, crashes };
// PostgreSQL starts before anything is measured.
const explorer = await Explorer.open(stage, server, bound);
const begun = performance.now();
const isLate = () => performance.now() - begun > seconds * 1000;
let more = true;
while (more && !isLate()) more = await explorer.explore();
const milliseconds = performance.now() - begun;
const ends = endsOf(explorer.root);
const schedules = ends.reduce((sum, { count }) => sum + count, 0n);
const found = {
  ...{ complete: !more, milliseconds, schedules: String(schedules), states: explorer.space.size },
  ...{ played: explorer.played.schedules, queries: server.queries ?? null },
  ends: ends.map(({ violated, count }) => `${count} ${violated.join(' ')}`.trim()),
};
process.stdout.write(JSON.stringify(found));
process.exit(0);

/** The server as it is, but never in a state in which it has been before. */
function neverBefore(real) {
  let state = 0;
  const told = {
    get state() {
      return ++state;
    },
    openSessions: [],
    takeQueries: () => null,
    cachedReply: () => null,
    loadReplies: async () => {},
    rowsIdOf: () => ++state,
  };
  return new Proxy(real, {
    get: (target, name) => {
      const value = Reflect.get(name in told ? told : target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
