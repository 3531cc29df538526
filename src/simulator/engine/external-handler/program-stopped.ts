import type { ProgramFailed } from '../../trace/program-event.js';

/** Ends a run whose external handler cannot continue. */
export class ProgramStopped extends Error {
  override readonly name = 'ProgramStopped';

  constructor(readonly event: ProgramFailed) {
    super(`${event.process}: ${event.problem.kind}`);
  }
}
