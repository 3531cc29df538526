// Both ends of the channel between the simulator's worker and PostgreSQL's worker.

import type { ParentThread, Thread, ThreadListener } from '../../../common/platform/platform.ts';
import { asset, assets, manifest } from './files.ts';
import { type Assets, type EndReason, SimulatorStopped } from './messages.ts';
import { scope, startSandboxed } from './sandbox.ts';

/** Each message carries the assets that the worker does not have yet. */
interface ToPostgres {
  readonly message: unknown;
  readonly added: Assets | null;
}

type FromPostgres = { readonly message: unknown } | { readonly ended: EndReason };

export function startPostgresThread(data: unknown, listener: ThreadListener): Thread {
  let sentAssetCount = 0;
  const wrap = (message: unknown): ToPostgres => {
    const added = assets.size > sentAssetCount ? new Map([...assets].slice(sentAssetCount)) : null;
    sentAssetCount = assets.size;
    return { message, added };
  };
  const fail = (reason: EndReason) => {
    worker.terminate();
    listener.onError(new SimulatorStopped(reason));
  };
  const worker = startSandboxed(asset('postgres.js'), { manifest, ...wrap(data) }, fail);
  worker.onmessage = ({ data: reply }: MessageEvent<FromPostgres>) =>
    'ended' in reply ? fail(reply.ended) : listener.onMessage(reply.message);
  return {
    post: (message) => worker.postMessage(wrap(message)),
    keepAlive: () => {},
    terminate: async () => worker.terminate(),
  };
}

/**
 * Connects the PostgreSQL worker to the simulator, and adds its initial files to `assets`. Call this only in that
 * worker.
 */
export function connectToSimulator(): ParentThread {
  return {
    data: unwrap(scope.startData as ToPostgres),
    post: (message) => scope.postMessage({ message } satisfies FromPostgres),
    onMessage: (listener) => {
      scope.onmessage = ({ data }) => listener(unwrap(data));
    },
  };
}

function unwrap({ message, added }: ToPostgres): unknown {
  for (const [name, bytes] of added ?? []) assets.set(name, bytes);
  added?.clear();
  return message;
}

/** Asks the simulator to terminate this worker. That works in the middle of a statement too. */
export function endThisThread(reason: EndReason): never {
  scope.postMessage({ ended: reason } satisfies FromPostgres);
  throw new SimulatorStopped(reason);
}
