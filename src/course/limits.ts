/** Course file limits. The maximum file size is the same as for a scenario. */
export const courseLimits = {
  /** Limited because every command with `--course` loads all custom lessons, and every page of a site lists them. */
  lessons: 300,
  homework: 20,
  challenges: 100,
  /** The maximum duration of one stop on the learning path. */
  minutes: 600,
  /** With its heading, its hints and the shell's prompt, a recap of this size fills an 80 x 24 terminal. */
  recapLines: 20,
  recapColumns: 80,
  /** The maximum size of a results file. */
  resultsBytes: 1024 * 1024,
  /** The maximum size of a JSON report that `results` reads. */
  reportBytes: 32 * 1024 * 1024,
  /** The maximum number of files and directories that `results` scans. */
  resultsFiles: 10_000,
} as const;
