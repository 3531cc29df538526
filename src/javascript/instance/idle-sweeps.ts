// Some pools look for idle connections on an interval, which therefore fires in every pause. If such a sweep finds nothing,
// the service cannot tell between which of its statements the pause came, unless it reads the clock. Leaving the sweep out
// of its memory merges those states.

import type { TimerQueue, VirtualTimer } from '../sandbox/timers.ts';
import type { InputHistory } from './input-history.ts';

interface SweptProgram {
  readonly history: InputHistory;
  readonly timers: TimerQueue;
  /** Whether it has asked for anything that the next turn or the engine must do. */
  readonly hasFollowUp: boolean;
}

/** Call it before the timer's turn, and call the result after that turn. */
export function watchSweep(program: SweptProgram, timer: VirtualTimer | undefined): () => void {
  if (!timer?.repeats || timer.origin !== null) return () => {};
  const { history, timers } = program;
  const describeTimers = () => String([timers.lastId, timers.pending.map(({ id }) => id)]);
  const timersBefore = describeTimers();
  const forget = history.saveMemory();
  return () => {
    if (!program.hasFollowUp && describeTimers() === timersBefore) forget();
  };
}
