// kafkajs reads the clock very often, and finding the reader in the call stack is slow. So its files get their own `Date`.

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
