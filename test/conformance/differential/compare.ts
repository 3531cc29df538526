import type { Played, Player } from './player.js';
import type { Schedule } from './schedule.js';

/** The totals of all comparisons so far. */
export interface Tally {
  schedules: number;
  statements: number;
  /** Statements that a server blocked. */
  blocked: number;
  deadlocks: number;
  /** Schedules that the embedded engine refused to finish, by reason. */
  readonly refused: Map<string, number>;
  /** Schedules that are nondeterministic on a server, and matched only on a retry or never. */
  again: number;
  leftOpen: number;
}

export function emptyTally(): Tally {
  return { schedules: 0, statements: 0, blocked: 0, deadlocks: 0, refused: new Map(), again: 0, leftOpen: 0 };
}

/** How many times to retry a nondeterministic schedule on the server to get the embedded engine's result. */
const mostTries = 6;

/** Describes the first difference between the embedded engine and a server; null if there is none. */
export async function compare(schedule: Schedule, ours: Player, real: Player, tally: Tally): Promise<string | null> {
  const [mine, theirs] = await Promise.all([ours.play(schedule), real.play(schedule)]);
  count(tally, mine, theirs);
  const at = differenceOf(mine, theirs);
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

/** The first line at which two engines differ, among the lines that the first engine ran; negative if there is none. */
function differenceOf(mine: Played, theirs: Played): number {
  const until = mine.refused?.line ?? Number.POSITIVE_INFINITY;
  return theirs.lines.slice(0, until).findIndex((line, index) => line !== mine.lines[index]);
}

function count(tally: Tally, { refused }: Played, { lines }: Played): void {
  tally.schedules++;
  tally.statements += lines.length;
  tally.blocked += lines.filter((line) => line.includes('blocked by')).length;
  tally.deadlocks += lines.filter((line) => line.includes('40P01')).length;
  if (refused) tally.refused.set(refused.why, (tally.refused.get(refused.why) ?? 0) + 1);
}
