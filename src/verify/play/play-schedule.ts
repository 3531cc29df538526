import type { Harness } from '../harness/harness.js';
import type { SharedResources } from '../harness/servers.js';
import type { Question } from '../judge/difference.js';
import type { Fate, Finding, Happening } from '../result.js';
import { isPoison, overlaps, type Schedule } from '../schedule.js';
import type { State } from '../state.js';
import type { Turn } from '../turns.js';
import { Goal } from './goal.js';
import type { UnconfirmedFinding } from './last-chance.js';
import { OverlapPlayer } from './overlap-player.js';
import type { PlayContext, Player } from './player.js';
import type { RunningCopies } from './running-copies.js';
import { FedTooEarly, SerialPlayer } from './serial-player.js';

export interface ScheduleContext extends PlayContext {
  readonly copies: RunningCopies;
  readonly turn: Turn;
  /** The resources for a fresh instance, or null if the run may reuse one. */
  readonly fresh: SharedResources | null;
  /** The entries of the questions already raised by runs on fresh instances. */
  readonly asked: ReadonlySet<string>;
  /** Called when the state still differs after the restart and the recovery timeout starts. */
  onUnconfirmed(play: Play): void;
}

export interface Play {
  readonly end: 'same' | UnconfirmedFinding;
  /** False if the run ended before it injected a fault or varied the input. */
  readonly hasFired: boolean;
  /** How many of the schedule's faults fired. */
  readonly faults: number;
  /** A difference that went away only when we restarted the service. */
  readonly revived: Finding | null;
  readonly fate: Fate | null;
  readonly questions: readonly Question[];
  readonly start: State;
  readonly happenings: readonly Happening[];
}

/** Runs a schedule once: sends the inputs as it specifies, and injects its faults. */
export async function playSchedule(schedule: Schedule, context: ScheduleContext, feedsAhead = true): Promise<Play> {
  const { reference, copies, turn, fresh } = context;
  const play = async (harness: Harness, start: State) => {
    const player = overlaps(schedule.feed)
      ? new OverlapPlayer(harness, schedule, context, schedule.feed)
      : new SerialPlayer(harness, schedule, context, feedsAhead);
    player.onUnconfirmed = (candidate) => context.onUnconfirmed(playOf(player, start, candidate));
    return playOf(player, start, await player.play());
  };
  const isPlainPass = ({ end, hasFired, faults, revived, fate, questions }: Play) =>
    end === 'same' &&
    hasFired &&
    faults === schedule.faults.length &&
    !revived &&
    fate?.name !== 'blocks' &&
    questions.every(({ entry }) => context.asked.has(entry));
  // A run with a poison record never reaches its goal directly, so it always needs a fresh instance.
  const own = fresh ?? (isPoison(schedule.faults[0]) ? reference.resources : null);
  try {
    return await copies.use(turn, { play, isPlainPass }, own);
  } catch (error) {
    if (error instanceof FedTooEarly)
      return playSchedule(schedule, { ...context, fresh: own ?? reference.resources }, false);
    throw error;
  }
}

function playOf(player: Player, start: State, end: Play['end']): Play {
  const { harness, context, hasFired, revived, fate } = player;
  const { reference } = context;
  // A difference that exists before the first input has nothing to do with the faults.
  const early = reference.judge
    .questions(new Goal(harness, reference, -1).after.state, start)
    .map(({ entry }) => entry);
  const questions = [...player.questions.values()].filter(
    ({ entry }) => ![...early, ...reference.unsteady].includes(entry),
  );
  const faults = player.faults?.fired ?? 0;
  return { end, hasFired, faults, revived, fate, questions, start, happenings: [...harness.journal.happenings] };
}
