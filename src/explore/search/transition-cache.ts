import { assert, assertDefined } from '../../common/base/assert.ts';
import { isDelay } from '../../common/model/fault.ts';
import type { UnsupportedKey } from '../../servers/postgres/database.ts';
import type { Interest } from '../../simulator/invariants/invariant.ts';
import { type Move, moveText } from '../free-run/move.ts';
import type { ParticipantSessions } from '../free-run/run-state.ts';
import type { PendingQuery, Query, StateTracker } from '../reply-cache/server-state.ts';
import { nameOfKey, numberOfKey } from '../reply-cache/session-key.ts';
import type { GlobalState, StatePart } from './global-state.ts';
import { type LocalHit, LocalTransitionCache, type MoveParticipants, type Waiter } from './local-transition-cache.ts';
import { PauseTransitions } from './pause-transitions.ts';

/** Why a move has no next state: PostgreSQL rejected it, or its step cannot be taken yet. */
export type MoveFailure = UnsupportedKey | 'impossible';

/** The observed result of running a move. */
export interface ExecutedMove {
  readonly to: GlobalState | MoveFailure;
  /** Whether the move involved only the mover and its database sessions. */
  readonly isDatabaseOnly: boolean;
  /** Whether only time has passed: it caused no other event, and drew no id. */
  readonly isOnlyTime: boolean;
  /** Whether idle processes should look for work again. */
  readonly wakesIdle: boolean;
  /** For each invariant, which inputs it reads to process this move. */
  readonly interests: readonly Interest[];
  /** The queries sent; null if the server does not track them. */
  readonly queries: readonly Query[] | null;
}

type LocalPart = GlobalState['locals'][number];

/** The cached result of a move that involves several participants. `locals` holds only the changed parts. */
interface JointTransition extends Pick<GlobalState, 'serverStateId' | 'shared'> {
  readonly id: number;
  readonly locals: ReadonlyMap<number, LocalPart>;
}

/**
 * Predicts the state after a move from moves executed in other states, so that most moves are never executed. The mover
 * is the participant that makes the move. A local transition involves only the mover and those who wait for its locks,
 * and is reused widely; see {@link LocalTransitionCache}. A joint transition involves other participants too, and is reused
 * only if every part of the state that it may depend on is equal.
 */
export class TransitionCache {
  /** The participants, in the order of {@link GlobalState.locals}. */
  readonly participants: readonly ParticipantSessions[];
  readonly server: StateTracker;
  readonly #local: LocalTransitionCache;
  readonly #pauses: PauseTransitions;
  readonly #joint = new Map<string, JointTransition | MoveFailure>();
  /** Maps the state of an idle process to its state after waking up. */
  readonly #woken = new Map<LocalPart, LocalPart>();
  /** An invariant's next state, keyed by the transition, the invariant's index and its previous state. */
  readonly #invariantStates = new Map<string, StatePart>();

  constructor(participants: readonly ParticipantSessions[], server: StateTracker) {
    this.participants = participants;
    this.server = server;
    this.#local = new LocalTransitionCache(server);
    this.#pauses = new PauseTransitions(server);
  }

  /** Returns the next state, a cached failure, a query that must run first, or null if the move must be run. */
  lookUp(from: GlobalState, move: Move): GlobalState | MoveFailure | PendingQuery | null {
    if (changesAnything(move)) return null;
    const paused = move.action === 'advance' && this.#pauses.lookUp(from);
    if (paused) return paused;
    const mover = this.#moverIndex(move);
    const participants = this.#participantsOf(from, mover);
    let pending: PendingQuery | null = null;
    for (const key of mayBeLocal(from, mover) ? localKeys(from, mover, move) : []) {
      const lookupResult = this.#local.lookUp(key, participants, from.serverStateId);
      if (lookupResult.kind === 'refused') return lookupResult.reason;
      if (lookupResult.kind === 'pending') pending ??= lookupResult;
      if (lookupResult.kind === 'hit') return this.#applyLocal(lookupResult, lookupResult.serverStateId, from, move);
    }
    const joint = this.#joint.get(this.#jointKey(from, mover, move));
    if (typeof joint === 'string') return joint;
    if (!joint) return pending;
    const invariants = this.#invariantsAfter(from, () => `joint ${joint.id}`);
    const locals = from.locals.map((part, index) => joint.locals.get(index) ?? part);
    return invariants && { serverStateId: joint.serverStateId, shared: joint.shared, locals, invariants };
  }

  record(from: GlobalState, move: Move, executed: ExecutedMove): void {
    // Not cacheable: the result depends on more than the global state.
    if (executed.queries === null || changesAnything(move)) return;
    const mover = this.#moverIndex(move);
    const hit = this.#recordLocal(from, mover, move, executed, executed.queries);
    const { to } = executed;
    if (typeof to === 'string') {
      if (this.lookUp(from, move) !== to) this.#joint.set(this.#jointKey(from, mover, move), to);
      return;
    }
    if (move.action === 'advance' && executed.isOnlyTime && executed.queries.length === 0)
      this.#pauses.record(from, to);
    const joint = hit ? null : this.#recordJoint(from, mover, move, to);
    for (const [index, invariant] of from.invariants.entries()) {
      const key = hit ? this.#invariantKey(hit, index, from, move) : `joint ${joint?.id}`;
      if (key !== null)
        this.#invariantStates.set(`${key} ${index} ${invariant.id}`, assertDefined(to.invariants[index], 'invariant'));
    }
  }

  #applyLocal(hit: LocalHit, serverStateId: number, from: GlobalState, move: Move): GlobalState | null {
    const { transition, waiterIndexes } = hit;
    const mover = this.#moverIndex(move);
    const locals: LocalPart[] = [];
    for (const [index, part] of from.locals.entries()) {
      let next: typeof part | undefined = part;
      if (index === mover) next = transition.local;
      else if (waiterIndexes.includes(index)) next = transition.waiters[waiterIndexes.indexOf(index)];
      else if (transition.wakesIdle && isIdle(part)) next = this.#woken.get(part);
      if (!next) return null;
      locals.push(next);
    }
    const invariants = this.#invariantsAfter(from, (index) => this.#invariantKey(hit, index, from, move));
    return invariants && { serverStateId, shared: transition.shared ?? from.shared, locals, invariants };
  }

  #recordLocal(
    from: GlobalState,
    mover: number,
    move: Move,
    { to, isDatabaseOnly, wakesIdle, interests }: ExecutedMove,
    queries: readonly Query[],
  ): LocalHit | null {
    if (!mayBeLocal(from, mover)) return null;
    const succeeded = typeof to === 'object';
    const usesShared = !isDatabaseOnly || (succeeded && to.shared !== from.shared);
    const describeResult = (waiterIndexes: readonly number[]) => {
      if (!succeeded) return null;
      const partAfter = (index: number) => assertDefined(to.locals[index], 'participant');
      const others = [...from.locals.entries()].filter(([index]) => index !== mover && !waiterIndexes.includes(index));
      const isWoken = (part: LocalPart) => wakesIdle && isIdle(part);
      if (others.some(([index, part]) => part !== partAfter(index) && !isWoken(part))) return null;
      for (const [index, part] of others) if (isWoken(part)) this.#woken.set(part, partAfter(index));
      const shared = usesShared ? to.shared : null;
      return { local: partAfter(mover), waiters: waiterIndexes.map(partAfter), shared, wakesIdle, interests };
    };
    const [databaseKey, sharedKey] = localKeys(from, mover, move);
    const key = usesShared ? sharedKey : databaseKey;
    return this.#local.record(key, this.#participantsOf(from, mover), from.serverStateId, queries, describeResult);
  }

  #recordJoint(from: GlobalState, mover: number, move: Move, to: GlobalState): JointTransition {
    const key = this.#jointKey(from, mover, move);
    const cachedTransition = this.#joint.get(key);
    if (typeof cachedTransition === 'object') return cachedTransition;
    const locals = new Map([...to.locals.entries()].filter(([index, part]) => part !== from.locals[index]));
    for (const index of locals.keys())
      assert(mayAffect(from, mover, index), `${moveText(move)} has changed an unrelated participant`);
    const joint = { serverStateId: to.serverStateId, shared: to.shared, locals, id: this.#joint.size };
    this.#joint.set(key, joint);
    return joint;
  }

  /** The invariants' next states, or null on a miss. `keyOf` returns null if an invariant ignores the move. */
  #invariantsAfter(from: GlobalState, keyOf: (index: number) => string | null): StatePart[] | null {
    const invariants: StatePart[] = [];
    for (const [index, invariant] of from.invariants.entries()) {
      const key = keyOf(index);
      const next = key === null ? invariant : this.#invariantStates.get(`${key} ${index} ${invariant.id}`);
      if (!next) return null;
      invariants.push(next);
    }
    return invariants;
  }

  /** A cache key: the transition plus the rows or logs that invariant `index` reads. Null if it reads nothing. */
  #invariantKey(
    { transition: { id, interests }, waiterIndexes }: LocalHit,
    index: number,
    from: GlobalState,
    { actor: name }: Move,
  ): string | null {
    const interest = interests[index] ?? 'everything';
    if (interest === 'nothing') return null;
    const rows = interest === 'rows' || interest === 'everything' ? this.server.rowsIdOf(from.serverStateId) : '';
    const logs = interest === 'logs' || interest === 'everything' ? from.shared.id : '';
    return `${id} ${name} ${waiterIndexes} ${rows} ${logs}`;
  }

  #jointKey(from: GlobalState, mover: number, move: Move): string {
    const locals = from.locals.map(({ id }, index) => (mayAffect(from, mover, index) ? id : ''));
    return `${from.serverStateId} ${from.shared.id} ${locals.join()} ${moveText(move)}`;
  }

  #moverIndex({ actor: mover }: Move): number {
    return this.participants.findIndex(({ name }) => name === mover);
  }

  #participantsOf(from: GlobalState, mover: number): MoveParticipants {
    const { sessions } = assertDefined(this.participants[mover], 'participant');
    return { sessions, findWaiter: (session) => this.#findWaiter(from, mover, session) };
  }

  #findWaiter(from: GlobalState, mover: number, session: string): Waiter | null {
    const name = nameOfKey(session);
    // The session of an invariant belongs to every participant. A request in flight may have outlived its sender.
    if (this.participants[mover]?.sessions.includes(name) || from.shared.state.dependsOnNames) return null;
    const index = this.participants.findIndex(({ sessions }) => sessions.includes(name));
    const part = from.locals[index];
    if (!part || part.state.changedBy === 'nothing' || !mayBeLocal(from, index)) return null;
    return { index, key: `${part.id} ${this.participants[index]?.sessions.indexOf(name)} ${numberOfKey(session)}` };
  }
}

function changesAnything({ action, absent }: Move): boolean {
  return action === 'late-advance' || action === 'tick' || absent !== undefined;
}

function isIdle({ state }: LocalPart): boolean {
  return state.changedBy === 'wake-up';
}

/** Whether a move by participant `mover` can change participant `index`. */
function mayAffect({ locals }: GlobalState, mover: number, index: number): boolean {
  return index === mover || locals[index]?.state.changedBy !== 'nothing' || mayChangeFreely(locals, mover, index);
}

/** Whether the move can change participant `index` in any way, by firing its timer or by rebalancing its group. */
function mayChangeFreely(locals: GlobalState['locals'], mover: number, index: number): boolean {
  const moverState = locals[mover]?.state;
  const otherState = locals[index]?.state;
  if (moverState?.next === 'advance') return otherState?.hasTimer === true;
  return moverState?.changedBy === 'anything' && otherState?.changedBy === 'anything';
}

/** Whether the move can affect other participants only by waking or unblocking them. */
function mayBeLocal({ locals }: GlobalState, mover: number): boolean {
  return locals.every((_, index) => index === mover || !mayChangeFreely(locals, mover, index));
}

/** Two cache keys: one for a move that depends only on PostgreSQL and the clock, one that also uses the shared state. */
function localKeys(
  { locals, shared }: GlobalState,
  mover: number,
  { actor: name, action, fault, form, firstPartition, occurrence, choice }: Move,
): [databaseKey: string, sharedKey: string] {
  const move = `${locals[mover]?.id} ${action} ${choice} ${fault ?? firstPartition} ${form} ${occurrence} ${shared.state.clock}`;
  // A request in flight belongs to its sender, so other participants cannot reuse the entry.
  const needsName = shared.state.dependsOnNames || isDelay(fault);
  return [move, `${move} ${shared.id} ${needsName ? name : ''}`];
}
