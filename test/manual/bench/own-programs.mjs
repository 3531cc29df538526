// One schedule of `explore --program`. Its floor is a database reset, the starts of the program and its own statements.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { defaultFaults } from '../../../src/common/model/fault.ts';
import { startRun } from '../../../src/explore/free-run/setup.ts';
import { setupWithPrograms } from '../../../src/explore/stateless/program-setup.ts';
import { StatelessSearch } from '../../../src/explore/stateless/stateless-search.ts';
import { PgliteServer } from '../../../src/servers/postgres/pglite/pglite-server.ts';
import { childProgram } from '../../../src/simulator/commands/external-handler/child-program.ts';
import { closeHandlerLauncher } from '../../../src/simulator/commands/external-handler/handler-launcher.ts';
import { builtInSchemas } from '../../../src/simulator/programs/schemas.ts';
import { loadValidScenario } from './load.mjs';
import { median, pathOf, timed } from './process.mjs';
import { goCommand, nodeCommand } from './programs.mjs';

const source = readFileSync(pathOf('../../../scenarios/duplicate-900.yaml'), 'utf8');
const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };
const bound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
const server = new PgliteServer({});

/** Adds a list to `connections` for each connection to `host`, with a function that repeats each of its statements. */
function recording(host, connections) {
  const connect = () => {
    const session = host.connect();
    const calls = [];
    connections.push(calls);
    const record = (method, repeat) => {
      const call = session[method].bind(session);
      session[method] = async (...args) => {
        const reply = await call(...args);
        // A fault may have kept a failed statement from PostgreSQL.
        if (reply.kind === 'done') calls.push((direct) => repeat(direct, ...args));
        return reply;
      };
    };
    record('describe', (direct, statement, types) => direct.describe(statement, types));
    record('execute', (direct, sent) => direct.execute(sent.statement, sent.parameters, sent.parameterTypes));
    return session;
  };
  return { database: host.database, connect };
}

/** Plays at most `most` schedules. Returns their time, and the starts and connections of the program in each. */
async function search(command, most) {
  const program = childProgram(command, {});
  const schedules = [];
  const start = (host) => {
    schedules.at(-1).starts++;
    return program.start(recording(host, schedules.at(-1).connections));
  };
  const setup = setupWithPrograms(base, new Map([['history', { command, start }]]));
  const running = new StatelessSearch(setup, server, { bound });
  const milliseconds = await timed(async () => {
    do schedules.push({ starts: 0, connections: [] });
    while ((await running.runNext()) && schedules.length < most);
  });
  await closeHandlerLauncher();
  if (running.violations.size > 0) throw new Error(`${command} breaks: ${[...running.violations.keys()]}`);
  return { milliseconds, schedules };
}

/** The milliseconds to reset a used database, and to start the program, which exits at the end of its empty input. */
async function resetAndStart(command, rounds) {
  const setup = setupWithPrograms(base, new Map());
  const resets = [];
  const starts = [];
  let run = await startRun(setup, server);
  for (let round = 0; round < rounds; round++) {
    await run.take({ actor: 'publisher', action: 'step', fault: null });
    await run.drain();
    const begun = performance.now();
    run = await startRun(setup, server);
    const reset = performance.now();
    const [code] = await once(spawn(command, { shell: true, stdio: 'ignore' }), 'exit');
    if (code !== 0) throw new Error(`${command} exited with ${code}`);
    resets.push(reset - begun);
    starts.push(performance.now() - reset);
  }
  return { reset: median(resets), start: median(starts) };
}

/** The milliseconds that the recorded statements take in the embedded PostgreSQL, without the port and the engine. */
async function replay(schedules) {
  let milliseconds = 0;
  for (const { connections } of schedules) {
    await server.reset();
    const database = await server.createDatabase('history', builtInSchemas.history.sql);
    for (const calls of connections) {
      const session = database.driverSession('history');
      milliseconds += await timed(async () => {
        for (const call of calls) await call(session);
      });
      await session.close();
    }
  }
  return milliseconds;
}

async function compare(figure, command, { isShort, repeat }) {
  if (!isShort) await search(command, 20);
  return repeat(async () => {
    const { milliseconds, schedules } = await search(command, isShort ? 2 : Number.POSITIVE_INFINITY);
    const { reset, start } = await resetAndStart(command, isShort ? 1 : 15);
    // A crash or the final restart needs another process.
    const starts = schedules.reduce((sum, schedule) => sum + schedule.starts, 0);
    const floor = schedules.length * reset + starts * start + (await replay(schedules));
    return { [figure]: [milliseconds / schedules.length, floor / schedules.length] };
  });
}

export function nodeProgram(plan) {
  return compare('own-node', nodeCommand, plan);
}

/** Gives no result without Go. */
export function goProgram(plan) {
  const command = goCommand();
  return command === null ? [] : compare('own-go', command, plan);
}
