// A partial-order reduction for modules. An autocommit write is two moves: the statement, and the commit that delivers its
// reply. Concurrent polls that find nothing would therefore interleave in every way, although only the order of their
// replies can matter. If such statements are all that can happen in a state, any schedule from there is equivalent to one
// that starts with the statement whose reply comes first, and then with that reply. So the other moves can wait for it.

import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import type { Move } from '../free-run/move.ts';
import type { GlobalState } from './global-state.ts';

interface Node {
  readonly globalState: GlobalState;
  edges: { readonly move: Move; readonly to: Node | null; pruned: boolean }[] | null;
}

export class IdleStatements {
  /** For the state between an idle statement and its commit, the state before that statement. */
  readonly #origins = new Map<Node, Node>();

  /** Whether the state's commit should be tried first, because its other moves may turn out to be redundant. */
  prefersCommit(state: Node): boolean {
    return this.#origins.has(state);
  }

  /** Call it for each new edge. Removes the moves that are now known to be redundant. */
  observe(from: Node, move: Move, to: Node): void {
    if (hasOnlyModuleStatements(from) && changesOnlyMover(from, to)) this.#origins.set(to, from);
    const origin = move.action === IMPLICIT_COMMIT ? this.#origins.get(from) : undefined;
    if (!origin?.edges?.every((edge) => edge.to && isIdleStatement(origin, edge.to))) return;
    for (const { to: paused } of origin.edges) {
      if (!paused?.edges) continue;
      for (const edge of paused.edges) edge.pruned ||= !edge.to;
      paused.edges = paused.edges.filter((edge) => edge.to);
    }
  }
}

function hasOnlyModuleStatements({ edges, globalState }: Node): boolean {
  if (!edges || edges.length < 2 || edges.some(({ move }) => move.action !== 'sql' || move.fault)) return false;
  return globalState.locals.every(({ state }) => state.choices || state.next !== 'sql');
}

/** `paused` is the state after the statement. */
function isIdleStatement(origin: Node, paused: Node): boolean {
  const committed = paused.edges?.find(({ move }) => move.action === IMPLICIT_COMMIT)?.to;
  if (!committed || paused.edges?.length !== origin.edges?.length) return false;
  return changesOnlyMover(origin, paused) && changesOnlyMover(paused, committed);
}

/** PostgreSQL's state includes locks and snapshots, so a transaction that leaves it unchanged holds nothing. */
function changesOnlyMover({ globalState: before }: Node, { globalState: after }: Node): boolean {
  return (
    before.serverStateId === after.serverStateId &&
    before.shared === after.shared &&
    before.invariants.every((part, index) => part === after.invariants[index]) &&
    before.locals.filter((part, index) => part !== after.locals[index]).length === 1
  );
}
