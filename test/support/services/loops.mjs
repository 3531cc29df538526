import { setTimeout as sleep } from 'node:timers/promises';

/** Calls `work` until it succeeds, and throws its last error after `attempts` failures. */
export async function retrying(work, attempts = Number.POSITIVE_INFINITY) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      logError(error);
      if (attempt >= attempts) throw error;
      await sleep(20);
    }
  }
}

/** Never ends. */
export async function every(milliseconds, work) {
  for (;;) {
    await sleep(milliseconds);
    await work().catch(logError);
  }
}

export function logError(error) {
  console.error(error.message);
}
