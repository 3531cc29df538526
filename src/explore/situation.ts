import { canonical } from '../base/canonical.js';
import type { FreeRun } from './free-run.js';
import type { OwnState, SharedState } from './run-state.js';
import type { TellsStates } from './server-state.js';
import { databaseIn, nameIn, numberIn } from './session-key.js';

/** A part of a situation. Equal parts are one object. */
export interface Part<State = unknown> {
  readonly id: number;
  readonly state: State;
}

/**
 * The state of a world in its parts, so that a move can be remembered by the parts that it meets. Together they decide
 * everything that can come.
 */
export interface Situation {
  /** The state that PostgreSQL is in. */
  readonly server: number;
  readonly shared: Part<SharedState>;
  /** Of each process and actor, in the order of {@link FreeRun.acting}. */
  readonly own: readonly Part<OwnState>[];
  /** Of each invariant: what it has seen. */
  readonly checks: readonly Part[];
}

/** Whether two situations are one, whatever number PostgreSQL gives its state. */
export function isSameBesideServer(one: Situation, other: Situation): boolean {
  const parts = ({ shared, own, checks }: Situation) => [shared, ...own, ...checks];
  const others = parts(other);
  return parts(one).every((part, index) => part === others[index]);
}

/** Describes runs. Equal situations have equal parts. */
export class Situations {
  readonly #shared = new Parts<SharedState>();
  readonly #own = new Parts<OwnState>();
  readonly #checks = new Parts<null>();
  /** What each actor is, whatever its name. */
  readonly #kinds = new Map<string, unknown>();

  constructor(readonly server: TellsStates) {}

  of(run: FreeRun): Situation {
    const { acting, shared } = run;
    const { openSessions } = this.server;
    return {
      server: this.server.state,
      shared: this.#shared.of(canonical(shared), shared),
      own: acting.map(({ name, sessions }) => {
        const own = run.own(name);
        // A session that holds nothing is as good as a new one.
        const open = openSessions.flatMap(({ key, holds }) => {
          const place = sessions.indexOf(nameIn(key));
          return place >= 0 && (holds || numberIn(key) > 0) ? [[databaseIn(key), place, numberIn(key), holds]] : [];
        });
        return this.#own.of(canonical([this.#kindOf(run, name), own, open]), own);
      }),
      checks: run.world.recorder.watch
        .fingerprints()
        .map((memory) => this.#checks.of(canonical(memory, withoutDetails), null)),
    };
  }

  /** A process is what its specification makes it; the script of an actor is its own. */
  #kindOf({ world }: FreeRun, actor: string): unknown {
    const { name, ...kind } = world.processes.get(actor)?.spec ?? { name: null, actor };
    const known = this.#kinds.get(actor) ?? kind;
    this.#kinds.set(actor, known);
    return known;
  }
}

/** The one object for each part, by what it holds as a text. */
class Parts<State> {
  readonly #known = new Map<string, Part<State>>();

  of(text: string, state: State): Part<State> {
    const known = this.#known.get(text) ?? { id: this.#known.size, state };
    this.#known.set(text, known);
    return known;
  }
}

/** What shows a violation makes no difference, and neither does what it says. */
function withoutDetails(key: string, value: unknown): unknown {
  if (key === 'furtherEvidence') return undefined;
  if (key !== 'evidence' || !Array.isArray(value)) return value;
  return [...new Set(value.map(({ code }: { code: string }) => code))].sort();
}
