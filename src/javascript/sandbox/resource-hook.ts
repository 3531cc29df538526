// Reports the real asynchronous resources that a program creates, and that no guard has refused.

import { AsyncResource, createHook } from 'node:async_hooks';
import { refuse, workerResource } from './guards.ts';
import { wrapFunction } from './patches.ts';
import { running } from './sandbox.ts';

/** Node's native resources have upper-case names. */
const realResource = /^(?:Timeout|Immediate|[A-Z\d_]+)$/;
/** These do nothing by themselves, and a guard refuses their use, with a better name. */
const passiveResource = /^(?:PROMISE|(?:WRITE|TTY|PIPE|TCP|TLS|UDP|PROCESS)WRAP|DNSCHANNEL|DIRHANDLE)$/;

/** `onStray` is called if the resource may call the program back, outside a turn. */
export function createResourceHook(onStray: () => void) {
  const report = (type: string) => {
    running.sandbox?.reportRealResource(type);
    onStray();
  };
  return createHook({
    init(_id, type, _trigger, resource: Record<string, unknown>) {
      if (type === 'PROMISE' || !running.sandbox || !realResource.test(type) || passiveResource.test(type)) return;
      // It only carries a context, as in the streams of a newer Node.
      if (running.sandbox.isEntry && resource instanceof AsyncResource) return;
      if (type === 'WORKER') {
        running.sandbox.reportRealResource(workerResource);
        resource.startThread = () => refuse(workerResource);
      } else if (type === 'ZLIB') {
        // The synchronous functions call `writeSync`.
        resource.write = () => refuse('zlib');
      } else if (typeof resource.run === 'function' && !type.startsWith('RANDOM')) {
        watchCryptoJob(resource, () => report(type));
      } else report(type);
    },
  });
}

/** A synchronous job returns its result as an array, and is a plain computation. */
function watchCryptoJob(job: object, onAsync: () => void): void {
  wrapFunction(job, 'run', (_parameters, real) => {
    const result = real();
    if (!Array.isArray(result)) onAsync();
    return result;
  }).apply();
}
