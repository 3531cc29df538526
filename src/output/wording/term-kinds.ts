/** The term kinds, in the order in which `explain` lists them. */
export const TERM_KINDS = [
  'word',
  'identifier',
  'outcome',
  'program',
  // A program option.
  'program-option',
  'variant',
  'step',
  'operation',
  'key',
  'service-key',
  'course-key',
  'value',
  'setting',
  'sqlstate',
  'fault',
  'invariant',
  'diagnostic',
  'warning',
  'service-diagnostic',
  'refusal',
  'verify-outcome',
  'verify-schedule',
] as const;
export type TermKind = (typeof TERM_KINDS)[number];
