import type { ProgramFailed } from '../../trace/program-event.ts';

/** Ends a run whose external handler cannot continue. */
export class ProgramStopped extends Error {
  readonly event: ProgramFailed;
  override readonly name = 'ProgramStopped';

  constructor(event: ProgramFailed) {
    super(`${event.process}: ${event.problem.kind}`);
    this.event = event;
  }
}
