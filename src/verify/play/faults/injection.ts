import type { TestBed } from '../../bed/test-bed.js';
import type { Reference } from '../../reference.js';

/** Where a fault is injected. */
export interface Stage {
  readonly bed: TestBed;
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
  /** While this is set the fault is still at work, and nothing may be judged. */
  isBusy = false;

  constructor(readonly stage: Stage) {}

  /** Call it each time that the fault hits. Returns whether that is the first time. */
  protected fires(): boolean {
    const { bed } = this.stage;
    this.lastHitAt = bed.now;
    if (this.hasFired) return false;
    this.hasFired = true;
    bed.journal.active();
    bed.journal.news.begin(bed.first.copy);
    this.stage.onFired();
    return true;
  }

  protected goOn(work: Promise<void>): void {
    const { bed } = this.stage;
    this.isBusy = true;
    work.then(
      () => {
        this.isBusy = false;
        bed.journal.active();
      },
      (error: unknown) => bed.fail(error),
    );
  }
}
