import { assert } from '../base/assert.js';
import { limits } from '../base/limits.js';
import type { Chooser } from '../choices/chooser.js';
import type { NamedVerdict } from '../invariants/registry.js';
import { type DatabaseServer, EngineRefusal } from '../postgres/ports.js';
import { type Bound, nothingSpent } from './bound.js';
import { type FreeRun, NotYet, type Taken } from './free-run.js';
import { KnownMoves, type Obstacle } from './known-moves.js';
import { type Move, moveText } from './move.js';
import { concernsSessions } from './run-state.js';
import type { TellsStates } from './server-state.js';
import { isSameBesideServer, Situations } from './situation.js';
import { begin, judge, type Stage } from './stage.js';
import { type KnownEdge, type KnownState, StateSpace } from './state-space.js';

/**
 * Finds out everything that can happen within a bound. It plays one schedule after another from the beginning, each along
 * moves of which nothing is known yet.
 */
export class Explorer {
  /** The schedules that have been played, and the moves made in them. */
  readonly played = { schedules: 0, moves: 0 };
  readonly space: StateSpace;
  /** The state at the beginning. */
  readonly root: KnownState;
  readonly situations: Situations;
  /** A run that stands at the beginning. */
  #ready: FreeRun | null;

  private constructor(
    readonly stage: Stage,
    readonly server: DatabaseServer & TellsStates,
    bound: Bound,
    run: FreeRun,
  ) {
    this.situations = new Situations(server);
    this.space = new StateSpace(new KnownMoves(run.acting, server), bound);
    this.root = this.space.stateOf(this.situations.of(run), nothingSpent);
    this.#ready = run;
  }

  static async open(stage: Stage, server: DatabaseServer & TellsStates, bound: Bound): Promise<Explorer> {
    return new Explorer(stage, server, bound, await begin(stage, server));
  }

  /**
   * Searches on; asks PostgreSQL, or plays a schedule, where that finds something out. Returns whether anything is left to
   * find out.
   */
  async explore(): Promise<boolean> {
    const { space, root } = this;
    let way = space.nextUnknown(root, 0);
    if (!way || space.unasked.size >= limits.explore.questionsAtOnce) {
      await this.#askAll();
      return !root.done;
    }
    const run = await this.#begin();
    let state = root;
    for (let made = 0; way; ) {
      for (const edge of way) {
        const to = await this.#take(run, state, edge);
        if (!to) return true;
        state = to;
        made++;
      }
      if (state.edges?.length === 0 && !state.done) {
        await this.#judge(run, state);
        break;
      }
      way = space.nextUnknown(state, made);
      if (way || state.done) continue;
      await this.#askAll();
      way = space.nextUnknown(state, made);
    }
    return true;
  }

  /** Asks PostgreSQL everything that decides what comes of a move. */
  async #askAll(): Promise<void> {
    const unasked = [...this.space.unasked.values()];
    this.space.unasked.clear();
    await this.server.findAnswers(unasked);
  }

  /** Plays a schedule whose every move `chooser` draws. Returns whether anything is left to find out. */
  async draw(chooser: Chooser): Promise<boolean> {
    const run = await this.#begin();
    const way = [this.root];
    for (let state: KnownState | null = this.root; state; ) {
      const edges: KnownEdge[] = this.space.edgesOf(state).filter(({ refused }) => !refused);
      const names = edges.map(({ move }) => moveText(move));
      const edge = names.length === 0 ? undefined : edges[await chooser.choose('move', names)];
      if (edge && way.length > limits.explore.moves) this.space.giveUp(edge);
      else if (edge) {
        state = await this.#take(run, state, edge);
        if (state) way.push(state);
        continue;
      } else if (edges.length === 0 && !state.done) await this.#judge(run, state);
      break;
    }
    this.space.settle(way);
    return !this.root.done;
  }

  async #begin(): Promise<FreeRun> {
    const run = this.#ready ?? (await begin(this.stage, this.server));
    this.#ready = null;
    this.played.schedules++;
    return run;
  }

  /** Makes a move. Returns null where that is not possible after all, or where nothing is known of what comes of it. */
  async #take(run: FreeRun, state: KnownState, edge: KnownEdge): Promise<KnownState | null> {
    const { move, to } = edge;
    this.played.moves++;
    if (to) {
      await run.take(move);
      return to;
    }
    const met = this.situations.of(run);
    assert(isSameBesideServer(met, state.situation), `${moveText(move)} begins in another state than expected`);
    this.server.takeAsked();
    const taken = await make(run, move);
    const asked = this.server.takeAsked();
    const { events, isNews } = typeof taken === 'string' ? nothing : taken;
    this.space.learn(state, edge, {
      to: typeof taken === 'string' ? taken : this.situations.of(run),
      isApart: concernsSessions(events),
      isNews,
      interests: run.world.recorder.watch.interests(events),
      asked,
    });
    return edge.to;
  }

  async #judge(run: FreeRun, state: KnownState): Promise<void> {
    try {
      this.space.judged(state, violatedIn(await judge(run)));
    } catch (error) {
      if (!(error instanceof EngineRefusal)) throw error;
      this.space.judged(state, error.reason);
    }
  }
}

const nothing: Taken = { events: [], isNews: false };

/** Makes a move. Returns what has come of it, or what has kept it from being made. */
async function make(run: FreeRun, move: Move): Promise<Taken | Obstacle> {
  try {
    return await run.take(move);
  } catch (error) {
    if (error instanceof NotYet) return 'impossible';
    if (error instanceof EngineRefusal) return error.reason;
    throw error;
  }
}

export function violatedIn(verdicts: readonly NamedVerdict[]): string[] {
  return verdicts.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
}
