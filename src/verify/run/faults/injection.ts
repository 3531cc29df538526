import type { Baseline } from '../../baseline/baseline.ts';
import type { Harness } from '../../harness/harness.ts';
import type { Workload } from '../../model/schedule.ts';
import type { WaitLimits } from '../wait-limits.ts';

/** The parts of a run that a fault injection needs. */
export interface InjectionContext {
  readonly harness: Harness;
  readonly baseline: Baseline;
  readonly limits: WaitLimits;
  readonly workload: Workload;
  /** Whether the service has yet to acknowledge a record that it acknowledges in the baseline. */
  hasLag(): boolean;
  /** Whether an input is still being sent, or a request is waiting for its response. */
  isSending(): boolean;
  onFired(): void;
  /** Declares that the fault now only waits for the service's timers. */
  onLongFault(): void;
}

/** One armed fault of a schedule. */
export abstract class Injection {
  readonly context: InjectionContext;
  hasFired = false;
  lastHitAt = 0;
  /** While this is set, the fault is still in progress and the state must not be checked. */
  isBusy = false;

  constructor(context: InjectionContext) {
    this.context = context;
  }

  /** Resolves when the fault's input can be sent. */
  async prepare(): Promise<void> {}

  /** Call this each time the fault hits. Returns true the first time. */
  protected recordHit(): boolean {
    const { harness } = this.context;
    this.lastHitAt = harness.now;
    if (this.hasFired) return false;
    this.hasFired = true;
    harness.journal.markActive();
    harness.journal.faultLog.begin(harness.first.instance);
    this.context.onFired();
    return true;
  }

  protected runInBackground(work: Promise<void>): void {
    const { harness } = this.context;
    this.isBusy = true;
    work.then(
      () => {
        this.isBusy = false;
        harness.journal.markActive();
      },
      (error: unknown) => harness.fail(error),
    );
  }
}
