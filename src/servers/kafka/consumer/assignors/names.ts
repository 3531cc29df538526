const javaPackage = 'org.apache.kafka.clients.consumer';

/** Maps Java assignor class names to their protocol names. */
const byClass = {
  [`${javaPackage}.RangeAssignor`]: 'range',
  [`${javaPackage}.RoundRobinAssignor`]: 'roundrobin',
  [`${javaPackage}.StickyAssignor`]: 'sticky',
  [`${javaPackage}.CooperativeStickyAssignor`]: 'cooperative-sticky',
} as const;

export type AssignorName = (typeof byClass)[keyof typeof byClass];

/** The values allowed in `partition.assignment.strategy`. */
export const ASSIGNOR_NAMES: readonly string[] = [...Object.values(byClass), ...Object.keys(byClass)];

/** Reads a valid `partition.assignment.strategy`. */
export function parseAssignors(strategy: string): AssignorName[] {
  const words = strategy.split(',').map((word) => word.trim());
  const names = words.flatMap((word) => Object.entries(byClass).find((entry) => entry.includes(word))?.[1] ?? []);
  return [...new Set(names)];
}

/** A member rebalances cooperatively only if none of its assignors is eager, whichever is chosen (rule G16). */
export function isCooperative(assignors: readonly AssignorName[]): boolean {
  return assignors.every((name) => name === 'cooperative-sticky');
}
