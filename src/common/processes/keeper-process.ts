// The process of a `Keeper`. It waits until its standard input ends, and then kills the kept processes, stops its job and
// removes the folders. The system closes that input however inbox-sim ends, even by SIGKILL. This process is in none of
// the kept process groups, so it is never frozen with them. Each line of input is a `KeeperOrder`.

import { createInterface } from 'node:readline';
import { parseOrNull } from '../model/json.js';
import { type JobReport, type KeeperJob, type KeeperOrder, type KeeperPlan, removeFolder } from './keeper.js';
import { ProcessTree } from './process-tree.js';

const plan: KeeperPlan = JSON.parse(process.argv[2] ?? '');
const kept = new Map<string, { readonly tree: ProcessTree; readonly folder: string | null }>();
const ending = new AbortController();

// A signal to all processes of a CI job or a container must not end the keeper before inbox-sim.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
process.stdout.on('error', () => {});

async function startJob({ module, argument }: NonNullable<KeeperPlan['job']>): Promise<KeeperJob> {
  const job: KeeperJob = (await import(module)).createJob(argument);
  const report: JobReport<unknown> = await job.start(ending.signal).then(
    (result) => ({ result }),
    ({ message }: Error) => ({ failure: message }),
  );
  process.stdout.write(`${JSON.stringify(report)}\n`);
  return job;
}

const job = plan.job && startJob(plan.job);
try {
  for await (const line of createInterface(process.stdin)) {
    // The last line may be cut short.
    const order = parseOrNull(line) as KeeperOrder | null;
    if (order && 'keep' in order)
      kept.set(order.keep.mark, { tree: new ProcessTree(order.keep), folder: order.folder });
    else if (order) kept.delete(order.forget);
  }
} finally {
  ending.abort();
  // Windows has ended the children of inbox-sim by now, and may have given their ids to other processes.
  if (process.platform !== 'win32') await Promise.all([...kept.values()].map(({ tree }) => tree.kill()));
  await (await job)?.stop();
  for (const { folder } of [...kept.values(), plan]) removeFolder(folder);
}
