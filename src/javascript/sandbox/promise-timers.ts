// The functions of `node:timers/promises`, on the virtual clock.

import { identifyTimerOrigin } from '../call-stack.ts';
import type { Sandbox } from './sandbox.ts';
import type { VirtualTimer } from './timers.ts';

interface WaitOptions {
  readonly signal?: AbortSignal | undefined;
  readonly ref?: boolean | undefined;
}

function createAbortError(signal: AbortSignal | undefined): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

function wait(start: (finish: () => void) => VirtualTimer, value: unknown, { signal, ref }: WaitOptions = {}) {
  return new Promise((resolve, reject) => {
    const abort = () => {
      timer.close();
      reject(createAbortError(signal));
    };
    const timer = start(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
    if (ref === false) timer.unref();
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

export function sleep(sandbox: Sandbox, delay: unknown, value?: unknown, options?: WaitOptions): Promise<unknown> {
  const origin = identifyTimerOrigin(delay);
  return wait((finish) => sandbox.timers.add(finish, delay, false, origin), value, options);
}

export function nextImmediate(sandbox: Sandbox, value?: unknown, options?: WaitOptions): Promise<unknown> {
  return wait((finish) => sandbox.timers.addImmediate(finish), value, options);
}

/** As in Node, the interval keeps running while the consumer works, and every firing is yielded. */
export async function* repeat(
  sandbox: Sandbox,
  delay: unknown,
  value: unknown,
  { signal, ref }: WaitOptions = {},
): AsyncGenerator {
  let firings = 0;
  let wake = () => {};
  const fire = () => {
    firings++;
    wake();
  };
  const timer = sandbox.timers.add(fire, delay, true, identifyTimerOrigin(delay));
  if (ref === false) timer.unref();
  const abort = () => {
    timer.close();
    wake();
  };
  signal?.addEventListener('abort', abort);
  try {
    while (!signal?.aborted) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
      for (; firings > 0; firings--) yield value;
    }
    throw createAbortError(signal);
  } finally {
    timer.close();
    signal?.removeEventListener('abort', abort);
  }
}
