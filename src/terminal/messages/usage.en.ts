/** A pattern in commander's English text, and its replacement for `String.replace`. */
export type Translation = readonly [english: RegExp, replacement: string];

const commander: Readonly<Record<'headings' | 'optionNotes' | 'errors', readonly Translation[]>> = {
  headings: [],
  optionNotes: [],
  errors: [],
};

/** Usage errors and the texts that commander itself prints. */
export const usage = {
  /** Commander has no translations, so we replace its English texts. A text without a match stays English. */
  commander,

  /** These messages are appended to commander's error about an invalid option value. */
  duration: (max: string) => `Expected a duration such as 500ms, 20s or 5m, at most ${max}.`,
  wholeNumber: (min: number, max: number) => `Expected a whole number from ${min} to ${max}.`,
  regularExpression: (reason: string) => `Expected a regular expression. ${reason}.`,
  faults: (kinds: string) => `Expected "all", "none", or a comma-separated list of ${kinds}.`,
  mutantBudget: 'Expected a number of mutants, such as 200, or a duration of up to 24h, such as 5m.',
  budget: 'Expected a number of schedules, such as 5000, or a duration, such as 30s.',
  locale: 'Expected a locale name, such as en-US or en_US.UTF-8.',
  reporter: (names: string) => `Expected one of ${names}, or one of them with a file: junit:FILE.`,
  address: 'Expected HOST:PORT, such as localhost:9092.',
  topic: (max: number) =>
    `Expected NAME or NAME:PARTITIONS, such as orders:3. A name has at most 249 Latin letters, digits, ".", "_" and "-", and a topic has 1 to ${max} partitions.`,
  shard: (max: number) => `Expected a shard index and count, such as 1/4, with at most ${max} shards.`,
  topicTwice: 'This topic is given twice.',
  reportersShareStdout: (reporters: readonly string[], needsFile: string) =>
    `${reporters.join(' and ')} cannot share the standard output; give ${needsFile} a file: ${needsFile}:FILE.`,
  pageSharesStdout: (reporter: string) =>
    `the HTML report and ${reporter} cannot share the standard output; add --out FILE`,
  outWithReporter: '--out cannot be used with --reporter, except for --format html; use --reporter NAME:FILE',
  reportersShareFile: 'Two reporters cannot write to the same file.',
};
