// Chooses the schedules to run, using dynamic partial-order reduction with source sets and sleep sets. Each race in an
// executed schedule queues the opposite order. A move is "asleep" while running it would only repeat an order that is
// already covered.

import { isOptional, type Move, moveText } from '../free-run/move.ts';
import type { Edge, State } from '../search/state-graph.ts';
import type { Observation } from './divergence.ts';
import { areDependent, type Footprint } from './footprint.ts';
import { findRaces, type MeasuredMove } from './races.ts';

/** The point after a sequence of moves. Unlike the states of the cached search, nodes are never merged. */
export interface TreeNode extends State {
  readonly parent: TreeEdge | null;
  /** The moves that were executed or are queued. */
  edges: TreeEdge[];
  /** Every possible move. */
  moves: readonly Move[];
  /** The processes' observed behavior; null until a schedule reaches the node. */
  observed: readonly Observation[] | null;
  sleepSet: readonly MeasuredMove[];
}

export interface TreeEdge extends Edge {
  readonly from: TreeNode;
  to: TreeNode;
  /** What the move reads and writes; null until it is run. */
  footprint: Footprint | null;
}

/** A schedule to run: the path to `node`, then `guide` as far as possible, then any moves without faults. */
export interface Plan {
  readonly node: TreeNode;
  readonly guide: readonly Move[];
  /** How much the schedule differs from the first one. Schedules with a smaller distance run first. */
  readonly distance: number;
}

/** A fault multiplies the number of orderings, so it adds as much distance as two reorderings. */
const faultDistance = 2;

export class ScheduleTree {
  readonly cellOf: (move: Move) => string;
  readonly root = newNode(null);
  size = 1;
  readonly #queue = new Map<TreeNode, Plan>([[this.root, { node: this.root, guide: [], distance: 0 }]]);
  /** The cells of the fault table for which a schedule was started. */
  readonly #startedCells = new Set<string>();

  constructor(cellOf: (move: Move) => string) {
    this.cellOf = cellOf;
  }

  get queued(): number {
    return this.#queue.size;
  }

  queuedByKind(): { readonly withoutFaults: number; readonly withFaults: number } {
    const withFaults = [...this.#queue.keys()].filter((node) => pathTo(node).some(({ move }) => move.fault)).length;
    return { withoutFaults: this.queued - withFaults, withFaults };
  }

  /**
   * Takes the next schedule from the queue: first any that covers a new cell of the fault table, then the one with the
   * smallest distance.
   */
  takePlan(): Plan | null {
    let best: Plan | null = null;
    for (const plan of this.#queue.values()) {
      const move = plan.node.parent?.move;
      const coversNewCell = move?.fault && !this.#startedCells.has(this.cellOf(move));
      if (coversNewCell) {
        this.#startedCells.add(this.cellOf(move));
        best = plan;
        break;
      }
      if (!best || plan.distance < best.distance) best = plan;
    }
    if (best) this.#queue.delete(best.node);
    return best;
  }

  /** Gives each of these end nodes a move, and queues it. */
  continueEnds(moves: ReadonlyMap<TreeNode, Move>): void {
    for (const [node, move] of moves) {
      node.moves = [move];
      this.#enqueue(node, () => true, 0);
    }
  }

  getOrAddEdge(from: TreeNode, move: Move): TreeEdge {
    const existingEdge = from.edges.find((edge) => edge.move === move);
    if (existingEdge) return existingEdge;
    const edge: TreeEdge = { from, move, to: from, pruned: false, footprint: null };
    edge.to = newNode(edge);
    from.edges.push(edge);
    this.size++;
    return edge;
  }

  /**
   * Chooses the move at a new node, and queues the same move with each fault. `turnOrder` lists the participants by
   * preference. Returns null if every move without a fault sleeps.
   */
  extend(
    node: TreeNode,
    turnOrder: readonly string[],
    guidedMove: Move | undefined,
    distance: number,
  ): TreeEdge | null {
    const awake = awakeMoves(node);
    const work = awake.filter((other) => other.fault === null && !isStandby(other));
    const faultFree = turnOrder.flatMap((name) => work.filter(({ actor }) => actor === name));
    const move = awake.find((candidate) => guidedMove && isSameMove(candidate, guidedMove)) ?? faultFree[0];
    const edge = move ? this.getOrAddEdge(node, move) : null;
    // After a fault, the bound may rule out faults in other participants, so a fault-free move must run here too.
    const faultFreeMove = faultFree.find(({ actor }) => actor === move?.actor) ?? faultFree[0];
    const mover = faultFreeMove?.actor;
    // Race detection never finds optional moves or their alternatives, so queue them all.
    const queuesAll = !mover || node.moves.some((other) => isOptional(other) && !isStandby(other));
    this.#enqueue(node, ({ actor }) => queuesAll || actor === mover || actor === move?.actor, distance);
    this.#enqueue(node, isStandby, distance);
    return edge;
  }

  /** Records a move that was run for the first time. Call it once the moves of the next node are known. */
  recordMove(edge: TreeEdge, footprint: Footprint, distance: number): void {
    const { from, to, move } = edge;
    to.sleepSet = [...from.sleepSet, ...measuredMoves(from.edges)].filter(
      (measured) => !areDependent(measured.footprint, footprint),
    );
    edge.footprint = footprint;
    // Race detection cannot find a move that this move disabled.
    const disabled = from.moves.filter(
      (otherMove) =>
        otherMove.actor !== move.actor &&
        !otherMove.fault &&
        !isStandby(otherMove) &&
        !to.moves.some((other) => isSameMove(otherMove, other)),
    );
    this.#enqueue(from, ({ actor }) => disabled.some((disabledMove) => disabledMove.actor === actor), distance);
  }

  /** Queues the opposite order of each race on the way to `end`. */
  reverseRaces(end: TreeNode, { node: start, distance }: Plan): void {
    const path = pathTo(end);
    for (const { earlierIndex, reversal, initialMoves } of findRaces(measuredMoves(path), pathTo(start).length - 1)) {
      const node = path[earlierIndex]?.from ?? this.root;
      const covered = [...node.edges, ...node.sleepSet];
      if (initialMoves.some((initial) => covered.some(({ move }) => isSameMove(move, initial)))) continue;
      this.#enqueue(node, ({ actor }) => actor === reversal[0]?.actor, distance, reversal);
    }
  }

  /** Queues the alternatives to a move that cannot run. If the move is impossible, its node may become an end state. */
  abandon(failed: TreeEdge, isImpossible: boolean, distance: number): void {
    const { from, move } = failed;
    // The move may succeed at an earlier point, so it races with all moves before it.
    failed.footprint = 'everything';
    if (isImpossible) {
      from.moves = from.moves.filter((otherMove) => otherMove !== move);
      from.edges = from.edges.filter((edge) => edge.move !== move);
    }
    if (from.moves.length === 0) this.#queue.set(from, { node: from, guide: [], distance });
    this.#enqueue(from, () => true, distance);
  }

  #enqueue(from: TreeNode, isWanted: (move: Move) => boolean, distance: number, reversal: readonly Move[] = []): void {
    for (const move of awakeMoves(from).filter(isWanted)) {
      if (from.edges.some((edge) => edge.move === move)) continue;
      const node = this.getOrAddEdge(from, move).to;
      this.#queue.set(node, { node, guide: reversal.slice(1), distance: distance + (move.fault ? faultDistance : 1) });
    }
  }
}

export function pathTo(node: TreeNode): TreeEdge[] {
  const path: TreeEdge[] = [];
  for (let edge = node.parent; edge; edge = edge.from.parent) path.push(edge);
  return path.reverse();
}

function newNode(parent: TreeEdge | null): TreeNode {
  return { parent, edges: [], moves: [], observed: null, sleepSet: [], violated: null, done: false };
}

function measuredMoves(edges: readonly TreeEdge[]): MeasuredMove[] {
  return edges.flatMap(({ move, footprint }) => (footprint ? { move, footprint } : []));
}

function isStandby({ action }: Move): boolean {
  return action === 'stand-by';
}

function awakeMoves({ moves, sleepSet }: TreeNode): Move[] {
  return moves.filter((move) => !sleepSet.some((sleeping) => isSameMove(sleeping.move, move)));
}

function isSameMove(one: Move, other: Move): boolean {
  return moveText(one) === moveText(other);
}
