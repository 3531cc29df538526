/** Service file limits. The scenario size limit also applies to the file and to each file that it references. */
export const serviceLimits = {
  /** Includes the lines of JSONL files. Every schedule waits for each input. */
  inputs: 200,
  /** The copies of all repeated inputs together. */
  copies: 2000,
  /** Every schedule starts all processes. */
  processes: 20,
  stubs: 20,
  /** Every schedule clones all databases. */
  databases: 10,
  /** The total size of all referenced files. */
  filesChars: 32 * 1024 * 1024,
  /** The maximum for `recovery-timeout` and `start-timeout`. */
  waitMilliseconds: 3_600_000,
  /** The statement timeout for a query in `expect`. */
  queryMilliseconds: 5000,
} as const;

export const serviceDefaults = { recoveryTimeout: 70_000, startTimeout: 60_000, partitions: 1 } as const;
