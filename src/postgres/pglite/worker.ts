// The entry point of PGlite's worker thread. A statement blocks its thread until it ends, so PGlite runs here, and the
// main thread stays free to handle Ctrl-C and terminate the worker.

import { platform } from '#platform';
import { readArchive, readWaitOffset } from './archive.js';
import { Backend } from './backend.js';
import { Instance } from './instance.js';
import {
  serialiseError,
  type WorkerReply,
  type WorkerRequest,
  type WorkerStart,
  type WorkerStarted,
} from './worker-messages.js';

const parent = await platform.parentThread();
const { useArchive, limits, module } = parent.data as WorkerStart;

const started = start();
parent.onMessage((request) => void handleRequest(request as WorkerRequest));

async function handleRequest({ id, method, args }: WorkerRequest): Promise<void> {
  let reply: WorkerReply;
  try {
    const { instance } = await started;
    // The caller's types have checked the method and its arguments against Instance.
    const call = instance[method] as (...values: readonly unknown[]) => unknown;
    reply = { id, kind: 'done', value: call.apply(instance, [...args]) };
  } catch (error) {
    reply = { id, kind: 'failed', failure: serialiseError(error) };
  }
  parent.post(reply);
}

/** Keeps no reference to the archive, so its memory is freed after the start. */
async function start(): Promise<{ instance: Instance; fromArchive: boolean }> {
  const archive = useArchive ? readArchive() : null;
  const open = async (from: typeof archive) =>
    new Instance(await Backend.start(from, readWaitOffset(), module), from !== null, limits);
  if (archive) {
    try {
      return { instance: await open(archive), fromArchive: true };
    } catch {
      // The archive is damaged: fall back to initdb.
    }
  }
  return { instance: await open(null), fromArchive: false };
}

void started.then(
  ({ instance, fromArchive }) => {
    const value: WorkerStarted = { fromArchive, module: instance.backend.waitDetector.module };
    parent.post({ id: 0, kind: 'done', value } satisfies WorkerReply);
  },
  (error: unknown) => parent.post({ id: 0, kind: 'failed', failure: serialiseError(error) } satisfies WorkerReply),
);
