import { REBALANCE, type SearchFault } from '../../common/model/fault.ts';
import { isInstanceOf } from '../../common/model/instance-name.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import type { FreeRun } from '../free-run/free-run.ts';
import { clockName, type Move, type MoveAction } from '../free-run/move.ts';
import { hasNothingToFetch } from '../free-run/positions.ts';
import type { LocalState, ParticipantSessions, SharedState } from '../free-run/run-state.ts';
import { listScaleDowns } from '../free-run/standby.ts';
import { type FaultBound, type FaultsUsed, withFaults } from './bound.ts';

const tick: Move = { actor: clockName, action: 'tick', fault: null };
const earlyTick: Move = { ...tick, isEarly: true };
const lastingTick: Move = { ...tick, form: 'lasting' };

const standBy = ({ name }: { readonly name: string }): Move => ({ actor: name, action: 'stand-by', fault: null });

function listSharingReaders(
  participants: readonly ParticipantSessions[],
  locals: readonly { readonly state: LocalState }[],
) {
  return participants.flatMap(({ name }, index) => {
    const standby = locals[index]?.state.standby;
    return standby ? { name, ...standby } : [];
  });
}

/** Once only a paused module can move, it may stay frozen while the others wait for their timers. */
function listStragglerTicks(
  participants: readonly ParticipantSessions[],
  locals: readonly { readonly state: LocalState }[],
  moves: readonly Move[],
): Move[] {
  return participants.flatMap(({ name }, index) => {
    if (!locals[index]?.state.mayStraggle || moves.some(({ actor }) => actor !== name)) return [];
    const others = locals.slice(0, -1).toSpliced(index, 1);
    return others.some(({ state }) => state.awaitsTimer) ? { ...tick, straggler: name } : [];
  });
}

/** A slow statement may outlast more timers, once all other pending operations have run. */
function mayExtendSlowStatement(locals: readonly { readonly state: LocalState }[]): boolean {
  const pending = locals
    .flatMap(({ state }) => state.choices ?? [])
    .filter(({ action, isQueued }) => !isQueued && action !== 'fetch' && action !== 'start');
  return pending.length === 1 && pending[0]?.isSlow === true;
}

function listStandbys(
  participants: readonly ParticipantSessions[],
  locals: readonly { readonly state: LocalState }[],
  moves: readonly Move[],
): Move[] {
  if (!locals.some(({ state }) => state.standby?.isUnused)) return [];
  // Standing by earlier would lead to the same ends, through more states.
  const readers = listSharingReaders(participants, locals);
  const movers = new Set(moves.flatMap(({ actor }) => (actor === clockName ? [] : actor)));
  const hasIdlePeer = (group: string) => readers.some((peer) => peer.group === group && !movers.has(peer.name));
  const spare = readers.filter(({ name, group, isUnused }) => isUnused && movers.has(name) && hasIdlePeer(group));
  return spare.length === movers.size ? spare.map(standBy) : [];
}

/** A rebalance comes before the consumer's next operation, which may be a fetch that still waits for a record. */
function listRebalances(
  participants: readonly ParticipantSessions[],
  locals: readonly { readonly state: LocalState }[],
): Move[] {
  return participants.flatMap(({ name: actor }, index) => {
    const { mayRebalance, choices } = locals[index]?.state ?? {};
    const { action, codeLine } = choices?.[0] ?? {};
    if (!mayRebalance || !action || action === IMPLICIT_COMMIT) return [];
    const eviction: Move = { actor, action, fault: REBALANCE, ...(codeLine && { codeLine }) };
    return [eviction, { ...eviction, form: 'ordinary' }];
  });
}

/** Only a partition's batch is split: a client handles and commits the batches of different partitions separately anyway. */
function listPartialFetches(move: Move, { fetchPositions }: LocalState, { logEnds }: SharedState): Move[] {
  const positions = fetchPositions ?? [];
  const withBatch = positions.filter(
    ({ log, offset }) => offset !== null && offset + 1 < (logEnds[log]?.afterLast ?? 0),
  );
  const readable = withBatch.filter((position) => !hasNothingToFetch(position, logEnds));
  const partitions = new Set(readable.map(({ partition }) => partition));
  return [...partitions].map((firstPartition) => (positions.length > 1 ? { ...move, firstPartition } : move));
}

function withLastingFaults(moves: readonly Move[], retriedFaults?: readonly SearchFault[]): readonly Move[] {
  if (!retriedFaults) return moves;
  const retried = moves.filter(({ fault }) => fault && retriedFaults.includes(fault));
  return [...moves, ...retried.map((move): Move => ({ ...move, form: 'lasting' }))];
}

/**
 * A partial-order reduction: a statement that opens a session commutes with every other move, so it goes first. Only the
 * first one of a session gets faults, which stand for a failed connect.
 */
function selectOpening(
  participants: readonly ParticipantSessions[],
  locals: readonly { readonly state: LocalState }[],
  moves: readonly Move[],
): Move[] | null {
  for (const [index, { state }] of locals.entries()) {
    for (const [position, { action, opening }] of state.choices?.entries() ?? []) {
      if (!opening) continue;
      const name = participants[index]?.name;
      const own = moves.filter(
        (move) => move.actor === name && move.action === action && (move.choice ?? 0) === position,
      );
      if (own.length > 0) return opening === 'first' ? own : own.filter(({ fault }) => fault === null);
    }
  }
  return null;
}

export class EnabledMoves {
  readonly bound: FaultBound;
  readonly #moveLists = new Map<string, readonly Move[]>();

  constructor(bound: FaultBound) {
    this.bound = bound;
  }

  /**
   * The enabled moves in the current state of `run`. An instance stands by only at the start, because a search with
   * partial-order reduction may never reach a state in which only that instance can move.
   */
  inRun(run: FreeRun, faultsUsed: FaultsUsed): Move[] {
    const { participants, shared } = run;
    const locals = participants.map(({ name }) => ({ state: run.localStateOf(name) }));
    const moves = this.#listWork(participants, locals, shared, faultsUsed);
    const isAtStart = moves.length > 0 && run.moves.every(({ action }) => action === 'stand-by');
    if (!isAtStart) return moves;
    const readers = listSharingReaders(participants, locals);
    const spare = readers.filter((reader) => readers.some((peer) => peer !== reader && peer.group === reader.group));
    const scaleDowns = run.moves.length === 0 ? listScaleDowns(run.world.options.scenario) : [];
    return [...moves, ...spare.map(standBy), ...scaleDowns];
  }

  /** The enabled moves in a fixed order, including those with a fault that the bound still allows. */
  list(
    participants: readonly ParticipantSessions[],
    locals: readonly { readonly state: LocalState }[],
    shared: SharedState,
    faultsUsed: FaultsUsed,
  ): Move[] {
    const moves = this.#listWork(participants, locals, shared, faultsUsed);
    const openingMoves = selectOpening(participants, locals, moves);
    if (openingMoves) return openingMoves;
    const mayRebalance = this.bound.faults.includes(REBALANCE) && faultsUsed.faults < this.bound.maxFaults;
    // A state without other moves must remain the end of a schedule.
    const rebalances = mayRebalance && moves.length > 0 ? listRebalances(participants, locals) : [];
    moves.push(...listStandbys(participants, locals, moves), ...rebalances);
    return moves;
  }

  #listWork(
    participants: readonly ParticipantSessions[],
    locals: readonly { readonly state: LocalState }[],
    shared: SharedState,
    faultsUsed: FaultsUsed,
  ): Move[] {
    const moves = locals.flatMap(({ state }, index) => {
      const actor = participants[index]?.name ?? '';
      if (!state.choices)
        return withLastingFaults(this.#movesOf(actor, state, shared, faultsUsed), state.retriedFaults);
      return state.choices.flatMap(({ action, codeLine = null, isQueued, isPartial, retriedFaults }, choice) => {
        if (isQueued) return [];
        if (isPartial) return listPartialFetches({ actor, action, fault: null, choice }, state, shared);
        const fetchPositions = action === 'fetch' ? state.fetchPositions : null;
        // A shutdown does not depend on the choice.
        const closesGracefully = choice === 0 && state.closesGracefully === true;
        const chosen = { ...state, next: action, codeLine, fetchPositions, closesGracefully };
        const plainMoves = this.#movesOf(actor, chosen, shared, faultsUsed);
        return withLastingFaults(plainMoves, retriedFaults).map((move) => (choice > 0 ? { ...move, choice } : move));
      });
    });
    for (const actor of new Set(shared.senders)) moves.push(...this.#movesWithFaults(actor, 'arrival', faultsUsed));
    // The clock is the last participant.
    const clock = locals.at(-1)?.state;
    const mayTick = clock?.awaitsTimer && locals.slice(0, -1).some(({ state }) => state.awaitsTimer);
    // PostgreSQL commits an autocommit statement even if its client stands still.
    if (clock?.pause && moves.some(({ action }) => action === IMPLICIT_COMMIT))
      return this.#withoutLastMovers(moves.filter(({ action }) => action !== 'advance'));
    if (moves.some(({ action }) => action !== 'advance')) {
      if (clock?.pause && faultsUsed.faults === 0) moves.push(...listStragglerTicks(participants, locals, moves));
      if (mayTick && mayExtendSlowStatement(locals)) moves.push(lastingTick);
      const { faults, maxFaults } = this.bound;
      // A search for rebalances would otherwise blame one for what a slow operation does.
      const hasOnlyRebalances = faults.length === 1 && faults[0] === REBALANCE;
      const mayTickEarly = mayTick && !clock.pause && !hasOnlyRebalances && faultsUsed.faults < maxFaults;
      return this.#withoutLastMovers(mayTickEarly ? [...moves, earlyTick] : moves);
    }
    const mustPause = clock?.pause && clock.next === 'advance' && faultsUsed.faults > 0;
    if ((mayTick && !mustPause) || clock?.pause === 'straggling') return [...moves, tick];
    for (const [index, { state }] of locals.entries()) {
      if (state.atRest) moves.push(...this.#movesWithFaults(participants[index]?.name ?? '', state.atRest, faultsUsed));
    }
    // Without another move, the schedule ends anyway.
    return moves.every(({ action }) => action === 'end') ? [] : moves;
  }

  #movesOf(actor: string, state: LocalState, shared: SharedState, faultsUsed: FaultsUsed): readonly Move[] {
    const { next, fetchPositions, fetchesAnyPartition } = state;
    const readyPositions = fetchPositions?.filter((position) => !hasNothingToFetch(position, shared.logEnds));
    if (next === null || readyPositions?.length === 0) return [];
    const options = this.#movesWithFaults(actor, next, faultsUsed, state);
    if (!fetchesAnyPartition || !readyPositions || readyPositions.length === 1) return options;
    const partitions = [...new Set(readyPositions.map(({ partition }) => partition))];
    // After a fault the consumer sees no record, so the order of partitions does not matter.
    return options.flatMap((move) =>
      move.fault ? move : partitions.map((partition) => ({ ...move, firstPartition: partition })),
    );
  }

  #withoutLastMovers(moves: Move[]): Move[] {
    const { runsLast = [] } = this.bound;
    if (runsLast.length === 0) return moves;
    const preferredMoves = moves.filter(({ actor }) => !runsLast.some((process) => isInstanceOf(actor, process)));
    return preferredMoves.some(({ actor }) => actor !== clockName) ? preferredMoves : moves;
  }

  /** Memoizes {@link withFaults}, so that the many states share their move objects. */
  #movesWithFaults(
    actor: string,
    action: MoveAction,
    faultsUsed: FaultsUsed,
    state: Partial<LocalState> = {},
  ): readonly Move[] {
    const { occurrence = 1, sends: site, codeLine, closesGracefully, hasBatch } = state;
    const key = `${actor} ${action} ${occurrence} ${codeLine} ${site?.step} ${site?.count} ${closesGracefully} ${hasBatch} ${faultsUsed.faults} ${faultsUsed.crashes}`;
    const cached = this.#moveLists.get(key);
    if (cached) return cached;
    const move = {
      actor,
      action,
      fault: null,
      ...(occurrence > 1 ? { occurrence } : {}),
      ...(codeLine ? { codeLine } : {}),
    };
    const moves = withFaults(move, faultsUsed, this.bound, state);
    this.#moveLists.set(key, moves);
    return moves;
  }
}
