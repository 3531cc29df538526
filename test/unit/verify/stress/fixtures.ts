import type { StressInput } from '../../../../src/verify/stress/input-source.ts';
import { request } from '../../../support/verify/shop.ts';

/** A request whose id, such as `a1`, is its marker. */
export function job(source: number, round: number, changed: Partial<StressInput> = {}): StressInput {
  const id = `${'abc'[source]}${round}`;
  const content = request(id) as StressInput['content'];
  return { source, round, content, markers: [id], sharedIds: [], orderingKey: null, ...changed };
}

export const nameOf = ({ source, round }: StressInput): string => `${'abc'[source]}${round}`;
