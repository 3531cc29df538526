import { TestBed } from '../bed/test-bed.js';
import type { Question } from '../judge/difference.js';
import type { Fate, Finding, Happening } from '../result.js';
import { overlaps, type Schedule } from '../schedule.js';
import type { State } from '../state.js';
import { Goal } from './goal.js';
import type { Suspicion } from './last-chance.js';
import { OverlapPlayer } from './overlap-player.js';
import type { PlayContext } from './player.js';
import { FedTooEarly, SerialPlayer } from './serial-player.js';
import { startLikeCleanRun } from './without-fault.js';

export interface Play {
  readonly end: 'same' | Suspicion;
  /** False if the play has ended before it did anything that the clean run does not. */
  readonly hasFired: boolean;
  /** How many faults of the schedule have fired. */
  readonly faults: number;
  /** A difference that has gone after we restarted the service. */
  readonly revived: Finding | null;
  readonly fate: Fate | null;
  readonly questions: readonly Question[];
  readonly start: State;
  readonly happenings: readonly Happening[];
}

/** Starts the service, feeds it the input in the schedule's way, and injects the schedule's faults. */
export async function playSchedule(schedule: Schedule, context: PlayContext, feedsAhead = true): Promise<Play> {
  const { ground, reference, turn } = context;
  try {
    return await TestBed.with(ground, reference.judge, reference.habits, async (bed) => {
      const start = await startLikeCleanRun(bed, reference, turn);
      const player = overlaps(schedule.feed)
        ? new OverlapPlayer(bed, schedule, context, schedule.feed)
        : new SerialPlayer(bed, schedule, context, feedsAhead);
      const end = await player.play();
      // What differs before the first input differs without any fault.
      const early = reference.judge
        .questions(new Goal(bed, reference, -1).after.state, start)
        .map(({ entry }) => entry);
      const questions = [...player.questions.values()].filter(
        ({ entry }) => ![...early, ...reference.unsteady].includes(entry),
      );
      const { hasFired, revived, fate } = player;
      const faults = player.faults?.fired ?? 0;
      return { end, hasFired, faults, revived, fate, questions, start, happenings: [...bed.journal.happenings] };
    });
  } catch (error) {
    if (error instanceof FedTooEarly) return playSchedule(schedule, context, false);
    throw error;
  }
}
