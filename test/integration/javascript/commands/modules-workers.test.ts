import { spawn, spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { bin } from '../../../support/built.ts';
import { type CliResult, cli, ended, inFolder, plain } from '../../../support/cli.ts';
import { withWorkersAhead } from '../../../support/modules/workers.ts';
import { writeFiles } from '../../../support/write-files.ts';

const createScenario = (survives: string) => `
id: payments
databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text PRIMARY KEY, at timestamptz DEFAULT now());
      CREATE TABLE errors (code text);
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing: { program: handler, database: shop, group: billing }
invariants:
  - once-per-fact: { table: shop.payments, fact: event_id, topic: orders }
survives: ${survives}
steps:
  - run: { process: billing, until: idle }
`;

const createHandler = (onError: string, topLevel = '') => `${topLevel}
export const billing = ({ pool }) => async ({ value, commitOffset }) => {
  try {
    await pool.query('INSERT INTO payments VALUES ($1) ON CONFLICT DO NOTHING', [value.event_id]);
  } catch (error) {
    ${onError}
  }
  await commitOffset();
};`;

const logFullDisk = "if (error.code === '53100') await pool.query('INSERT INTO errors VALUES ($1)', [error.code]);";
const marksProcess = `import { existsSync, writeFileSync } from 'node:fs';
const isWorker = existsSync('main');
writeFileSync(isWorker ? \`worker-\${process.pid}\` : 'main', '');`;

/** One turn takes long, as on a busy machine. */
const stallsOnce = `${marksProcess}
const wait = Atomics.wait.bind(Atomics, new Int32Array(new SharedArrayBuffer(4)), 0, 0);
const stalls = isWorker ? [] : [2000];`;

const files = {
  'short.yaml': createScenario('[duplicates, outages, replay]'),
  'all.yaml': createScenario('all'),
  // Only `outages` reaches this write, so the subtests after it start from other facts.
  'logs.mjs': createHandler(`${logFullDisk} throw error;`),
  'drops.mjs': createHandler("if (error.code !== '53100') throw error;"),
  'marks.mjs': createHandler('throw error;', marksProcess),
  'stalls.mjs': createHandler('throw error;', stallsOnce).replace('try {', 'wait(stalls.pop() ?? 0); try {'),
  'spins.mjs': createHandler('throw error;', `${marksProcess} while (isWorker);`),
  'refuses.mjs': createHandler('throw error;', `${marksProcess} if (isWorker) throw new Error('the port is taken');`),
};

function withFiles<T>(use: (run: (command: string) => Promise<CliResult>, cwd: string) => Promise<T>): Promise<T> {
  return inFolder((cwd) => {
    writeFiles(cwd, files);
    return use((command) => cli(`explore ${command}`.split(' '), { cwd }), cwd);
  });
}

test('a pass includes what the code has shown in a worker', () =>
  withFiles(async (run) => {
    const command = 'short.yaml --module logs.mjs --faults none';
    const { result, adoptedCount } = await withWorkersAhead(() => run(`${command} --workers 2`));
    expect(result).toEqual(await run(command));
    expect([result.code, adoptedCount > 1]).toEqual([0, true]);
  }));

test('a failure that a worker finds has the same counterexample and token', { tags: 'slow' }, () =>
  withFiles(async (run) => {
    const command = 'short.yaml --module drops.mjs --faults none --format json';
    const { result } = await withWorkersAhead(() => run(`${command} --workers 3`));
    expect(result).toEqual(await run(command));
    expect(result.code).toBe(1);
  }),
);

test('a budget of schedules stops the subtests of a worker at the same point', { tags: 'slow' }, () =>
  withFiles(async (run) => {
    const command = 'all.yaml --module logs.mjs --budget 3';
    const { result, adoptedCount } = await withWorkersAhead(() => run(`${command} --workers 2`));
    expect(result).toEqual(await run(command));
    expect([result.code, adoptedCount > 1]).toEqual([3, true]);
  }),
);

test('the library cannot send a function to a worker', async () => {
  const searching = exploreScenario(
    { yaml: files['short.yaml'] },
    { programs: { billing: () => () => {} }, workers: 2 },
  );
  await expect(searching).rejects.toThrow(/^workers cannot be used with programs/);
});

test('a module is imported once by default', () =>
  withFiles(async (run, cwd) => {
    const { result } = await withWorkersAhead(() => run('short.yaml --module marks.mjs --faults none'));
    expect([result.code, listWorkers(cwd)]).toEqual([0, []]);
  }));

test('says why a search has fewer workers than it was given', () =>
  withFiles(async (run) => {
    const inline = await run('duplicate-900 --faults none --workers 2');
    expect(inline.err).toBe('inbox-sim: the search had one worker, because only --entry and --module use more\n');
    const command = 'short.yaml --module logs.mjs --faults none --workers 4 --memory-limit 900';
    const { code, err } = (await withWorkersAhead(() => run(command))).result;
    expect([code, err]).toEqual([
      0,
      'inbox-sim: there was memory for 1 of 4 workers; --memory-limit covers all of them together\n',
    ]);
  }));

test('a worker that cannot load the code ends the search without a verdict', { tags: 'slow' }, () =>
  withFiles(async (run) => {
    const { result } = await withWorkersAhead(() => run('short.yaml --module refuses.mjs --faults none --workers 2'));
    expect([result.code, result.out]).toEqual([3, '']);
    expect(result.err).toMatch(/a worker of the search ended unexpectedly \(exit code 1\).*the port is taken/s);
  }),
);

test('a worker may report its files, as under node --watch', { tags: 'slow' }, () =>
  withFiles(async (run) => {
    vi.stubEnv('WATCH_REPORT_DEPENDENCIES', '1');
    const command = 'short.yaml --module logs.mjs --faults none --workers 2';
    const { result, adoptedCount } = await withWorkersAhead(() => run(command)).finally(vi.unstubAllEnvs);
    expect([result.code, adoptedCount > 1]).toEqual([0, true]);
  }),
);

function listWorkers(folder: string): number[] {
  return readdirSync(folder).flatMap((name) =>
    name.startsWith('worker-') ? Number(name.slice('worker-'.length)) : [],
  );
}

/** In a container, nothing may collect an orphan that has ended. */
function isRunning(processId: number): boolean {
  return /^\s*[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', String(processId)], { encoding: 'utf8' }).stdout);
}

describe('no worker outlives the command', { tags: ['posix', 'slow'] }, () => {
  /** Starts a search that takes minutes, and calls `interfere` once its worker has imported the module. */
  const interrupt = (module: string, interfere: (command: number, worker: number) => unknown) =>
    withFiles(async (_, cwd) => {
      const args = `explore all.yaml --module ${module} --processes 3 --max-faults 3 --workers 2`.split(' ');
      const command = spawn(process.execPath, [bin, ...args], { cwd, env: plain, detached: true });
      const end = ended(command);
      try {
        await vi.waitUntil(() => listWorkers(cwd).length > 0, { timeout: 60_000 });
        const [worker = 0] = listWorkers(cwd);
        await interfere(Number(command.pid), worker);
        const result = await end;
        await vi.waitUntil(() => !isRunning(worker), { timeout: 10_000 });
        return result;
      } finally {
        command.kill('SIGKILL');
      }
    });

  test('after a signal to the command and then to its group, as from `timeout`', async () => {
    const { code, out, err } = await interrupt('marks.mjs', async (command) => {
      process.kill(command, 'SIGTERM');
      await new Promise((resolve) => setTimeout(resolve, 10));
      process.kill(-command, 'SIGTERM');
    });
    expect([code, err.includes('worker')]).toEqual([143, false]);
    expect(out).toContain('payments · module billing');
  });

  test('after a signal that follows a slow turn', async () => {
    const { code, out } = await interrupt('stalls.mjs', (command) => process.kill(command, 'SIGTERM'));
    expect([code, out]).toEqual([143, expect.stringContaining('payments · module billing')]);
  });

  test('after the command is killed, even in an endless loop', async () => {
    const result = await interrupt('spins.mjs', (command) => process.kill(command, 'SIGKILL'));
    expect(result).toMatchObject({ signal: 'SIGKILL', out: '' });
  });

  test('and a killed one is an error', async () => {
    const { code, out, err } = await interrupt('marks.mjs', (_, worker) => process.kill(worker, 'SIGKILL'));
    expect([code, out]).toEqual([3, '']);
    expect(err).toContain('a worker of the search ended unexpectedly (signal SIGKILL)');
  });
});
