/** The limits of a course file. The file itself has the size limit of a scenario. */
export const courseLimits = {
  /** Each command with `--course` loads all own lessons, and each page of a site lists all. */
  lessons: 300,
  homework: 20,
  challenges: 100,
  /** One stop of the path. */
  minutes: 600,
  /** One file of results. */
  resultsBytes: 1024 * 1024,
  /** All files and folders that `results` looks at. */
  resultsFiles: 10_000,
} as const;
