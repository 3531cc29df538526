import type { Evidence } from '../invariants/check.js';
import type { NamedVerdict } from '../invariants/registry.js';
import { isViolationFinal } from '../invariants/registry.js';
import type { InvariantVerdict } from '../model/names.js';
import { type DatabaseServer, EngineBroken, LimitExceeded } from '../postgres/ports.js';
import { ServerUnavailable } from '../postgres/server/unavailable.js';
import { announcedFor } from '../scenario/expectation.js';
import type { BranchSpec, Scenario } from '../scenario/scenario.js';
import type { TraceEvent } from '../trace/event.js';
import type { WorldState } from '../trace/world-state.js';
import { Judge } from './expectations.js';
import { Player } from './player.js';
import { type ErrorNote, Recorder, type Statement } from './recorder.js';
import { World } from './world.js';

export interface JudgedInvariant {
  readonly name: string;
  readonly verdict: InvariantVerdict;
  /** False for an invariant that a program claims, where no program of the run does: it then says nothing. */
  readonly applies: boolean;
  /**
   * Whether the run says nothing as long as this is not exercised. A variant that is there to violate something has shown
   * its bug when it does; how far it came with the rest says nothing.
   */
  readonly needed: boolean;
  /** Whether the scenario announces that it is violated. */
  readonly announced: boolean;
  readonly evidence: readonly Evidence[];
  /** How many more pieces there are. */
  readonly furtherEvidence: number;
}

export type RunVerdict = 'as-announced' | 'not-as-announced' | 'inconclusive';

/** One branch of a scenario, played to its end. */
export interface Run {
  readonly branch: BranchSpec;
  readonly variant: string | null;
  readonly trace: readonly TraceEvent[];
  /** What the stores hold at the end. */
  readonly world: WorldState;
  readonly invariants: readonly JudgedInvariant[];
  readonly verdict: RunVerdict;
  /** What PostgreSQL said of errors that the scenario does not expect. */
  readonly notes: readonly ErrorNote[];
}

export interface RunOptions {
  /** Takes the place of the variant that the scenario gives its processes. */
  readonly variant?: string | undefined;
  /** Shown the world when all steps have been taken, and before everything that is on its way arrives. */
  readonly visit?: ((world: World) => void) | undefined;
  readonly onStatement?: (statement: Statement) => void;
  /** Told of each event as it happens, with what the stores hold then. */
  readonly onEvent?: (event: TraceEvent, world: WorldState) => void;
}

/**
 * Plays one branch of `scenario` on `server`, which is reset before.
 * @throws StepRefused where the scenario needs what the engine cannot give.
 * @throws ScenarioFailed where PostgreSQL does not take what the scenario defines.
 * @throws SetupStopped where that takes more than it may.
 */
export async function runBranch(
  scenario: Scenario,
  branch: BranchSpec,
  server: DatabaseServer,
  { variant, visit, onEvent, onStatement }: RunOptions = {},
): Promise<Run> {
  const recorder = new Recorder(branch, onEvent, onStatement);
  const world = await World.create({ scenario, branch, variant, server, recorder });
  const defaultVariant = scenario.processes[0]?.variant;
  const player = new Player(world, new Judge(recorder, variant, defaultVariant, branch.end.violates));
  const end = await playToTheEnd(scenario, branch, world, player, visit);
  const complete = end !== 'stopped';
  if (complete) {
    recorder.emit({ kind: 'run-ended', unfinished: world.unfinished(), blocked: world.blocked() });
    player.checker.checkState(end === 'complete' ? branch.end : { ...branch.end, violates: null });
  }
  const expected = announcedFor(branch.end.violates, variant);
  const isNamed = variant !== undefined && Object.hasOwn(branch.end.violates?.byVariant ?? {}, variant);
  const showsBug = isNamed && variant !== defaultVariant && expected.length > 0;
  const invariants = recorder.watch
    .verdicts()
    .map((invariant) => (complete ? invariant : partialVerdict(invariant)))
    .map((invariant): JudgedInvariant => {
      const isExpected = expected.includes(invariant.name);
      return { ...invariant, needed: invariant.applies && (isExpected || !showsBug), announced: isExpected };
    });
  return {
    branch,
    variant: variant ?? defaultVariant ?? null,
    trace: recorder.events,
    world: recorder.watch.world,
    invariants,
    verdict: runVerdict(recorder.events, invariants),
    notes: recorder.notes,
  };
}

/**
 * Returns whether it came to the end, and could there be judged by the scenario's own invariants; `stopped` where
 * PostgreSQL had to be given up on the way.
 */
async function playToTheEnd(
  { databases }: Scenario,
  { invariants, ownInvariants, steps }: BranchSpec,
  world: World,
  player: Player,
  visit: RunOptions['visit'],
): Promise<'complete' | 'invariants-skipped' | 'stopped'> {
  try {
    for (const step of steps) await player.play(step);
    visit?.(world);
    await player.finish(invariants.includes('drained'));
    await world.verify();
    return (await world.askInvariants()) ? 'complete' : 'invariants-skipped';
  } catch (error) {
    // Statements of ours that break PostgreSQL are a bug.
    const hasUserSql =
      ownInvariants.length > 0 ||
      databases.some(({ schema }) => schema.kind === 'own') ||
      steps.some(({ action }) => action === 'sql');
    const stopsRun =
      error instanceof LimitExceeded ||
      error instanceof ServerUnavailable ||
      (error instanceof EngineBroken && hasUserSql);
    if (!stopsRun) throw error;
    player.stop(error);
    return 'stopped';
  }
}

/** What can be said of an invariant in the middle of a run. */
function partialVerdict<V extends NamedVerdict>(invariant: V): V {
  if (invariant.verdict === 'violated' && isViolationFinal(invariant.name)) return invariant;
  return { ...invariant, verdict: 'not-exercised', evidence: [], furtherEvidence: 0 };
}

/** Whether there was anything to judge a run by. */
export function isJudged(trace: readonly TraceEvent[], invariants: readonly JudgedInvariant[]): boolean {
  return invariants.length > 0 || trace.some(({ kind }) => kind === 'expectation');
}

/** Something not as announced weighs more than something that never happened. */
function runVerdict(trace: readonly TraceEvent[], invariants: readonly JudgedInvariant[]): RunVerdict {
  const unmet = trace.some((event) => event.kind === 'expectation' && !event.met);
  if (
    unmet ||
    invariants.some(
      ({ verdict, announced: expected }) => (verdict === 'violated') !== expected && verdict !== 'not-exercised',
    )
  ) {
    return 'not-as-announced';
  }
  const incomplete =
    !isJudged(trace, invariants) ||
    !trace.some(({ kind }) => kind === 'step-began') ||
    trace.some(({ kind }) => kind === 'fault-unfired' || kind === 'step-skipped' || kind === 'run-stopped');
  const unexercised = invariants.some(({ verdict, needed }) => verdict === 'not-exercised' && needed);
  return incomplete || unexercised ? 'inconclusive' : 'as-announced';
}
