import type { ProgramFailed } from '../../trace/program-event.js';

/** Ends a run whose own program cannot continue. */
export class ProgramStopped extends Error {
  override readonly name = 'ProgramStopped';

  constructor(readonly event: ProgramFailed) {
    super(`${event.process}: ${event.problem.kind}`);
  }
}
