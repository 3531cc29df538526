/** Runs both tasks. If one fails, the other is aborted and awaited before this rejects. */
export async function runBoth<One, Other>(
  one: (signal: AbortSignal) => Promise<One>,
  other: (signal: AbortSignal) => Promise<Other>,
  isParallel: boolean,
  outer: AbortSignal,
): Promise<[One, Other]> {
  if (!isParallel) return [await one(outer), await other(outer)];
  const failed = new AbortController();
  const signal = AbortSignal.any([outer, failed.signal]);
  const runs = [one(signal), other(signal)] as const;
  await Promise.all(runs.map((run) => run.catch((error: unknown) => failed.abort(error))));
  failed.signal.throwIfAborted();
  return Promise.all(runs);
}
