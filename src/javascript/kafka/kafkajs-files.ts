// What inbox-sim knows about the inside of kafkajs. It recognizes these files in a call stack, and changes no method's behavior.

/** The releases, without their patch number, for which the table below is tested. */
export const testedVersions = ['1.15', '2.2'];

/** The start of each path, from the root of the package. */
const paths = {
  any: [''],
  /** Sets the timer of a backoff, and reads `NODE_ENV` to shorten the backoffs in its own tests. */
  retry: ['src/retry/'],
  /** Draws the jitter of a backoff, or the order of the partitions in a request, which the broker ignores. */
  jitter: ['src/retry/', 'src/utils/shuffle'],
  /** Sets the timeouts of connections and requests, and checks the request queue. */
  network: ['src/network/'],
  /** Limits how long a request waits for an earlier one. */
  lock: ['src/utils/lock.js'],
  /** Reads the clock to decide whether a heartbeat is due, and gets the calls of `seek()`. */
  group: ['src/consumer/consumerGroup.js'],
  logger: ['src/loggers/'],
} as const;

const packageFolder = 'node_modules/kafkajs/';

/** `file` may be followed by a line and a column. */
export function isKafkajsFile(file: string, role: keyof typeof paths): boolean {
  const path = file.replaceAll('\\', '/');
  return paths[role].some((start) => path.includes(packageFolder + start));
}

/** The package.json of the copy of kafkajs that has the file. */
export function findManifest(file: string): string {
  const path = file.replaceAll('\\', '/');
  return `${path.slice(0, path.lastIndexOf(packageFolder))}${packageFolder}package.json`;
}
