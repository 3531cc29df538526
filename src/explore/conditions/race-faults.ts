// Some races do harm only if the winner then fails, as when the loser skips a record whose lock is taken. These searches
// combine one fault with one deviation, on as few inputs as possible.

import type { LocalText } from '../../common/model/text.ts';
import { createSearchSubtest, type SearchSpec } from './search-subtest.ts';
import type { PlanContext, Subtest } from './subtest.ts';

/** A fault, and a deviation. */
const depth = 2;

const tested: LocalText = { en: 'also with one fault', ru: 'в том числе с одним сбоем' };

/** `race` is a search without faults. Its controls get the fault too. */
export function addFault(plan: PlanContext, details: Pick<Subtest, 'id' | 'needs'>, race: SearchSpec): Subtest {
  const toSpec = ({ smaller: _, fallback, ...spec }: SearchSpec): SearchSpec => ({
    ...spec,
    ...(fallback !== undefined && { fallback: fallback && toSpec(fallback) }),
    maxFaults: 1,
    maxDepth: depth,
    isDepthFixed: true,
    testedWithFault: tested,
  });
  const { id, needs } = details;
  return createSearchSubtest(
    plan,
    { id: `${id} with a fault`, tested: null, needs: [...needs, 'faults'], isExtra: true, depth },
    toSpec(race),
  );
}
