import type { FreeRun } from '../free-run/free-run.ts';
import { clockName, type Move } from '../free-run/move.ts';

/** Lower ranks move first. A process's rank is the index of its last move, or -1 if it has not moved. */
const ranks = { clockAfterFault: -3, actor: -2, actorAfterFault: -1 };

/** Orders the participants by who should move next after `moves`. This affects only which schedules run first. */
export function prioritizeParticipants(run: FreeRun, moves: readonly Move[]): string[] {
  const { clock, processes } = run;
  const rankAfterProcesses = moves.length;
  const lastFaultedName = clock.advances.length > 0 ? moves.findLast(({ fault }) => fault)?.actor : undefined;
  // Advance the clock last, or right after a fault to model an outage, unless retention would then delete the records
  // needed for recovery.
  const clockRank =
    lastFaultedName === undefined || clock.time.kafkaDataExpires ? rankAfterProcesses : ranks.clockAfterFault;
  const rankOf = (name: string) => {
    if (name === clockName) return clockRank;
    // Processes take turns, because most races need overlapping transactions.
    if (processes.includes(name)) return moves.findLastIndex(({ actor }) => actor === name);
    // Actors supply the records first, but a step such as a cleanup waits for the `advance` before it.
    const nextStepIndex = run.nextStep(name) ?? -1;
    const followsNextAdvance = clock.next !== undefined && nextStepIndex > clock.next.index;
    if (followsNextAdvance) return rankAfterProcesses + 1;
    return name === lastFaultedName ? ranks.actorAfterFault : ranks.actor;
  };
  return run.participants.map(({ name }) => name).sort((one, other) => rankOf(one) - rankOf(other));
}
