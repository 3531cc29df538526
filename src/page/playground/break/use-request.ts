import { useState } from 'preact/hooks';

interface FinishedRequest<T> {
  readonly key: unknown;
  readonly value?: T;
  readonly error?: string;
  readonly isStopped?: boolean;
}

/** Manages one simulator call at a time. Its result becomes stale when `key` changes. */
export function useRequest<T>(key: unknown) {
  const [running, setRunning] = useState<AbortController | null>(null);
  const [finished, setFinished] = useState<FinishedRequest<T>>();
  const current = finished?.key === key ? finished : undefined;
  const finish = (outcome: Omit<FinishedRequest<T>, 'key'>) => {
    setFinished({ key, ...outcome });
    setRunning(null);
  };
  return {
    isBusy: running !== null,
    value: finished?.value,
    error: current?.error,
    isStopped: current?.isStopped,
    isOutdated: !current,
    async start(work: (signal: AbortSignal) => Promise<T>) {
      if (running) return;
      const request = new AbortController();
      setRunning(request);
      const outcome = await work(request.signal).then(
        (value) => ({ value }),
        ({ message }: Error) => ({ error: message }),
      );
      if (!request.signal.aborted) finish(outcome);
    },
    stop() {
      running?.abort();
      finish({ isStopped: true });
    },
  };
}
