import { limits } from '../../common/base/limits.ts';
import type { Move } from '../free-run/move.ts';
import { countsAsFault } from '../search/bound.ts';
import { createSeededChooser } from '../search/seeded-chooser.ts';
import type { Edge, State } from '../search/state-graph.ts';

/**
 * Returns up to `count` different paths to a violation, which are the same in every search. Unlike the shortest paths, they
 * also differ in orders that lead to the same state. `states` must be in post-order.
 */
export async function sampleViolatingPaths(
  root: State,
  states: readonly State[],
  { count, allowsFaults }: { readonly count: number; readonly allowsFaults: boolean },
): Promise<Move[][]> {
  const leadsToViolation = new Set<State>();
  const listEdges = ({ edges }: State): Edge[] =>
    (edges ?? []).filter(({ move, to }) => to && leadsToViolation.has(to) && (allowsFaults || !countsAsFault(move)));
  for (const state of states) if (state.violated?.length || listEdges(state).length > 0) leadsToViolation.add(state);
  if (!leadsToViolation.has(root)) return [];
  const chooser = createSeededChooser(1);
  const paths = new Map<string, Move[]>();
  for (let attempt = 0; attempt < count; attempt++) {
    const moves: Move[] = [];
    let state: State | null | undefined = root;
    while (state && !state.violated?.length && moves.length < limits.explore.moves) {
      const edges = listEdges(state);
      const edge: Edge | undefined =
        edges[
          await chooser.choose(
            'move',
            edges.map(({ move }) => move.action),
          )
        ];
      if (edge) moves.push(edge.move);
      state = edge?.to;
    }
    if (state?.violated?.length) paths.set(JSON.stringify(moves), moves);
  }
  return [...paths.values()].toSorted((one, other) => one.length - other.length);
}
