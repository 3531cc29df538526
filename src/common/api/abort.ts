/** Resolves to null if `signal` is aborted before `promise` settles. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const onAbort = () => resolve(null);
    if (signal.aborted) onAbort();
    signal.addEventListener('abort', onAbort);
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}

/**
 * Waits for `work`, and rejects with the reason of `callerSignal` if that was aborted meanwhile. The work gets its own signal,
 * because listeners on a signal that many calls share would leak, and make Node print a warning.
 */
export async function withOwnSignal<T>(
  callerSignal: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  if (!callerSignal) return work(new AbortController().signal);
  callerSignal.throwIfAborted();
  return work(AbortSignal.any([callerSignal])).finally(() => callerSignal.throwIfAborted());
}
