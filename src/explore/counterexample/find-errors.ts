// Finds the errors that nobody injected. They violate no invariant, but a user of the service would see them.

import { canonicalJson } from '../../common/base/canonical.ts';
import type { UninjectedError } from '../free-run/error-tracker.ts';
import type { Move } from '../free-run/move.ts';
import { listFaultFreeStates, type State } from '../search/state-graph.ts';
import type { Counterexample } from './counterexample.ts';
import { shortestPaths } from './shortest-paths.ts';

export interface ErrorExample {
  readonly error: UninjectedError;
  readonly example: Counterexample;
}

interface ErrorPath {
  readonly error: UninjectedError;
  readonly moves: readonly Move[];
}

/**
 * Finds the shortest schedule with a deadlock, and the shortest with a request that fails only in some interleavings.
 * `runMoves` turns a path into a scenario.
 */
export async function findErrors(
  root: State,
  states: readonly State[],
  runMoves: (moves: readonly Move[]) => Promise<Counterexample | null>,
): Promise<ErrorExample[]> {
  if (!states.some(({ errors }) => errors)) return [];
  const examples: ErrorExample[] = [];
  const findDeadlock = ({ errors }: State) => errors?.find(({ kind }) => kind === 'deadlock');
  for (const findError of [findDeadlock, createRacyRequestFinder(root)]) {
    if (!states.some(findError)) continue;
    // A schedule that stops at the error may not replay, because it leaves another transaction unfinished.
    const findErrorAtEnd = (state: State) => (state.violated === null ? undefined : findError(state));
    for (const findTarget of [findError, findErrorAtEnd]) {
      const path = findShortestPath(root, findTarget);
      const example = path && (await runMoves(path.moves));
      if (!path || !example) continue;
      examples.push({ error: path.error, example });
      break;
    }
  }
  return examples;
}

function findShortestPath(root: State, findError: (state: State) => UninjectedError | undefined): ErrorPath | null {
  let error: UninjectedError | undefined;
  const [moves] = shortestPaths(root, (state) => {
    error = findError(state);
    return error !== undefined;
  });
  return moves && error ? { error, moves } : null;
}

/** Equal requests are counted together: if one of two always fails, it does not matter which. */
function createRacyRequestFinder(root: State): (state: State) => UninjectedError | undefined {
  const faultFreeStates = listFaultFreeStates(root);
  const ends = [...faultFreeStates].filter(({ violated }) => violated !== null);
  const fewestFailures = new Map<string, number>();
  const failsLessOften = (state: State, request: string) => {
    const fewest =
      fewestFailures.get(request) ??
      ends.reduce((least, end) => Math.min(least, countFailures(end, request)), Number.POSITIVE_INFINITY);
    fewestFailures.set(request, fewest);
    return fewest < countFailures(state, request);
  };
  return (state) =>
    faultFreeStates.has(state)
      ? state.errors?.find(
          (error) => error.kind === 'failed-request' && failsLessOften(state, canonicalJson(error.request)),
        )
      : undefined;
}

function countFailures({ errors = [] }: State, request: string): number {
  return errors.filter((error) => error.kind === 'failed-request' && canonicalJson(error.request) === request).length;
}
