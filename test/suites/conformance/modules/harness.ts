// Runs a generated program as a module, and in plain Node on a native PostgreSQL server. Both must observe the same.

import { inspect } from 'node:util';
import pg from 'pg';
import { expect } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { exploreScenario, type ProgramContext, runScenario } from '../../../../src/index.ts';
import { sharedServer } from '../../../support/embedded-server.ts';

type ProbeContext = Pick<ProgramContext, 'pool' | 'connectionString'>;

/** A piece of a program. What it returns or throws is compared, so that must not depend on real time. */
export interface Probe {
  /** Says what was generated. */
  readonly name: string;
  run(context: ProbeContext): unknown;
}

/** Returns an integer from 0 to `count - 1`. */
export type Random = (count: number) => number;
export type ProbeGenerator = (random: Random) => Probe;

/** `search` goes through the reply cache, and `server` uses `--postgres URL`. */
type Target = 'run' | 'search' | 'server';

export interface ComparisonOptions {
  readonly schema?: string;
  /** The SQLSTATEs of invalid SQL that the probes cause. */
  readonly expectedErrors?: readonly string[];
  readonly targets?: readonly Target[];
}

const database = 'module_probes';

export function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[random(items.length)] as Item;
}

/** INBOX_SIM_SEED sets the first seed, and INBOX_SIM_PROGRAMS their number. */
export function listSeeds(defaultCount: number): number[] {
  const { INBOX_SIM_SEED = 1, INBOX_SIM_PROGRAMS = defaultCount } = process.env;
  return Array.from({ length: Number(INBOX_SIM_PROGRAMS) }, (_, index) => Number(INBOX_SIM_SEED) + index);
}

/** Draws `count` probes from each generator, in a random order. */
export function generateProgram(seed: number, generators: readonly ProbeGenerator[], count: number): Probe[] {
  const random = seededRandom(seed);
  const probes: Probe[] = [];
  for (const generate of generators)
    for (let drawn = 0; drawn < count; drawn++) probes.splice(random(probes.length + 1), 0, generate(random));
  return probes;
}

export function show(value: unknown): string {
  return inspect(value, { depth: null, breakLength: Number.POSITIVE_INFINITY, compact: true });
}

async function observe(probes: readonly Probe[], context: ProbeContext): Promise<string[]> {
  const observations: string[] = [];
  for (const probe of probes) {
    try {
      observations.push(`${probe.name} returns ${show(await probe.run(context))}`);
    } catch (error) {
      observations.push(`${probe.name} throws ${Object(error).code} ${error}`);
    }
  }
  return observations;
}

async function observeInNode(probes: readonly Probe[], schema: string): Promise<string[]> {
  const server = await sharedServer();
  await server.ask(`CREATE DATABASE ${database}`);
  const connectionString = server.url.replace(/postgres$/, database);
  const pool = new pg.Pool({ connectionString }).on('error', () => {});
  const { TZ } = process.env;
  process.env.TZ = 'UTC';
  try {
    await server.ask(`ALTER DATABASE ${database} SET TimeZone = 'UTC'; ${schema}`, database);
    return await observe(probes, { pool, connectionString });
  } finally {
    if (TZ === undefined) delete process.env.TZ;
    else process.env.TZ = TZ;
    await pool.end();
    await server.ask(`DROP DATABASE ${database} WITH (FORCE)`);
  }
}

/** A search runs the program many times. This returns its first complete run. */
async function observeInModule(probes: readonly Probe[], yaml: string, target: Target): Promise<string[] | undefined> {
  const runs: string[][] = [];
  const programs = { prober: (context: ProbeContext) => async () => void runs.push(await observe(probes, context)) };
  if (target === 'search') await exploreScenario({ yaml }, { programs, faults: [], quick: true });
  else await runScenario({ yaml }, { programs, ...(target === 'server' && { postgres: (await sharedServer()).url }) });
  return runs[0];
}

export async function expectSameAsNode(probes: readonly Probe[], options: ComparisonOptions = {}): Promise<void> {
  const { schema = 'CREATE TABLE t (id int)', expectedErrors, targets = ['run'] } = options;
  const yaml = JSON.stringify({
    id: 'probes',
    databases: { [database]: { schema } },
    processes: { prober: { program: 'endpoint', database, 'expected-errors': expectedErrors } },
    invariants: [{ name: 'none', sql: 'SELECT WHERE false', message: 'none', when: 'eventually' }],
    steps: [{ run: 'prober', request: { id: 1 } }],
  });
  const expected = await observeInNode(probes, schema);
  for (const target of targets) expect.soft(await observeInModule(probes, yaml, target), target).toEqual(expected);
}
