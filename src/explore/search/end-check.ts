import { limits } from '../../common/base/limits.ts';
import { isProgress, recover } from '../../simulator/engine/recovery.ts';
import type { NamedVerdict } from '../../simulator/invariants/registry.ts';
import { type FreeRun, StepNotReady } from '../free-run/free-run.ts';
import type { Move } from '../free-run/move.ts';
import type { RecoveryRound, WorkLog } from '../free-run/work-log.ts';
import { noFaultsUsed } from './bound.ts';
import { EnabledMoves } from './enabled-moves.ts';
import { selectStops } from './late-work.ts';

/** The result at the end of a schedule. */
export interface FinalCheckResult {
  /** The violated invariants, excluding those in `unavoidable`. */
  readonly violated: readonly string[];
  /** The invariants violated because of Kafka retention or an expired offset. */
  readonly unavoidable: readonly string[];
  /** The invariants that had something to check. */
  readonly exercised: readonly string[];
  /** See `State.recovery`. Empty without a work log. */
  readonly recovery: readonly RecoveryRound[];
  /** The verdicts of `violated`. */
  readonly verdicts: readonly NamedVerdict[];
}

/** Takes the actors' moves during recovery, which an ordinary scenario would not take by itself. */
export interface RecoveryDriver {
  onAdvance?(milliseconds: number): void;
  take(move: Move): Promise<unknown>;
}

/** Drains the run, gives missing work time to finish, and checks the invariants. The run cannot continue afterwards. */
export async function finishAndCheck(
  run: FreeRun,
  work?: WorkLog,
  driver: RecoveryDriver = run,
): Promise<FinalCheckResult> {
  const { world } = run;
  const { monitor } = world.recorder;
  const endedAt = world.now();
  const rounds: RecoveryRound[] = [];
  const afterRound = (hasFinishedWork: boolean) => {
    const round = work?.addRecoveryRound(run, world.now() - endedAt, hasFinishedWork);
    if (round) rounds.push(round);
  };
  work?.addMoves(run);
  const pausedModules = run.clock.pause && world.modules;
  if (pausedModules) pausedModules.skipsSilentTimers = true;
  await run.drain();
  afterRound(false);
  await world.queryInvariants('recovery');
  const isUnavoidable = (verdict: NamedVerdict) =>
    verdict.verdict === 'violated' && run.losses.explains(verdict, monitor.world);
  const isTolerated = (verdict: NamedVerdict) =>
    run.ignoredInvariants.includes(verdict.name) || isUnavoidable(verdict) || needsMorePolls(run, verdict);
  let allVerdicts = monitor.verdicts();
  const failures = () => allVerdicts.filter((verdict) => verdict.verdict === 'violated' && !isTolerated(verdict));
  if (failures().length > 0) {
    if (pausedModules) {
      // A replay waits for those timers, so a violation must outlast them.
      pausedModules.skipsSilentTimers = false;
      await pausedModules.runTimers();
      await world.queryInvariants('recovery');
    }
    await recover(world, { afterAdvance: (milliseconds) => runActors(run, driver, milliseconds), afterRound });
    run.checkSql();
    allVerdicts = monitor.verdicts();
  }
  const verdicts = failures();
  const namesOf = (list: readonly NamedVerdict[]) => list.map(({ name }) => name);
  return {
    violated: namesOf(verdicts),
    unavoidable: namesOf(allVerdicts.filter(isUnavoidable)),
    exercised: namesOf(
      allVerdicts.filter(({ verdict }) => verdict === 'violated' || (verdict === 'holds' && hasInput(run))),
    ),
    recovery: selectStops(rounds),
    verdicts,
  };
}

/** A custom query also holds in a world without a single row, record or step. */
function hasInput({ world: { options, recorder } }: FreeRun): boolean {
  return options.branch.steps.length > 0 || recorder.events.some(isProgress);
}

/**
 * Whether the only remaining work is lag in groups with a scripted member. Such a member runs each step once, whereas a
 * real consumer would keep polling.
 */
function needsMorePolls(run: FreeRun, { name, evidence, furtherEvidence }: NamedVerdict): boolean {
  if (name !== 'drained' || furtherEvidence > 0) return false;
  const groups = run.scriptedMembers.flatMap((member) => run.world.recorder.monitor.world.groupOf(member)?.name ?? []);
  return evidence.every(({ code, args }) => code !== 'no-position' && groups.some((group) => group === args.group));
}

const withoutFaults = new EnabledMoves({ faults: [], maxFaults: 0, crashes: 0 });

async function runActors(run: FreeRun, driver: RecoveryDriver, milliseconds: number): Promise<void> {
  const { actors } = run.world.options.scenario;
  const isWork = (move: Move) => actors.some(({ name }) => name === move.actor);
  driver.onAdvance?.(milliseconds);
  await run.catchUp();
  try {
    for (let count = 0; count < limits.explore.moves; count++) {
      const move = withoutFaults.inRun(run, noFaultsUsed).find(isWork);
      if (!move) return;
      await driver.take(move);
    }
  } catch (error) {
    if (!(error instanceof StepNotReady)) throw error;
  }
}
