// The script of a worker process. It performs the subtests that the main process sends, one at a time.

import { Worker } from 'node:worker_threads';
import { assertDefined } from '../../../common/base/assert.ts';
import { enableYielding } from '../../../common/base/event-loop.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { postponeOptimization, reduceOptimization } from '../../../common/platform/node/compiler-flags.ts';
import { nodeHost } from '../../../common/platform/node/host.ts';
import { startPglite } from '../../../servers/engine.ts';
import { toEngineLimits } from '../../../servers/postgres/limit-options.ts';
import type { FromWorker, JobResult, SubtestJob, ToWorker, WorkerSetup } from './messages.ts';

const memoryReportMilliseconds = 100;

const sendToParent = assertDefined(process.send, 'a channel to the main process').bind(process);
// The user's code must not see that it has a parent.
Reflect.deleteProperty(process, 'send');

/** A failed send means that the main process has ended, which the watch thread handles. */
function send(message: FromWorker): void {
  sendToParent(message, () => {});
}

type Perform = (job: SubtestJob, stop: AbortController) => Promise<JobResult | null>;

async function load(setup: WorkerSetup): Promise<Perform> {
  postponeOptimization();
  const server = startPglite(toEngineLimits(setup.limits));
  const { importPrograms } = await import('../../../javascript/scope/import-programs.ts');
  const { withModules } = await import('../../../javascript/scope/loaded-module.ts');
  const { loadEntries } = await import('../../../javascript/scope/named-entries.ts');
  const { performJob } = await import('./perform-job.ts');
  const toError = (problem: LocalText) => new Error(problem.en.replace(/\s+/g, ' '));
  const functions = setup.modules.length > 0 ? await importPrograms(setup.modules, toError) : {};
  const entries = await loadEntries(setup.entries, Object.keys(functions), toError);
  await server.startedFromArchive();
  await reduceOptimization();
  const options = { keepsEntries: true };
  return (job, stop) =>
    withModules({ ...functions, ...entries }, true, () => performJob(job, setup, server, stop), options);
}

let perform: Perform | undefined;
let stopJob = new AbortController();

async function handle(message: ToWorker): Promise<void> {
  if (message.kind === 'cancel') {
    stopJob.abort();
  } else if (message.kind === 'setup') {
    perform = await load(message.setup);
    send({ kind: 'ready' });
  } else {
    stopJob = new AbortController();
    // If the main process gets as far as this subtest, it meets the same error, and reports it.
    const result = await assertDefined(perform, 'setup')(message.job, stopJob).catch(() => null);
    send({ kind: 'done', result });
  }
}

// The main process handles a signal to the whole group, and then ends its workers.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
const parentId = Number(process.argv[2]);
new Worker(new URL('./parent-watch.ts', import.meta.url), { workerData: parentId, execArgv: [], env: {} }).unref();
enableYielding(nodeHost);
setInterval(() => send({ kind: 'memory', bytes: nodeHost.residentBytes() }), memoryReportMilliseconds);
process.on('message', (message: ToWorker) => void handle(message));
