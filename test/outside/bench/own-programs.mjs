// Schedules a second of `explore --program`, beside the bare cost of starting the process and resetting the database.
// Runs alone too: `node test/outside/bench/own-programs.mjs [pairs | --short]`. The short form needs no Go.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defaultFaults } from '../../../dist/app/explore-defaults.js';
import { childProgram } from '../../../dist/cli/own-program/child-program.js';
import { startRun } from '../../../dist/explore/free-run/setup.js';
import { setupWithPrograms } from '../../../dist/explore/stateless/program-setup.js';
import { StatelessSearch } from '../../../dist/explore/stateless/stateless-search.js';
import { PgliteServer } from '../../../dist/postgres/pglite/pglite-server.js';
import { loadScenario } from '../../../dist/scenario/load.js';
import { shellWord } from '../../../dist/text/visible.js';
import { median } from './process.mjs';

const path = (name) => fileURLToPath(new URL(name, import.meta.url));
const print = (line) => process.stdout.write(`${line}\n`);
const isShort = process.argv[2] === '--short';
const pairs = isShort ? 1 : Number(process.argv[2] ?? 3);
const goal = 1.5;
const source = readFileSync(path('../../../scenarios/duplicate-900.yaml'), 'utf8');
const base = { source, scenario: loadScenario(source).scenario, branch: null, variant: null, processes: 1 };
const bound = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
const server = new PgliteServer({});

/** The milliseconds and the process starts of an average schedule. */
async function search(command, schedules) {
  const program = childProgram(command, {});
  let starts = 0;
  const start = (host) => {
    starts++;
    return program.start(host);
  };
  const setup = setupWithPrograms(base, new Map([['history', { command, start }]]));
  const running = new StatelessSearch(setup, server, { bound });
  const begun = performance.now();
  while (running.played < schedules && (await running.playNext()));
  if (running.violations.size > 0) throw new Error(`${command} breaks: ${[...running.violations.keys()]}`);
  return { milliseconds: (performance.now() - begun) / running.played, starts: starts / running.played };
}

/** The milliseconds to reset a used database, and to start the program, which exits at the end of its empty input. */
async function floor(command, rounds) {
  const setup = setupWithPrograms(base, new Map());
  const [resets, starts] = [[], []];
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

async function compare(language, command) {
  await search(command, isShort ? 1 : 20);
  const figures = [];
  for (let pair = 0; pair < pairs; pair++) {
    figures.push({ ...(await search(command, isShort ? 2 : 1000)), ...(await floor(command, isShort ? 1 : 15)) });
  }
  const [milliseconds, starts, reset, start] = ['milliseconds', 'starts', 'reset', 'start'].map((key) =>
    median(figures.map((each) => each[key])),
  );
  // A crash or a redelivery after the final restart needs a second process.
  const bare = reset + starts * start;
  const ratio = milliseconds / bare;
  const word = ratio <= goal ? 'within' : 'BEYOND';
  print(
    `${ratio.toFixed(3).padStart(8)}  ${word} ${goal}  a schedule of a ${language} program : its starts and a reset, time`,
  );
  const parts = `${starts.toFixed(2)} starts of ${start.toFixed(1)} ms, a reset of ${reset.toFixed(1)} ms`;
  print(
    `          ${(1000 / milliseconds).toFixed(1)} schedules a second; bare ${(1000 / bare).toFixed(1)} (${parts})`,
  );
}

await compare('Node', [process.execPath, path('../../support/programs/history.mjs')].map(shellWord).join(' '));
if (!isShort) {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-bench-'));
  try {
    const binary = join(folder, 'history');
    const built = spawnSync('go', ['build', '-o', binary, '.'], {
      cwd: path('../../../examples/go'),
      encoding: 'utf8',
    });
    if (built.status === 0) await compare('Go', shellWord(binary));
    else print(`The Go program was not measured: ${built.error?.message ?? built.stderr}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
process.exit(0);
