/** The limits of a service file. The file itself, and each file that it names, has the size limit of a scenario. */
export const serviceLimits = {
  /** With the lines of JSONL files. Each input is waited for in every schedule. */
  inputs: 200,
  /** Each schedule starts all of them. */
  processes: 20,
  stubs: 20,
  /** Each schedule gets a copy of each. */
  databases: 10,
  /** All files that are read, together. */
  filesChars: 32 * 1024 * 1024,
  /** For `patience` and `start-timeout`. */
  waitMilliseconds: 3_600_000,
} as const;

export const serviceDefaults = { patience: 70_000, startTimeout: 60_000, partitions: 1 } as const;
