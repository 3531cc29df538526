// The entry point of PGlite's worker thread. A statement blocks its thread until it ends, so PGlite runs here, and the
// main thread stays free to handle Ctrl-C and terminate the worker.

import { platform } from '#platform';
import type { ParentThread } from '../../../common/platform/platform.ts';
import { compilePostgres } from '../backends/load-pglite.ts';
import { createArchive, readArchive, startCluster } from './archive.ts';
import { Instance } from './instance.ts';
import {
  serializeError,
  type WorkerCall,
  type WorkerReply,
  type WorkerRequest,
  type WorkerStart,
  type WorkerStarted,
} from './worker-messages.ts';

type StartupPromise = Promise<WorkerStarted & { readonly instance: Instance }>;

// No top-level await: a browser runs this file as a classic script.
void platform.parentThread().then((parent) => {
  const started = start(parent.data as WorkerStart);
  void started.then(
    ({ fromArchive }) => {
      const value: WorkerStarted = { fromArchive };
      parent.post({ id: 0, kind: 'done', value } satisfies WorkerReply);
    },
    (error: unknown) => parent.post({ id: 0, kind: 'failed', failure: serializeError(error) } satisfies WorkerReply),
  );
  parent.onMessage((request) => void handleRequest(parent, started, request as WorkerRequest));
});

async function handleRequest(parent: ParentThread, started: StartupPromise, request: WorkerRequest): Promise<void> {
  const { id, preparations } = request;
  let reply: WorkerReply;
  try {
    const { instance } = await started;
    for (const preparation of preparations) callMethod(instance, preparation);
    reply = { id, kind: 'done', value: callMethod(instance, request) };
  } catch (error) {
    reply = { id, kind: 'failed', failure: serializeError(error) };
  }
  parent.post(reply);
}

function callMethod(instance: Instance, { method, args }: WorkerCall): unknown {
  // The caller's types have checked the method and its arguments against Instance.
  const call = instance[method] as (...values: readonly unknown[]) => unknown;
  return call.apply(instance, [...args]);
}

async function start({ useArchive, limits }: WorkerStart): StartupPromise {
  const compiling = platform.reuseWasm(compilePostgres);
  const archive = useArchive ? readArchive() : null;
  const module = await compiling;
  const open = async (archiveBytes: Uint8Array) => new Instance(await startCluster(module, archiveBytes), limits);
  if (archive) {
    try {
      return { instance: await open(archive), fromArchive: true };
    } catch {
      // The archive is damaged: fall back to initdb.
    }
  }
  return { instance: await open(await createArchive()), fromArchive: false };
}
