// Finding a caller in the stack is too slow for the clock and for random numbers. So the files of kafkajs get their own globals.

let isReading = false;

/** Whether the clock is being read through {@link clientDate}. */
export function isClientReadingClock(): boolean {
  return isReading;
}

function readClock(): number {
  isReading = true;
  try {
    return Date.now();
  } finally {
    isReading = false;
  }
}

/** Acts as whatever the global `Date` is at the time of each use. */
export const clientDate = new Proxy(Date, {
  apply: () => Date(),
  construct: (_, parameters) => Reflect.construct(Date, parameters),
  get: (_, key) => (key === 'now' ? readClock : Reflect.get(Date, key)),
});

/** For the jitter of a backoff. Otherwise every start would draw a seed, and no two starts would be alike. */
export const clientMath: Math = Object.create(Math, { random: { value: () => 0.5 } });
