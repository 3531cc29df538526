import type { UsageWording } from '../usage.js';

export const usage: UsageWording = {
  commander: { headings: [], optionNotes: [], errors: [] },

  duration: (max) => `Expected a duration such as 500ms, 20s or 5m, at most ${max}.`,
  wholeNumber: (min, max) => `Expected a whole number from ${min} to ${max}.`,
  regularExpression: (reason) => `Expected a regular expression. ${reason}.`,
  faults: (kinds) => `Expected "all", "none", or a comma-separated list of ${kinds}.`,
  budget: 'Expected a number of schedules, such as 5000, or a duration, such as 30s.',
  reporter: (names) => `Expected one of ${names}, or one of them with a file: junit:FILE.`,
  reportersShareStdout: (reporters, needsFile) =>
    `${reporters.join(' and ')} cannot share the standard output; give ${needsFile} a file: ${needsFile}:FILE.`,
  reportersShareFile: 'Two reporters cannot write to the same file.',
};
