import { setTimeout as sleep } from 'node:timers/promises';

/** The time source that a verification uses to wait for the service, in milliseconds. */
export interface Clock {
  now(): number;
  sleep(milliseconds: number): Promise<void>;
}

export const realClock: Clock = { now: () => performance.now(), sleep: (milliseconds) => sleep(milliseconds) };
