import { limits } from '../../../common/base/limits.js';
import type { NamedVerdict } from '../../invariants/registry.js';
import { type FreeRun, StepNotReady } from '../free-run/free-run.js';
import { concernsRecords } from '../free-run/kafka-losses.js';
import { clockName, isOptional, type Move } from '../free-run/move.js';
import { noFaultsUsed } from './bound.js';
import { EnabledMoves } from './enabled-moves.js';

/** The result at the end of a schedule. */
export interface Judgement {
  /** The violated invariants that count. */
  readonly violated: readonly string[];
  /** The invariants that Kafka's retention or an expired offset has violated. */
  readonly unavoidable: readonly string[];
  /** The verdicts of `violated`. */
  readonly verdicts: readonly NamedVerdict[];
}

/** Drains the run and judges it. The run cannot go on afterwards. */
export async function finishAndJudge(run: FreeRun): Promise<Judgement> {
  const all = await drainAndFindViolations(run);
  const unavoidable = all.filter((verdict) => run.losses.explains(verdict, run.world.recorder.monitor.world));
  const avoidable = all.filter((verdict) => !unavoidable.includes(verdict));
  const verdicts = await withoutWaitsForTime(
    run,
    avoidable.filter((verdict) => !needsMorePolls(run, verdict)),
  );
  return { violated: verdicts.map(({ name }) => name), unavoidable: unavoidable.map(({ name }) => name), verdicts };
}

/** Whether all that remains is the lag of groups with a member that takes each step once. A real one keeps polling. */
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
 * A schedule may use up its `advance` steps before a lease or a timeout begins. Real time goes on, so work that remains
 * gets the scenario's time once more. If it then finishes, only the violations that are still there count.
 */
async function withoutWaitsForTime(
  run: FreeRun,
  violations: readonly NamedVerdict[],
): Promise<readonly NamedVerdict[]> {
  const undrained = violations.find(({ name }) => name === 'drained');
  if (!undrained) return violations;
  const lossesBefore = run.losses.count;
  for (const advance of run.clock.advances) {
    await run.advanceAgain(advance);
    // A record that retention deletes is not work that has finished.
    if (run.losses.count > lossesBefore && concernsRecords(undrained)) break;
    await runToRest(run);
    const later = (await drainAndFindViolations(run)).map(({ name }) => name);
    if (!later.includes('drained')) return violations.filter(({ name }) => later.includes(name));
  }
  return violations;
}

const withoutFaults = new EnabledMoves({ faults: [], maxFaults: 0, crashes: 0 });

async function runToRest(run: FreeRun): Promise<void> {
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
