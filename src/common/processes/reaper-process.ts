// The child process behind `ProcessReaper`. It waits for its standard input to close, then kills the registered
// processes, stops its job and removes its directory. The OS closes that input however inbox-sim exits, even on
// SIGKILL. This process is outside the registered process groups, so it is never frozen with them. Each input line is a
// `ReaperCommand`.

import { createInterface } from 'node:readline';
import { parseJson } from '../model/json.ts';
import {
  type JobReport,
  type ReaperCommand,
  type ReaperConfig,
  type ReaperJob,
  removeFolder,
} from './process-reaper.ts';
import { ProcessTree } from './process-tree.ts';

const config: ReaperConfig = JSON.parse(process.argv[2] ?? '');
const registered = new Map<string, ProcessTree>();
const shutdown = new AbortController();

// A signal sent to every process in a CI job or container must not stop the reaper before inbox-sim exits.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
process.stdout.on('error', () => {});

async function startJob({ module, argument }: NonNullable<ReaperConfig['job']>): Promise<ReaperJob> {
  const job: ReaperJob = (await import(module)).createJob(argument);
  const report: JobReport<unknown> = await job.start(shutdown.signal).then(
    (result) => ({ result }),
    ({ message }: Error) => ({ failure: message }),
  );
  process.stdout.write(`${JSON.stringify(report)}\n`);
  return job;
}

const job = config.job && startJob(config.job);
try {
  for await (const line of createInterface(process.stdin)) {
    // The last line may be truncated.
    const command = parseJson(line) as ReaperCommand | null | undefined;
    if (command && 'keep' in command) registered.set(command.keep.mark, new ProcessTree(command.keep));
    else if (command) registered.delete(command.forget);
  }
} finally {
  shutdown.abort();
  // Windows has already terminated inbox-sim's children, and may have reused their process ids.
  if (process.platform !== 'win32') await Promise.all([...registered.values()].map((tree) => tree.kill()));
  await (await job)?.stop();
  removeFolder(config.folder);
}
// A job that timed out may still have open connections.
process.exit();
