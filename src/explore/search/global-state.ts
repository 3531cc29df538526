import { canonicalJson } from '../../common/base/canonical.ts';
import { scenarioStart } from '../../common/base/time.ts';
import type { ProcessSpec } from '../../simulator/scenario/setup.ts';
import type { FreeRun } from '../free-run/free-run.ts';
import type { LocalState, SharedState } from '../free-run/run-state.ts';
import type { StateTracker } from '../reply-cache/server-state.ts';
import { databaseOfKey, nameOfKey, numberOfKey } from '../reply-cache/session-key.ts';

/** An interned part of a global state: equal parts are the same object. */
export interface StatePart<State = unknown> {
  readonly id: number;
  readonly state: State;
}

/**
 * Everything that determines how a run can continue. It is split into parts so that a transition can be cached by only
 * the parts it depends on. If something is missing here, the search merges different states and misses schedules.
 */
export interface GlobalState {
  /** The id of PostgreSQL's state in the reply cache. */
  readonly serverStateId: number;
  readonly shared: StatePart<SharedState>;
  /** One per participant, in the order of {@link FreeRun.participants}. */
  readonly locals: readonly StatePart<LocalState>[];
  /** One per invariant, identified by its fingerprint. */
  readonly invariants: readonly StatePart[];
}

export function equalsIgnoringServer(one: GlobalState, other: GlobalState): boolean {
  const parts = ({ shared, locals, invariants }: GlobalState) => [shared, ...locals, ...invariants];
  const others = parts(other);
  return parts(one).every((part, index) => part === others[index]);
}

/** Captures the global state of a run and interns its parts. */
export class StateInterner {
  readonly server: StateTracker;
  readonly #shared = new PartInterner<SharedState>();
  readonly #locals = new PartInterner<LocalState>();
  readonly #invariants = new PartInterner<null>();
  readonly #symmetryClasses = new PartInterner<null>();
  readonly #symmetryClassIds = new Map<string, number>();

  constructor(server: StateTracker) {
    this.server = server;
  }

  capture(run: FreeRun): GlobalState {
    const { participants, shared } = run;
    const { openSessions } = this.server;
    return {
      serverStateId: this.server.state,
      shared: this.#shared.intern(canonicalJson(shared), shared),
      locals: participants.map(({ name, sessions }) => {
        const ownSessions = openSessions.filter(({ key }) => sessions.includes(nameOfKey(key)));
        const state = run.localStateOf(name);
        const local = {
          ...state,
          hasTimer: state.hasTimer || ownSessions.some(({ times }) => times.activeAt !== null),
        };
        // Session number 0 outside a transaction behaves like a session not yet opened, so leave it out.
        const sessionFingerprints = ownSessions.flatMap(({ key, inTransaction, times, modes, isListening }) => {
          const beganAfterAdvance = times.beganAt !== null && times.beganAt !== scenarioStart;
          const isTimed = times.usesTimeouts || beganAfterAdvance;
          const isLikeUnopened = !inTransaction && !isTimed && modes.length === 0 && numberOfKey(key) === 0;
          if (isLikeUnopened && !isListening) return [];
          const anonymousKey = [databaseOfKey(key), sessions.indexOf(nameOfKey(key)), numberOfKey(key)];
          return [[anonymousKey, inTransaction, times, modes, isListening]];
        });
        return this.#locals.intern(
          canonicalJson([this.#symmetryClassOf(run, name), local, sessionFingerprints]),
          local,
        );
      }),
      invariants: run.world.recorder.monitor
        .fingerprints()
        .map((fingerprint) => this.#invariants.intern(canonicalJson(fingerprint, withoutDetails), null)),
    };
  }

  /**
   * Returns a participant's symmetry class. Processes whose specs differ only in name and position share a class, and therefore
   * local states. Each actor has a separate class.
   */
  #symmetryClassOf({ world }: FreeRun, actor: string): number {
    const existing = this.#symmetryClassIds.get(actor);
    if (existing !== undefined) return existing;
    const spec = world.processes.get(actor)?.spec;
    const ignored = { name: null, codeLines: null } satisfies Partial<Record<keyof ProcessSpec, null>>;
    // How the scenario spells the assignment makes no difference between two instances.
    const consumer = spec?.consumer && { ...spec.consumer, listsPartitions: null, isImplicit: null };
    const classKey = spec ? { ...spec, ...ignored, consumer } : { actor };
    const { id } = this.#symmetryClasses.intern(canonicalJson(classKey), null);
    this.#symmetryClassIds.set(actor, id);
    return id;
  }
}

class PartInterner<State> {
  readonly #parts = new Map<string, StatePart<State>>();

  intern(text: string, state: State): StatePart<State> {
    const existing = this.#parts.get(text) ?? { id: this.#parts.size, state };
    this.#parts.set(text, existing);
    return existing;
  }
}

/** Keeps only the codes of evidence, so that states that differ in the details of a violation are merged. */
function withoutDetails(key: string, value: unknown): unknown {
  if (key === 'furtherEvidence') return undefined;
  if (key !== 'evidence' || !Array.isArray(value)) return value;
  return [...new Set(value.map(({ code }: { code: string }) => code))].sort();
}
