/** Runs both tasks. If one fails, the other is aborted and awaited before this rejects. */
export async function runBoth<One, Other>(
  one: (signal: AbortSignal) => Promise<One>,
  other: (signal: AbortSignal) => Promise<Other>,
  isParallel: boolean,
  outerSignal: AbortSignal,
): Promise<[One, Other]> {
  if (!isParallel) return [await one(outerSignal), await other(outerSignal)];
  const failure = new AbortController();
  const signal = AbortSignal.any([outerSignal, failure.signal]);
  const runs = [one(signal), other(signal)] as const;
  await Promise.all(runs.map((run) => run.catch((error: unknown) => failure.abort(error))));
  failure.signal.throwIfAborted();
  return Promise.all(runs);
}
