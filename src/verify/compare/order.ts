import type { Difference } from './difference.ts';
import { type Fact, normalizeFact } from './facts.ts';
import type { Matching } from './matching.ts';

/**
 * Finds the keys whose events arrived in a different order. Kafka guarantees no order across keys or for records
 * without a key. `expected` and `found` list each event at its first delivery.
 */
export function findReorderings(expected: readonly Fact[], found: readonly Fact[], { pairs }: Matching): Difference[] {
  const partners = new Map(pairs);
  const positions = new Map(found.map((fact, index) => [fact, index]));
  const positionOf = (fact: Fact) => positions.get(partners.get(fact) ?? fact) ?? -1;
  const keyedEvents = expected.filter((fact) => recordKey(fact) !== null && partners.has(fact));
  return [...Map.groupBy(keyedEvents, (fact) => `${fact.entry.sink.name} ${recordKey(fact)}`).values()].flatMap(
    (expectedOrder): Difference[] => {
      // Events that differ only in generated ids may have been paired either way, so compare their normalized content.
      const actualOrder = expectedOrder.toSorted((one, other) => positionOf(one) - positionOf(other));
      const firstDifference = actualOrder.findIndex(
        (fact, index) => normalizeFact(fact) !== normalizeFact(expectedOrder[index] ?? fact),
      );
      const earlyFact = actualOrder[firstDifference];
      const lateFact = expectedOrder[firstDifference];
      const early = earlyFact && partners.get(earlyFact)?.entry;
      const late = lateFact && partners.get(lateFact)?.entry;
      if (!early || !late) return [];
      const count = { found: expectedOrder.length, expected: expectedOrder.length };
      return [{ sink: early.sink, kind: 'early', item: early.item, before: late.item, count }];
    },
  );
}

function recordKey({ entry }: Fact): string | null {
  if (entry.sink.kind !== 'topic') return null;
  const [, key = null] = entry.item.find(([field]) => field === 'key') ?? [];
  return key;
}
