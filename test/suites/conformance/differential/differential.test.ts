import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeHost } from '../../../../src/common/platform/node/host.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { openPostgres } from '../../../../src/servers/postgres/server/open-postgres.ts';
import { type EmbeddedServer, sharedServer } from '../../../support/embedded-server.ts';
import { compoundWaits } from '../../../support/random-schedules/compound.ts';
import { schedules } from '../../../support/random-schedules/schedule.ts';
import { openServer } from '../../../support/server.ts';
import { compare, emptyTally } from './compare.ts';
import { fixed, scheduleOf } from './fixed.ts';
import { Player } from './player.ts';

/**
 * The number of random schedules and their seed: by default a few fixed ones. `npm run test:differential` draws many more.
 */
const count = Number(process.env.INBOX_SIM_SCHEDULES ?? 40);
const seed = Number(process.env.INBOX_SIM_SEED ?? 1);
const longestMilliseconds = 24 * 3_600_000;

let embedded: EmbeddedServer;
let servers: { readonly ours: DatabaseServer; readonly real: DatabaseServer };
let players: { readonly ours: Player; readonly real: Player };
beforeAll(async () => {
  embedded = await sharedServer();
  // For the server, all schedules are one scenario.
  const limits = { scenarioMilliseconds: longestMilliseconds };
  servers = {
    ours: openServer({ limits }),
    real: await openPostgres(embedded.url, { host: nodeHost, limits }),
  };
  players = { ours: new Player(servers.ours), real: new Player(servers.real) };
});
afterAll(async () => {
  await servers.ours.close();
  await servers.real.close();
});

describe('the embedded engine and a server give the same replies', () => {
  it.each(fixed)('%s', async (_what, steps) => {
    expect(await compare(scheduleOf(steps), players.ours, players.real, emptyTally())).toBe(null);
  });

  it.each(compoundWaits)('in a wait, %s', { tags: 'slow' }, async (_what, steps) => {
    const ours = await players.ours.play(scheduleOf(steps));
    expect(ours).toEqual(await players.real.play(scheduleOf(steps)));
    expect(ours.lines).toContainEqual(expect.stringContaining('blocked by'));
  });

  it(`${count} schedules`, { tags: 'slow', timeout: longestMilliseconds }, async () => {
    const tally = emptyTally();
    let isShrinking = false;
    const property = fc.property(schedules, async (schedule) => {
      const found = await compare(schedule, players.ours, players.real, tally);
      if (tally.schedules % 500 === 0) process.stderr.write(`${tally.schedules} of ${count} schedules\n`);
      if (found && !isShrinking) process.stderr.write(`Shrinking this difference:\n${found}\n`);
      if (!found) return;
      isShrinking = true;
      const steps = schedule.map(({ session, text }) => `${session} ${text}`);
      throw new Error([found, ...steps].join('\n'));
    });
    await fc.assert(property, { numRuns: count, seed });
    console.log(JSON.stringify({ seed, ...tally }));
    // The test would prove nothing if no statement waited, or if chance decided most schedules.
    expect(tally.blocked).toBeGreaterThanOrEqual(Math.floor(count / 10));
    expect(tally.leftOpen).toBeLessThan(Math.max(count / 10, 5));
  });
});
