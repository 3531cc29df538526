// What an external handler can do in a fix challenge, in which it replaces the consumer's starter code.

import { declaredName } from '../../common/model/instance-name.ts';
import { hasTrait } from '../programs/inline/code.ts';
import { listProcessInstructions } from '../programs/inline/programs.ts';
import type { ChallengePart } from './challenge.ts';
import { groupInstances } from './generate/instances.ts';
import type { Scenario } from './scenario.ts';

/**
 * Why an external handler alone cannot solve a fix challenge:
 * - `other-code`: the solution also changes a process that is not a consumer;
 * - `several-consumers`: the consumers do different work, and one command would replace them all;
 * - `not-only-sql`: the solution sends a record or calls a service.
 */
export interface Unsolvable {
  readonly reason: 'other-code' | 'several-consumers' | 'not-only-sql';
  readonly processes: readonly string[];
}

/** The parts of this kind that the reference solution changes. */
export function listFixedParts({ challenge }: Scenario, kind: ChallengePart['kind']): ChallengePart[] {
  const isFixed = ({ start, solution }: ChallengePart) => solution !== null && solution.trim() !== start.trim();
  return challenge?.parts.filter((part) => part.kind === kind && isFixed(part)) ?? [];
}

export function whyUnsolvable(scenario: Scenario): Unsolvable | null {
  const consumers = scenario.processes.filter(({ consumer }) => consumer);
  const names = [...new Set(consumers.map(declaredName))];
  const fixedParts = listFixedParts(scenario, 'code');
  const others = fixedParts.map((part) => part.of).filter((name) => !names.includes(name));
  if (others.length > 0) return { reason: 'other-code', processes: others };
  if (groupInstances(consumers).length > 1) return { reason: 'several-consumers', processes: names };
  const instructions = consumers.flatMap((spec) => {
    const code = fixedParts.find((part) => part.of === declaredName(spec))?.solution;
    return listProcessInstructions(code ? { ...spec, programOptions: { code } } : spec);
  });
  const needsMoreThanSql = instructions.some((instruction) => hasTrait(instruction, 'external-write'));
  return needsMoreThanSql ? { reason: 'not-only-sql', processes: names } : null;
}

/**
 * Whether an external handler is the whole solution to a fix challenge. The code that it replaces is then known to be
 * buggy, so a violation counts even if that code has it too.
 */
export function isSolvedByHandler(scenario: Scenario): boolean {
  return scenario.challenge?.kind === 'fix' && whyUnsolvable(scenario) === null;
}
