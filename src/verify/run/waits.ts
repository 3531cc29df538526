import type { Harness } from '../harness/harness.ts';

/** Waits until the service has done nothing for `quietTime`, and `isBusy` no longer holds. */
export async function awaitQuiet(
  harness: Harness,
  quietTime: number,
  timeout: number,
  isBusy = () => false,
): Promise<void> {
  await harness.waitWhile(async () => {
    // Reading the state records any change as activity.
    await harness.state();
    return isBusy() || harness.journal.idleFor < quietTime;
  }, timeout);
}

/** Waits for a request that our own fault may block. Calls `unblock` if it is still pending after `timeout`. */
export async function awaitRequest<Result>(
  harness: Harness,
  request: Promise<Result>,
  timeout: number,
  unblock: (isPending: () => boolean) => unknown,
): Promise<Result> {
  let hasEnded = false;
  const isPending = () => !hasEnded;
  const unblockIfLate = async () => {
    if ((await harness.waitWhile(isPending, timeout)) !== 'event') await unblock(isPending);
  };
  const [result] = await Promise.all([request.finally(() => (hasEnded = true)), unblockIfLate()]);
  return result;
}
