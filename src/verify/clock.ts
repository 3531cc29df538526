import { setTimeout as sleep } from 'node:timers/promises';

/** The time by which a verification waits for a service, in milliseconds. */
export interface Clock {
  now(): number;
  sleep(milliseconds: number): Promise<void>;
}

export const realClock: Clock = { now: () => performance.now(), sleep: (milliseconds) => sleep(milliseconds) };
