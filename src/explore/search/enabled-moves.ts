import type { Move, MoveAction, StepSite } from '../free-run/move.js';
import type { LocalState, ParticipantSessions, SharedState } from '../free-run/run-state.js';
import { type Bound, type FaultsUsed, withFaults } from './bound.js';

export class EnabledMoves {
  readonly #moveLists = new Map<string, readonly Move[]>();

  constructor(readonly bound: Bound) {}

  /** The enabled moves in a fixed order, including those with a fault that the bound still allows. */
  of(
    participants: readonly ParticipantSessions[],
    locals: readonly { readonly state: LocalState }[],
    { endOffsets, senders }: SharedState,
    faultsUsed: FaultsUsed,
  ): Move[] {
    const moves = locals.flatMap(({ state }, index) => {
      const { next, occurrence, sends, fetchPositions, fetchesAnyPartition } = state;
      const ready = fetchPositions?.filter(({ log, offset }) => offset !== endOffsets[log]);
      if (next === null || ready?.length === 0) return [];
      const options = this.#movesWithFaults(participants[index]?.name ?? '', next, faultsUsed, occurrence, sends);
      if (!fetchesAnyPartition || !ready || ready.length === 1) return options;
      // After a fault the consumer sees no record, so the order of partitions does not matter.
      return options.flatMap((move) =>
        move.fault ? move : ready.map(({ partition }) => ({ ...move, firstPartition: partition })),
      );
    });
    return [...moves, ...[...new Set(senders)].flatMap((actor) => this.#movesWithFaults(actor, 'arrival', faultsUsed))];
  }

  /** Memoizes {@link withFaults}, so that the many states share their move objects. */
  #movesWithFaults(
    actor: string,
    action: MoveAction,
    faultsUsed: FaultsUsed,
    occurrence = 1,
    site?: StepSite,
  ): readonly Move[] {
    const key = `${actor} ${action} ${occurrence} ${site?.step} ${site?.count} ${faultsUsed.faults} ${faultsUsed.crashes}`;
    const known =
      this.#moveLists.get(key) ??
      withFaults(
        { actor, action, fault: null, ...(occurrence > 1 ? { occurrence } : {}) },
        faultsUsed,
        this.bound,
        site,
      );
    this.#moveLists.set(key, known);
    return known;
  }
}
