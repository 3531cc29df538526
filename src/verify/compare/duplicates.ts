import { sinkKey } from './entries.ts';
import { type Cell, cellIds, type Fact, normalizeCell, normalizeFact, wildcardPart } from './facts.ts';
import { resourceKey } from './resources.ts';
import type { DuplicatesRole, RoleFilter } from './roles/role.ts';
import type { Roles } from './roles/roles.ts';

const maskIds = (cell: Cell): Cell => ({
  ...cell,
  parts: cell.parts.map((part) => (part.id === null ? part : wildcardPart(part.text))),
});

/**
 * Returns a deduplication key for a fact. It includes the actual ids, and also the actual timestamps if `keepsTimes` is
 * set.
 */
function contentKey(fact: Fact, keepsTimes = false): string {
  const keepsActualValue = ({ id, kind }: Cell['parts'][number]) => {
    const isId = id !== null || kind === 'id';
    return isId || (kind === 'time' && keepsTimes);
  };
  const actualValues = ({ parts }: Cell) => parts.filter(keepsActualValue).map(({ id, text }) => id ?? text);
  return JSON.stringify([normalizeFact(fact), fact.cells.map(actualValues)]);
}

const lastPerKey = (facts: readonly Fact[], keyOf: (fact: Fact) => string) => [
  ...new Map(facts.map((fact) => [keyOf(fact), fact])).values(),
];

export interface MergedFacts {
  /** The deduplicated facts. Events are ordered by first occurrence. */
  readonly facts: Fact[];
  /** The reads and logins among `facts`, which change nothing. */
  readonly readOnlyCalls: ReadonlySet<Fact>;
  /** The PUT and DELETE calls among `facts` that a later one to the same URL overwrites. */
  readonly overwrittenCalls: ReadonlySet<Fact>;
}

/** Merges the duplicates of rows, events and calls that their roles allow. */
export function mergeDuplicates(allFacts: readonly Fact[], roles: Roles, isTrustedRole: RoleFilter): MergedFacts {
  const factsByRole = Map.groupBy(allFacts, (fact): DuplicatesRole['kind'] => {
    const role = roles.duplicatesRole(fact);
    return role.kind === 'each' || isTrustedRole(role) ? role.kind : 'each';
  });
  const withRole = (...names: DuplicatesRole['kind'][]) => names.flatMap((name) => factsByRole.get(name) ?? []);
  const readOnlyCalls = lastPerKey(
    withRole('read', 'login').map((fact) => ({ ...fact, cells: fact.cells.map(maskIds) })),
    (fact) => JSON.stringify([sinkKey(fact.entry.sink), fact.cells.map(normalizeCell)]),
  );
  const keyedCalls = lastPerKey(withRole('keyed'), (fact) =>
    JSON.stringify([roles.idempotencyKeys(fact.entry), normalizeFact(fact)]),
  );
  const callsByResource = mergeOverwritingCalls(withRole('replacing'), roles);
  const positions = new Map(allFacts.map(({ entry }, index) => [entry, index]));
  const facts = [
    ...withRole('each'),
    ...mergeEqual(withRole('once'), roles),
    ...readOnlyCalls,
    ...keyedCalls,
    ...callsByResource.flat(),
  ];
  facts.sort((one, other) => (positions.get(one.entry) ?? 0) - (positions.get(other.entry) ?? 0));
  const overwrittenCalls = new Set(callsByResource.flatMap((calls) => calls.slice(0, -1)));
  return { facts, readOnlyCalls: new Set(readOnlyCalls), overwrittenCalls };
}

function mergeEqual(facts: readonly Fact[], roles: Roles): Fact[] {
  const hasRole = ({ entry, cells }: Fact, ...kinds: string[]) =>
    cells.some(({ leaf }) => kinds.includes(roles.fieldRole(entry, leaf).kind));
  const groups = Map.groupBy(facts, (fact) => {
    // A duplicate row gets a new generated key, so the key is not compared.
    const isGeneratedKey = (cell: Cell) =>
      (cell.leaf.column?.isKey || cell.leaf.column?.sequence) && cellIds(cell).length > 0;
    if (fact.entry.table) return contentKey({ ...fact, cells: fact.cells.filter((cell) => !isGeneratedKey(cell)) });
    // If an event has no id, only its time shows whether it is a new event or a duplicate.
    const hasId = hasRole(fact, 'message-id', 'row-key') || fact.cells.some((cell) => cellIds(cell).length > 0);
    const keepsTimes = !hasId && fact.entry.call === null;
    return contentKey(fact, keepsTimes);
  });
  // Two equal events without a message id may be distinct events, so keep their count.
  return [...groups.values()].flatMap(([first, ...copies]) => {
    if (first === undefined) return [];
    return [{ ...first, copies: hasRole(first, 'message-id') ? 1 : copies.length + 1 }];
  });
}

/** Returns the distinct calls of each URL. The last one in each list is the one that took effect last. */
function mergeOverwritingCalls(calls: readonly Fact[], roles: Roles): Fact[][] {
  const resources = Map.groupBy(calls, ({ entry }) => resourceKey(entry));
  return [...resources.values()].map((facts) => {
    const keyOf = (fact: Fact) =>
      JSON.stringify([
        normalizeFact(fact),
        roles.idempotencyKeys(fact.entry).length > 0 ? [] : fact.cells.map(cellIds),
      ]);
    const distinct = lastPerKey(facts, keyOf);
    const last = facts.at(-1);
    // If an old PUT is repeated after a newer one, it overwrites the newer one.
    return last === undefined || last === distinct.at(-1) ? distinct : [...distinct, { ...last }];
  });
}
