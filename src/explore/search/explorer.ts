import { assert } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { type DatabaseServer, UnsupportedError } from '../../servers/postgres/database.ts';
import { type FreeRun, type MoveResult, StepNotReady } from '../free-run/free-run.ts';
import { type Move, moveText } from '../free-run/move.ts';
import { isDatabaseOnly } from '../free-run/run-state.ts';
import { type RunSetup, startRun } from '../free-run/setup.ts';
import { listScaleDowns } from '../free-run/standby.ts';
import { WorkLog } from '../free-run/work-log.ts';
import { hasIndependentDatabases } from '../reply-cache/database-parts.ts';
import type { StateTracker } from '../reply-cache/server-state.ts';
import { findSqlTraits } from '../reply-cache/sql-traits.ts';
import { type FaultBound, noFaultsUsed } from './bound.ts';
import type { Chooser } from './chooser.ts';
import { finishAndCheck } from './end-check.ts';
import {
  allMoves,
  createOneInstanceScope,
  type Entrance,
  everything,
  type Focus,
  faultAllowance,
  type Scope,
  WithinCost,
  withoutFaults,
} from './focus.ts';
import { equalsIgnoringServer, StateInterner } from './global-state.ts';
import { InnerRaceDetector } from './inner-races.ts';
import { LateWorkPlanner } from './late-work.ts';
import { createEdge, type SearchEdge, type SearchState } from './search-state.ts';
import { StateSpace } from './state-space.ts';
import { type MoveFailure, TransitionCache } from './transition-cache.ts';

/**
 * Drives the search: executes the moves and queries that {@link StateSpace} cannot resolve from the caches. A running
 * program cannot be copied, so every schedule is run from the start.
 */
export class Explorer {
  readonly setup: RunSetup;
  readonly server: DatabaseServer & StateTracker;
  /** Counts only schedules and moves that were actually run. */
  readonly executedCounts = { schedules: 0, moves: 0 };
  readonly space: StateSpace;
  readonly root: SearchState;
  readonly innerRaces: InnerRaceDetector;
  readonly interner: StateInterner;
  readonly work: WorkLog;
  /** The moves of the latest schedule that was run. */
  moves: Move[] = [];
  readonly #lateWork: LateWorkPlanner;
  /** Within each depth, these schedules come first. */
  readonly #oneInstance: Scope | null;
  readonly #start: Entrance = { move: null, exploredCost: -1 };
  /** The run that supplied the root state. The first schedule reuses it. */
  #unusedRun: FreeRun | null;
  /** Whether the current state was read from the run, and not predicted by a cache. */
  #isStateObserved = false;

  private constructor(setup: RunSetup, server: DatabaseServer & StateTracker, bound: FaultBound, run: FreeRun) {
    this.setup = setup;
    this.server = server;
    this.innerRaces = new InnerRaceDetector(setup.scenario);
    this.work = new WorkLog(setup.scenario);
    this.#oneInstance = createOneInstanceScope(setup.scenario);
    this.#lateWork = new LateWorkPlanner(setup, this.work);
    this.interner = new StateInterner(server);
    this.space = new StateSpace(new TransitionCache(run.participants, server), bound);
    this.root = this.space.internState(this.interner.capture(run), noFaultsUsed);
    for (const move of listScaleDowns(setup.scenario).toReversed())
      this.space.expandEdges(this.root).unshift(createEdge(move));
    this.#unusedRun = run;
  }

  static async open(setup: RunSetup, server: DatabaseServer & StateTracker, bound: FaultBound): Promise<Explorer> {
    server.setSqlTraits(findSqlTraits(setup.scenario));
    if (!setup.time.inSql) server.stopClock();
    if (hasIndependentDatabases(setup.scenario)) server.separateDatabases();
    return new Explorer(setup, server, bound, await startRun(setup, server));
  }

  /** Every schedule up to this depth is covered. */
  get exploredDepth(): number {
    return this.root.done ? Number.POSITIVE_INFINITY : Math.floor(this.#start.exploredCost - faultAllowance);
  }

  /** Advances the search by one schedule or one batch of queries. Returns false once `maxDepth` is finished. */
  async explore(maxDepth = Number.POSITIVE_INFINITY): Promise<boolean> {
    if (this.exploredDepth >= maxDepth) return false;
    const { space, root } = this;
    const mayGoDeeper = this.exploredDepth >= 1 && maxDepth === Number.POSITIVE_INFINITY;
    let focus = this.#chooseFocus(mayGoDeeper);
    let path = space.findPathToUnexplored(root, 0, focus);
    if (!path || space.pendingQueries.size >= limits.explore.queriesPerBatch) {
      await this.#runPendingQueries();
      return this.exploredDepth < maxDepth;
    }
    const run = await this.#startRun();
    let state = root;
    while (path) {
      for (const edge of path) {
        focus = focus.behind(state, edge);
        const to = await this.#take(run, state, edge);
        if (!to) return true;
        state = to;
      }
      if (state.edges?.length === 0 && !state.done) {
        await this.#checkEndState(run, state);
        break;
      }
      path = this.#findContinuation(state, focus, mayGoDeeper);
      if (path || state.done) continue;
      await this.#runPendingQueries();
      path = this.#findContinuation(state, focus, mayGoDeeper);
    }
    return true;
  }

  #chooseFocus(mayGoDeeper: boolean): Focus {
    const start = this.#start;
    // Schedules with a fault are the vast majority, so a deep race that needs none would otherwise be found late.
    if (mayGoDeeper && this.executedCounts.schedules % 2 === 0 && !this.root.isDoneWithoutFaults) return withoutFaults;
    const cost = Math.max(0, start.exploredCost + faultAllowance);
    const costOfDepth = Math.floor(cost) + faultAllowance;
    const oneInstance = this.#oneInstance;
    if (oneInstance && oneInstance.getExploredCost(start) < costOfDepth)
      return new WithinCost(start, costOfDepth, oneInstance);
    return new WithinCost(start, cost, allMoves);
  }

  /** Reaching a state costs a whole run, so a run that has nothing left within its focus may do later work. */
  #findContinuation(state: SearchState, focus: Focus, mayLeaveFocus: boolean): SearchEdge[] | null {
    const { space, moves } = this;
    const path = space.findPathToUnexplored(state, moves.length, focus);
    if (path || !mayLeaveFocus || space.pendingQueries.size > 0) return path;
    return space.findPathToUnexplored(state, moves.length, everything);
  }

  /** Call it when `explore` has returned false. Returns true if some schedules now continue at a later time. */
  continueWithLateWork(): boolean {
    const moves = this.#lateWork.plan(this.root);
    if (moves.size === 0) return false;
    this.space.continueEnds(this.root, moves);
    this.#start.exploredCost = -1;
    return true;
  }

  async #runPendingQueries(): Promise<void> {
    const pending = [...this.space.pendingQueries.values()];
    this.space.pendingQueries.clear();
    await this.server.loadReplies(pending);
  }

  /** Runs one schedule in which `chooser` picks every move. Returns false once the search is complete. */
  async runWithChooser(chooser: Chooser): Promise<boolean> {
    const run = await this.#startRun();
    const path = [this.root];
    let state: SearchState | null = this.root;
    while (state) {
      const edges: SearchEdge[] = this.space.expandEdges(state).filter(({ pruned }) => !pruned);
      if (edges.length === 0) {
        if (!state.done) await this.#checkEndState(run, state);
        break;
      }
      const names = edges.map(({ move }) => moveText(move));
      const edge = edges[await chooser.choose('move', names)];
      if (!edge) break;
      if (path.length > limits.explore.moves) {
        this.space.markEndless(edge);
        break;
      }
      state = await this.#take(run, state, edge);
      if (state) path.push(state);
    }
    this.space.markDone(path);
    return !this.root.done;
  }

  async #startRun(): Promise<FreeRun> {
    const run = this.#unusedRun ?? (await startRun(this.setup, this.server));
    this.#unusedRun = null;
    this.executedCounts.schedules++;
    this.moves = [];
    this.#isStateObserved = false;
    return run;
  }

  /** Runs the edge's move and returns the next state, or null if the move is impossible or PostgreSQL rejects it. */
  async #take(run: FreeRun, state: SearchState, edge: SearchEdge): Promise<SearchState | null> {
    const { move, to } = edge;
    this.executedCounts.moves++;
    this.moves.push(move);
    if (to) {
      this.#isStateObserved = false;
      await run.take(move);
      return to;
    }
    const isExpected = this.#isStateObserved || equalsIgnoringServer(this.interner.capture(run), state.globalState);
    assert(isExpected, `${moveText(move)} starts in an unexpected state`);
    this.#isStateObserved = true;
    this.server.takeQueries();
    const brokerReads = run.world.modules?.brokerReads;
    const { idCount } = run.world;
    const result = await tryMove(run, move);
    const queries = this.server.takeQueries();
    this.work.addMoves(run);
    const { events, wakesIdle } = typeof result === 'string' ? emptyResult : result;
    this.space.recordMove(state, edge, {
      to: typeof result === 'string' ? result : this.interner.capture(run),
      isDatabaseOnly: isDatabaseOnly(events) && brokerReads === run.world.modules?.brokerReads,
      isOnlyTime: events.every(({ kind }) => kind === 'clock-advanced') && idCount === run.world.idCount,
      wakesIdle,
      interests: run.world.recorder.monitor.interests(events),
      queries,
    });
    return edge.to;
  }

  async #checkEndState(run: FreeRun, state: SearchState): Promise<void> {
    this.innerRaces.inspect(run.world);
    try {
      const { violated, unavoidable, exercised, recovery } = await finishAndCheck(run, this.work);
      this.space.recordVerdict(state, { violated, unavoidable, exercised, recovery });
    } catch (error) {
      if (!(error instanceof UnsupportedError)) throw error;
      this.space.recordVerdict(state, error.key);
    }
  }
}

const emptyResult: MoveResult = { events: [], wakesIdle: false, stepFaults: [] };

async function tryMove(run: FreeRun, move: Move): Promise<MoveResult | MoveFailure> {
  try {
    return await run.take(move);
  } catch (error) {
    if (error instanceof StepNotReady) return 'impossible';
    if (error instanceof UnsupportedError) return error.key;
    throw error;
  }
}
