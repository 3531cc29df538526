import { limits } from '../../../common/base/limits.js';
import type { NamedVerdict } from '../../invariants/registry.js';
import { type FreeRun, StepNotReady } from '../free-run/free-run.js';
import { concernsRecords } from '../free-run/kafka-losses.js';
import { clockName, isOptional, type Move } from '../free-run/move.js';
import { noFaultsUsed } from './bound.js';
import { EnabledMoves } from './enabled-moves.js';

/** The result at the end of a schedule. */
export interface FinalCheckResult {
  /** The violated invariants, excluding those in `unavoidable`. */
  readonly violated: readonly string[];
  /** The invariants violated because of Kafka retention or an expired offset. */
  readonly unavoidable: readonly string[];
  /** The verdicts of `violated`. */
  readonly verdicts: readonly NamedVerdict[];
}

/** Drains the run and checks its invariants. The run cannot continue afterwards. */
export async function finishAndCheck(run: FreeRun): Promise<FinalCheckResult> {
  const violations = await drainAndFindViolations(run);
  const unavoidable = violations.filter((verdict) => run.losses.explains(verdict, run.world.recorder.monitor.world));
  const avoidable = violations.filter((verdict) => !unavoidable.includes(verdict));
  const verdicts = await recheckAfterMoreTime(
    run,
    avoidable.filter((verdict) => !needsMorePolls(run, verdict)),
  );
  return { violated: verdicts.map(({ name }) => name), unavoidable: unavoidable.map(({ name }) => name), verdicts };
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

async function drainAndFindViolations(run: FreeRun): Promise<NamedVerdict[]> {
  await run.drain();
  await run.world.queryInvariants();
  return run.world.recorder.monitor.verdicts().filter(({ verdict }) => verdict === 'violated');
}

/**
 * Drops the violations that more time would resolve. A schedule may use up its `advance` steps before a lease or
 * timeout starts, so those steps are repeated if work remains. If the work then finishes, only the violations that
 * persist are returned.
 */
async function recheckAfterMoreTime(
  run: FreeRun,
  violations: readonly NamedVerdict[],
): Promise<readonly NamedVerdict[]> {
  const undrained = violations.find(({ name }) => name === 'drained');
  if (!undrained) return violations;
  const lossesBefore = run.losses.lossCount;
  for (const advance of run.clock.advances) {
    await run.advanceAgain(advance);
    // A record deleted by retention does not count as finished work.
    if (run.losses.lossCount > lossesBefore && concernsRecords(undrained)) break;
    await runUntilQuiescent(run);
    const stillViolated = (await drainAndFindViolations(run)).map(({ name }) => name);
    if (!stillViolated.includes('drained')) return violations.filter(({ name }) => stillViolated.includes(name));
  }
  return violations;
}

const withoutFaults = new EnabledMoves({ faults: [], maxFaults: 0, crashes: 0 });

async function runUntilQuiescent(run: FreeRun): Promise<void> {
  const isWork = (move: Move) => move.actor !== clockName && !isOptional(move);
  try {
    for (let count = 0; count < limits.explore.moves; count++) {
      const move = withoutFaults.inRun(run, noFaultsUsed).find(isWork);
      if (!move) return;
      await run.take(move);
    }
  } catch (error) {
    if (!(error instanceof StepNotReady)) throw error;
  }
}
