/** How many items of each kind stored output shows. The keys mean the same as in the limits of the text report. */
export const storedLimits = {
  rows: 1000,
  records: 1000,
  units: 1000,
  partitions: 1024,
  positions: 1024,
  evidence: 10,
  differences: 40,
  alike: 3,
  comparedPairs: 1_000_000,
  unmet: 10,
  unmetChars: 60,
  statementColumns: 80,
  valueChars: Infinity,
  passageChars: Infinity,
};

export type ShownCounts = Readonly<typeof storedLimits>;
