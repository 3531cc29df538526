import { limits } from '../base/limits.js';
import type { Chooser } from '../choices/chooser.js';
import type { FaultKind } from '../model/fault.js';
import type { InvariantName } from '../model/names.js';
import type { DatabaseServer, EngineRefusal } from '../postgres/ports.js';
import type { BranchSpec, Scenario, Step } from '../scenario/scenario.js';
import type { FreeWorld } from '../scenario/scenario-text.js';
import type { Bound } from './bound.js';
import { type Counterexample, shortened } from './counterexample.js';
import { Explorer, violatedIn } from './explorer.js';
import { RememberedServer } from './remembered-server.js';
import { ScheduleRecorder } from './schedule-recorder.js';
import { begin, beyondReach, branchOf, judge, runsWrongVariant, type Stage, stageOf } from './stage.js';
import {
  backwards,
  type CallSiteCell,
  type Cell,
  cellsOf,
  type End,
  endsOf,
  type State,
  violatedWithoutFaults,
} from './state-graph.js';
import { waysTo } from './ways.js';

/** How far an exploration has come. */
export interface Progress {
  /** Schedules that have really been played. */
  readonly played: number;
  readonly states: number;
  /** Whether some end violates something. */
  readonly breaks: boolean;
}

export interface ExploreOptions {
  readonly bound: Bound;
  /** Asked again and again whether to stop with what is known. */
  readonly enough: (progress: Progress) => boolean | Promise<boolean>;
  /** Draws the schedules, instead of one after another that finds something out. */
  readonly chooser?: Chooser | undefined;
  /** Aborted where what has been found is to be told as it is. */
  readonly signal?: AbortSignal | undefined;
}

/** What is known of a world after everything, or a part of it, has been tried. */
export interface Exploration {
  readonly world: FreeWorld;
  readonly branch: BranchSpec;
  /** The scenario that was played, with all its processes. */
  readonly scenario: Scenario;
  readonly bound: Bound;
  /** Whether nothing within the bound is unknown. */
  readonly complete: boolean;
  /** Whether there are more states than can be kept. */
  readonly isFull: boolean;
  /** Schedules covered: merged states count for all that lead through them. */
  readonly schedules: bigint;
  readonly states: number;
  /** Schedules that were really played, and how often PostgreSQL was asked. */
  readonly played: number;
  readonly questions: number;
  readonly ends: readonly End[];
  /** `cells` takes all operations of one name together; `callSites` tells them apart. */
  readonly cells: readonly Cell[];
  readonly callSites: readonly CallSiteCell[];
  /** The kinds of faults that have hit something. */
  readonly fired: readonly FaultKind[];
  /** What the embedded PostgreSQL refused on the way, by its reasons. */
  readonly refused: ReadonlyMap<EngineRefusal['reason'], number>;
  /** Schedules that went on and on, and were given up. */
  readonly endless: number;
  /** Steps of the author that nobody takes when everybody runs freely. */
  readonly leftOut: readonly Step[];
  /** What the variants are there for: one that is wrong on purpose breaks; null where nobody runs a program. */
  readonly meant: 'breaks' | 'holds' | null;
  /** Invariants that no program can keep which does what the programs here do. */
  readonly beyond: readonly InvariantName[];
  readonly counterexample: Counterexample | null;
}

/** Tries everything that can happen in a world within a bound, as far as there is time for it. */
export async function explore(
  world: FreeWorld,
  server: DatabaseServer,
  { bound, enough, chooser, signal }: ExploreOptions,
): Promise<Exploration> {
  const stage = stageOf(world);
  const remembered = new RememberedServer(server);
  const explorer = await Explorer.open(stage, remembered, bound);
  const { root, space, played } = explorer;
  for (let more = true; more && space.size < limits.explore.states; ) {
    if (await enough({ played: played.schedules, states: space.size, breaks: space.breaks })) break;
    more = await (chooser ? explorer.draw(chooser) : explorer.explore());
  }
  const states = backwards(root);
  const ends = endsOf(root, states);
  const breaks = ends.some(({ violated }) => violated.length > 0);
  const counterexample = breaks ? await broken(stage, root, states, ends, remembered, server, signal) : null;
  const programs = new Map(stage.scenario.processes.map(({ name, program }) => [name, program]));
  const known = counterexample?.faults === 0 ? counterexample.violated : [];
  const { byOperation: cells, byCallSite: callSites } = cellsOf(root, programs, known, states);
  return {
    ...{ world, branch: branchOf(world), scenario: stage.scenario, bound, ends, cells, callSites, counterexample },
    complete: root.done && space.refused.size === 0 && space.endless === 0,
    isFull: !root.done && space.size >= limits.explore.states,
    schedules: ends.reduce((sum, { count }) => sum + count, 0n),
    states: space.size,
    played: played.schedules,
    questions: remembered.questions,
    fired: bound.faults.filter((kind) => cells.some(({ fault }) => fault === kind)),
    refused: space.refused,
    endless: space.endless,
    leftOut: stage.script.leftOut,
    meant: stage.scenario.processes.length === 0 ? null : runsWrongVariant(stage) ? 'breaks' : 'holds',
    beyond: beyondReach(stage),
  };
}

/**
 * The shortest schedule that violates something, as a scenario that has been played on `server` itself. A wrong program shows
 * itself in a part of the author's story already; where there is none the whole of it has to be told.
 */
async function broken(
  stage: Stage,
  root: State,
  states: State[],
  ends: readonly End[],
  remembered: RememberedServer,
  server: DatabaseServer,
  signal: AbortSignal | undefined,
): Promise<Counterexample | null> {
  const violated = violatedWithoutFaults(states);
  const atEnds = new Set(ends.flatMap((end) => end.violated));
  const isWanted = (state: State) =>
    (violated.get(state)?.size ?? 0) > 0 && (runsWrongVariant(stage) || state.edges?.length === 0);
  let tries = 0;
  for (const moves of waysTo(root, isWanted)) {
    if (++tries > limits.explore.waysTried || (tries > 1 && signal?.aborted)) break;
    const run = await begin(stage, remembered);
    const turns = new ScheduleRecorder(run);
    for (const move of moves) await turns.take(move);
    const steps = turns.steps();
    const verdicts = await judge(run);
    // Where the story breaks off, something may be left undone that would have been done.
    const invariant = violatedIn(verdicts).find((name) => atEnds.has(name));
    if (invariant === undefined) continue;
    const reason = verdicts.find(({ name }) => name === invariant)?.evidence[0]?.code;
    remembered.leave();
    const found = await shortened(stage, steps, { invariant, reason }, server, signal);
    if (found) return found;
  }
  return null;
}
