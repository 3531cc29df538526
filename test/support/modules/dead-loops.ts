// Services whose loop ends at its first error. `exits` is what Node then does; a conformance test checks that.

interface DeadLoop {
  /** Defines `pool`. It may use `pg` and `ignore`. */
  readonly setup: string;
  readonly exits: boolean;
}

const openPool = (options: string) => `
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, idleTimeoutMillis: 1000, ${options} });
  pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
  await Promise.all([pool.connect(), pool.connect()]).then((clients) => clients.map((client) => client.release()));`;

const openClient = `
  const client = new pg.Client(process.env.DATABASE_URL).on('error', ignore);
  await client.connect();`;

const openSweepingPool = (min: number) => `const pool = require('sweeping-pool')(pg, ${min});`;

const ping = (milliseconds: number) =>
  `setInterval(() => pool.query('SELECT 1').catch(ignore), ${milliseconds}).unref();`;

export const deadLoops: Readonly<Record<string, DeadLoop>> = {
  'an ordinary pool': { setup: openPool(''), exits: true },
  'a pool with a minimum': { setup: openPool('min: 2'), exits: false },
  'a pool without an idle timeout': { setup: openPool('idleTimeoutMillis: 0'), exits: false },
  'a pool that allows an exit': { setup: openPool('min: 2, allowExitOnIdle: true'), exits: true },
  'a sweeping pool': { setup: openSweepingPool(0), exits: true },
  'a sweeping pool with a minimum': { setup: openSweepingPool(1), exits: false },
  'a client of its own': { setup: openPool('') + openClient, exits: false },
  'an unreferenced client': { setup: `${openPool('')}${openClient} client.unref();`, exits: true },
  'a long timer': { setup: `${openPool('')} sleep(86_400_000);`, exits: false },
  'an unreferenced timer': { setup: `${openPool('')} sleep(86_400_000, 0, { ref: false });`, exits: true },
  'a timeout signal': { setup: `${openPool('')} AbortSignal.timeout(86_400_000);`, exits: true },
  'a frequent unreferenced query': { setup: openPool('') + ping(300), exits: false },
  'a rare unreferenced query': { setup: openPool('') + ping(60_000), exits: true },
};

/** The loop reuses its connection after an error, so that the pool still has it. */
export function writeDeadLoop(setup: string): string {
  return `${setup}
    try {
      for (; ; await sleep(1000)) {
        const used = await pool.connect();
        await used.query('UPDATE jobs SET done = true WHERE NOT done').finally(() => used.release());
      }
    } catch {}`;
}
