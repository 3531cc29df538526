// A PUT or a DELETE sets the state of a remote resource, so only the last one for each URL matters.

import { type Entry, sinkKey } from './entries.ts';
import { cellIds, type Fact, normalizeCell } from './facts.ts';
import { isDelete, isReadMethod } from './roles/call-roles.ts';

export const resourceKey = ({ sink, call }: Entry): string => `${sinkKey(sink)} ${call?.path}`;

interface Resource {
  readonly writes: readonly Fact[];
  readonly isDeleted: boolean;
  /** The URL, with a placeholder for each generated id. */
  readonly pattern: string;
  readonly hasGeneratedId: boolean;
}

function listResources(facts: readonly Fact[]): Resource[] {
  const writingCalls = facts.filter(({ entry: { call } }) => call !== null && !isReadMethod(call.method));
  return [...Map.groupBy(writingCalls, ({ entry }) => resourceKey(entry)).values()].flatMap((writes) => {
    const last = writes.at(-1);
    if (!last) return [];
    const url = last.cells.filter(({ leaf }) => leaf.field === 'request' || leaf.field.startsWith('query'));
    const withoutMethod = url.map(normalizeCell).join(' ').replace(/^\S+ /, '');
    return {
      writes,
      isDeleted: isDelete(last.entry),
      pattern: `${sinkKey(last.entry.sink)} ${withoutMethod}`,
      hasGeneratedId: url.some((cell) => cellIds(cell).length > 0),
    };
  });
}

/** The calls in the found state that have no lasting effect. */
export interface UndoneCalls {
  /** The calls to a URL that ends deleted, and that the expected state never writes. */
  readonly certain: ReadonlySet<Fact>;
  /** The same, if the expected state deletes a URL that differs only in a generated id. Matching tells which one it is. */
  readonly ifUnmatched: ReadonlySet<Entry>;
}

export function findUndoneCalls(expected: readonly Fact[], found: readonly Fact[]): UndoneCalls {
  const expectedByPattern = Map.groupBy(listResources(expected), ({ pattern }) => pattern);
  const certain: Fact[] = [];
  const ifUnmatched: Fact[] = [];
  for (const { writes, isDeleted, pattern, hasGeneratedId } of listResources(found)) {
    const counterparts = expectedByPattern.get(pattern) ?? [];
    if (!isDeleted || (counterparts.length > 0 && !hasGeneratedId)) continue;
    if (counterparts.some((resource) => resource.isDeleted)) ifUnmatched.push(...writes);
    else certain.push(...writes);
  }
  return { certain: new Set(certain), ifUnmatched: new Set(ifUnmatched.map(({ entry }) => entry)) };
}
