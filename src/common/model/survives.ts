/** What code can be required to survive, besides the faults of a search. Reports list them in this order. */
export const CONDITIONS = ['duplicates', 'races', 'pauses', 'outages', 'replay', 'backlog'] as const;
export type Condition = (typeof CONDITIONS)[number];

/** An item of `survives`. */
export type SurvivesItem = Condition | 'all';

export function listConditions(survives: readonly SurvivesItem[]): Condition[] {
  return CONDITIONS.filter((condition) => survives.includes('all') || survives.includes(condition));
}
