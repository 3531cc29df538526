/** In the order in which `explain` lists them. */
export const TERM_KINDS = [
  'word',
  'identifier',
  'outcome',
  'program',
  'knob',
  'variant',
  'step',
  'operation',
  'key',
  'service-key',
  'course-key',
  'value',
  'setting',
  'fault',
  'invariant',
  'diagnostic',
  'warning',
  'service-diagnostic',
  'refusal',
] as const;
export type TermKind = (typeof TERM_KINDS)[number];
