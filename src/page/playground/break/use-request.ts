import { useState } from 'preact/hooks';

interface FinishedRequest<T> {
  readonly key: unknown;
  readonly value?: T;
  readonly error?: string;
}

/** Manages one simulator call at a time. Its result becomes stale when `key` changes. */
export function useRequest<T>(key: unknown) {
  const [isBusy, setBusy] = useState(false);
  const [finished, setFinished] = useState<FinishedRequest<T>>();
  return {
    isBusy,
    value: finished?.value,
    error: finished?.key === key ? finished?.error : undefined,
    isOutdated: finished?.key !== key,
    async start(work: () => Promise<T>) {
      if (isBusy) return;
      setBusy(true);
      setFinished(
        await work().then(
          (value) => ({ key, value }),
          ({ message }: Error) => ({ key, error: message }),
        ),
      );
      setBusy(false);
    },
  };
}
