import { platform } from '#platform';
import { readArchive, readWaitOffset } from './archive.js';
import { Backend } from './backend.js';
import { Instance } from './instance.js';
import {
  failureOf,
  type WorkerReply,
  type WorkerRequest,
  type WorkerStart,
  type WorkerStarted,
} from './worker-messages.js';

/**
 * PGlite's thread. A statement occupies its thread from beginning to end, so that the main thread has to be another
 * one: it can then answer Ctrl-C and end the worker.
 */
const parent = await platform.parentThread();
const { useArchive, bounds, module } = parent.data as WorkerStart;

const started = start();
parent.onMessage((request) => void answer(request as WorkerRequest));

async function answer({ id, method, args }: WorkerRequest): Promise<void> {
  let reply: WorkerReply;
  try {
    const { instance } = await started;
    // The methods and their arguments were checked against Instance where the request was made.
    const call = instance[method] as (...values: readonly unknown[]) => unknown;
    reply = { id, kind: 'done', value: call.apply(instance, [...args]) };
  } catch (error) {
    reply = { id, kind: 'failed', failure: failureOf(error) };
  }
  parent.post(reply);
}

/** Keeps no hold of the archive's bytes: they are needed only while the server starts. */
async function start(): Promise<{ instance: Instance; fromArchive: boolean }> {
  const archive = useArchive ? readArchive() : null;
  const open = async (from: typeof archive) =>
    new Instance(await Backend.start(from, readWaitOffset(), module), from !== null, bounds);
  if (archive) {
    try {
      return { instance: await open(archive), fromArchive: true };
    } catch {
      // An archive that is damaged is as good as none: initdb makes everything anew.
    }
  }
  return { instance: await open(null), fromArchive: false };
}

void started.then(
  ({ instance, fromArchive }) => {
    const value: WorkerStarted = { fromArchive, module: instance.backend.waits.module };
    parent.post({ id: 0, kind: 'done', value } satisfies WorkerReply);
  },
  (error: unknown) => parent.post({ id: 0, kind: 'failed', failure: failureOf(error) } satisfies WorkerReply),
);
