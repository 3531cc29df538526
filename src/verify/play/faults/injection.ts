import type { Harness } from '../../harness/harness.js';
import type { Reference } from '../../reference.js';

/** Where a fault is injected. */
export interface Stage {
  readonly harness: Harness;
  readonly reference: Reference;
  /** How long the service may rest before it counts as stalled. */
  readonly stall: number;
  /** Whether an input is still on its way in, or a request waits for its response. */
  isFeeding(): boolean;
  onFired(): void;
}

/** One fault of a schedule, from the moment at which it is armed. */
export abstract class Injection {
  hasFired = false;
  lastHitAt = 0;
  /** While this is set, the fault is still in progress and the state must not be judged. */
  isBusy = false;

  constructor(readonly stage: Stage) {}

  /** Call it each time that the fault hits. Returns whether that is the first time. */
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
