const javaPackage = 'org.apache.kafka.clients.consumer';

/** Maps Java assignor class names to their protocol names. */
const protocolNamesByClass = {
  [`${javaPackage}.RangeAssignor`]: 'range',
  [`${javaPackage}.RoundRobinAssignor`]: 'roundrobin',
  [`${javaPackage}.StickyAssignor`]: 'sticky',
  [`${javaPackage}.CooperativeStickyAssignor`]: 'cooperative-sticky',
} as const;

export type AssignorName = (typeof protocolNamesByClass)[keyof typeof protocolNamesByClass];

/** The values allowed in `partition.assignment.strategy`. */
export const ASSIGNOR_NAMES: readonly string[] = [
  ...Object.values(protocolNamesByClass),
  ...Object.keys(protocolNamesByClass),
];

/** Reads a valid `partition.assignment.strategy`. */
export function parseAssignors(strategy: string): AssignorName[] {
  const words = strategy.split(',').map((word) => word.trim());
  const names = words.flatMap((word) => findProtocolName(word) ?? []);
  return [...new Set(names)];
}

function findProtocolName(classOrProtocol: string): AssignorName | undefined {
  for (const [className, protocolName] of Object.entries(protocolNamesByClass)) {
    if (classOrProtocol === className || classOrProtocol === protocolName) return protocolName;
  }
  return undefined;
}

/** A member rebalances cooperatively only if none of its assignors is eager, whichever is chosen (rule G16). */
export function isCooperative(assignors: readonly AssignorName[]): boolean {
  return assignors.every((name) => name === 'cooperative-sticky');
}
