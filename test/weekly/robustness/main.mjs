// Checks that verify gives the same verdicts on a quiet machine, on a busy one, and for a service that pauses.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { Argument, program } from 'commander';
import { stringify } from 'yaml';
import { quoteForPosix } from '../../../src/common/text/visible.ts';
import { sample } from './sample.mjs';

const bin = fileURLToPath(new URL('../../../bin/inbox-sim.js', import.meta.url));
const conditions = ['quiet', 'busy', 'paused'];
const expectedCodes = { buggy: 1, fixed: 0 };
const busyProcesses = 8;
/** None of the services has a lease, and the default would add a minute to each loss. */
const recoveryTimeout = '15s';

const options = program
  .name('npm run test:robustness --')
  .addArgument(new Argument('[conditions...]').choices(conditions).default(conditions))
  .option('--results <folder>', 'keeps each report; a run that has a result there is not repeated', '.robustness')
  .option('--jobs <count>', 'how many services to verify at once', Number, 1)
  .parse()
  .opts();

const children = [];
process.on('SIGINT', () => {
  for (const child of children) child.kill('SIGINT');
  process.exit(130);
});

const listRuns = (condition) =>
  sample.flatMap((entry) =>
    Object.keys(expectedCodes).map((version) => {
      return { entry, version, condition, folder: resolve(options.results, `${condition}-${entry.kind}-${version}`) };
    }),
  );

function readExitCode({ folder }) {
  const file = join(folder, 'exit-code');
  return existsSync(file) ? Number(readFileSync(file, 'utf8')) : null;
}

function writeServiceFile({ entry, version, condition, folder }) {
  const preload = condition === 'paused' ? ['--import', new URL('pause.mjs', import.meta.url).href] : [];
  const command = [process.execPath, ...preload, entry.script].map(quoteForPosix).join(' ');
  const processes = Object.entries(entry[version]).map(([name, args]) => [name, `exec ${command} ${args}`]);
  const env = { PAUSE_SEED: String(sample.indexOf(entry)), PAUSE_STARTS: join(folder, 'starts') };
  mkdirSync(folder, { recursive: true });
  writeFileSync(env.PAUSE_STARTS, '');
  writeFileSync(
    join(folder, 'service.yaml'),
    stringify({
      ...entry.settings,
      'recovery-timeout': recoveryTimeout,
      env,
      processes: Object.fromEntries(processes),
    }),
  );
}

async function verifyService(run) {
  const { entry, version, condition, folder } = run;
  writeServiceFile(run);
  const args = [
    bin,
    'verify',
    'service.yaml',
    '--yes',
    '--budget',
    '10m',
    '--replay',
    entry.replay,
    ...(entry.flags ?? []),
  ];
  const start = performance.now();
  const child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  children.push(child);
  const [out, errors, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  writeFileSync(join(folder, 'report.txt'), out + errors);
  // An interrupted run has no result, and is repeated.
  if (code !== null && code < 128) writeFileSync(join(folder, 'exit-code'), String(code));
  console.error(
    `${condition} ${entry.kind} ${version}: exit ${code} in ${Math.round((performance.now() - start) / 1000)} s`,
  );
}

/**
 * Starts a process that spins until its standard input closes. Linux may share the CPU between sessions, so each process
 * needs its own to compete with the service.
 */
function startBusyProcess() {
  const script = "process.stdin.on('end', process.exit).resume(); (function spin() { setImmediate(spin); })();";
  return spawn(process.execPath, ['-e', script], { stdio: ['pipe', 'ignore', 'ignore'], detached: true });
}

async function runCondition(condition) {
  const queue = listRuns(condition).filter((run) => readExitCode(run) === null);
  const load = Array.from({ length: condition === 'busy' ? busyProcesses : 0 }, startBusyProcess);
  const work = async () => {
    while (queue.length > 0) await verifyService(queue.shift());
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
  for (const child of load) child.stdin.end();
}

/** Prints a condition's totals, and returns whether they are acceptable. */
function printTotals(condition) {
  const runs = listRuns(condition);
  const right = runs.filter((run) => readExitCode(run) === expectedCodes[run.version]).length;
  const wrong = runs.filter((run) => readExitCode(run) === 1 - expectedCodes[run.version]).length;
  const undecided = runs.length - right - wrong;
  console.log(`${condition}: ${right} right, ${wrong} wrong, ${undecided} without a verdict`);
  return wrong === 0 && undecided <= (condition === 'quiet' ? 0 : runs.length / 5);
}

const [chosen] = program.processedArgs;
for (const condition of chosen) await runCondition(condition);
console.log('Exit codes of the buggy and the fixed version, which should be 1 and 0:');
const rows = sample.map((entry) => {
  const codes = (condition) =>
    listRuns(condition)
      .filter((run) => run.entry === entry)
      .map(readExitCode)
      .join(' ');
  return [entry.kind, { service: entry.name, ...Object.fromEntries(chosen.map((name) => [name, codes(name)])) }];
});
console.table(Object.fromEntries(rows));
process.exitCode = chosen.map(printTotals).every(Boolean) ? 0 : 1;
