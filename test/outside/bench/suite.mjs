import { fileURLToPath } from 'node:url';
import { PGlite } from '@electric-sql/pglite';
import { PgliteServer } from '../../../dist/postgres/pglite/pglite-server.js';
import { bareWork } from './bare-work.mjs';
import { playScenario } from './bundled.mjs';
import { measure, median } from './process.mjs';
import { recorded } from './recording.mjs';

const manyScenarios = fileURLToPath(new URL('many-scenarios.mjs', import.meta.url));

/** How long `work` takes, in milliseconds. */
async function timed(work) {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}

/**
 * Scenarios on one warm server, in pairs after rounds that do not count: all of them against a fresh PGlite for each, and
 * those that one connection can serve against what they ask of PostgreSQL, done on a warm PGlite in this thread.
 */
export async function bundle({ scenarios, pairs, rounds }) {
  const server = new PgliteServer();
  const play = async (played) => {
    for (const scenario of played) await playScenario(scenario, server);
  };
  const { alone, asked } = await recorded(scenarios, server);
  let warm;
  const fresh = [
    await timed(async () => {
      warm = await PGlite.create();
    }),
  ];
  for (let round = 0; round < rounds; round++) {
    await play(scenarios);
    await bareWork(warm, asked);
  }
  const [all, ours, bare] = [[], [], []];
  for (let pair = 0; pair < pairs * 4; pair++) {
    ours.push(await timed(() => play(alone)));
    bare.push(await timed(() => bareWork(warm, asked)));
  }
  await warm.close();
  for (let pair = 0; pair < pairs; pair++) {
    all.push(await timed(() => play(scenarios)));
    if (pair === 0) continue;
    fresh.push(
      await timed(async () => {
        const db = await PGlite.create();
        await db.close();
      }),
    );
  }
  await server.close();
  return {
    toFresh: median(all) / (scenarios.length * median(fresh)),
    toBare: median(ours) / median(bare),
  };
}

/**
 * Many scenarios in processes of their own: ten times as many, and what a thousand cost besides their own time. V8 gives
 * young objects more and more room, up to 48 MiB, for as long as they keep coming; held small, it hides no leak.
 */
export async function many(pairs) {
  const figures = [];
  for (let pair = 0; pair < pairs; pair++) figures.push([await play(100), await play(1000)]);
  const ratio = (of) => median(figures.map(([hundred, thousand]) => of(thousand, hundred)));
  return {
    tenTimes: ratio((thousand, hundred) => thousand.all / hundred.all),
    memory: ratio((thousand) => thousand.mebibytes / thousand.warm),
    pace: ratio((thousand) => thousand.late / thousand.early),
  };
}

async function play(scenarios) {
  return JSON.parse((await measure(['--max-semi-space-size=2', manyScenarios, String(scenarios)])).printed);
}
