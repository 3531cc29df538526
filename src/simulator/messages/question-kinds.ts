/** The kinds of generated quiz question, in order of priority. */
export const QUESTION_KINDS = [
  'client',
  'server',
  'waits',
  'fetched',
  'count',
  'rows',
  'records',
  'outcome',
  'try-inbox',
  'offset',
] as const;
export type QuestionKind = (typeof QUESTION_KINDS)[number];
