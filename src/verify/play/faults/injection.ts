import type { Harness } from '../../harness/harness.js';
import type { Reference } from '../../reference.js';

/** The parts of a run that a fault injection needs. */
export interface Stage {
  readonly harness: Harness;
  readonly reference: Reference;
  /** How long the service may be idle before it counts as stalled. */
  readonly stall: number;
  /** Whether an input is still being sent, or a request is waiting for its response. */
  isFeeding(): boolean;
  onFired(): void;
}

/** One armed fault of a schedule. */
export abstract class Injection {
  hasFired = false;
  lastHitAt = 0;
  /** While this is set, the fault is still in progress and the state must not be checked. */
  isBusy = false;

  constructor(readonly stage: Stage) {}

  /** Call this each time the fault hits. Returns true the first time. */
  protected fires(): boolean {
    const { harness } = this.stage;
    this.lastHitAt = harness.now;
    if (this.hasFired) return false;
    this.hasFired = true;
    harness.journal.active();
    harness.journal.news.begin(harness.first.copy);
    this.stage.onFired();
    return true;
  }

  protected goOn(work: Promise<void>): void {
    const { harness } = this.stage;
    this.isBusy = true;
    work.then(
      () => {
        this.isBusy = false;
        harness.journal.active();
      },
      (error: unknown) => harness.fail(error),
    );
  }
}
