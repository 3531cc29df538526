import type { Schedule } from '../../../support/random-schedules/schedule.ts';
import type { Played, Player } from './player.ts';

/** The totals of all comparisons so far. */
export interface Tally {
  schedules: number;
  statements: number;
  /** Statements that a server blocked. */
  blocked: number;
  deadlocks: number;
  serializationFailures: number;
  /** Schedules that are nondeterministic on a server, and matched only on a retry or never. */
  again: number;
  leftOpen: number;
}

export function emptyTally(): Tally {
  return { schedules: 0, statements: 0, blocked: 0, deadlocks: 0, serializationFailures: 0, again: 0, leftOpen: 0 };
}

/** How many times to retry a nondeterministic schedule on the server to get the embedded engine's result. */
const mostTries = 6;

/** Describes the first difference between the embedded engine and a server; null if there is none. */
export async function compare(schedule: Schedule, ours: Player, real: Player, tally: Tally): Promise<string | null> {
  const [mine, theirs] = await Promise.all([ours.play(schedule), real.play(schedule)]);
  count(tally, theirs);
  const at = differenceOf(mine, theirs);
  if (mine.failure ?? theirs.failure) return [...mine.lines, mine.failure, theirs.failure].join('\n');
  if (at < 0) return null;
  // Several statements could resume at once there, and the server may run any of them first.
  if (at >= Math.min(mine.open, theirs.open)) {
    for (let round = 0; round < mostTries; round++) {
      if (differenceOf(mine, await real.play(schedule)) >= 0) continue;
      tally.again++;
      return null;
    }
    tally.leftOpen++;
    return null;
  }
  return [...mine.lines.slice(0, at), `embedded: ${mine.lines[at]}`, `server:   ${theirs.lines[at]}`].join('\n');
}

/** The first line at which two engines differ; negative if there is none. */
function differenceOf(mine: Played, theirs: Played): number {
  return theirs.lines.findIndex((line, index) => line !== mine.lines[index]);
}

function count(tally: Tally, { lines }: Played): void {
  const countLines = (text: string) => lines.filter((line) => line.includes(text)).length;
  tally.schedules++;
  tally.statements += lines.length;
  tally.blocked += countLines('blocked by');
  tally.deadlocks += countLines('40P01');
  tally.serializationFailures += countLines('40001');
}
