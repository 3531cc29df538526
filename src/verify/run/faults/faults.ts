import type { Fault } from '../../model/schedule.ts';
import type { Injection, InjectionContext } from './injection.ts';

/** The faults of one run. Each is armed when the previous one fires. */
export class FaultSequence {
  readonly faults: readonly Fault[];
  readonly inject: (fault: Fault, context: InjectionContext) => Injection;
  readonly context: InjectionContext;
  readonly #armed: Injection[] = [];

  constructor(
    faults: readonly Fault[],
    inject: (fault: Fault, context: InjectionContext) => Injection,
    context: InjectionContext,
  ) {
    this.faults = faults;
    this.inject = inject;
    this.context = context;
  }

  get isArmed(): boolean {
    return this.#armed.length > 0;
  }

  get firedCount(): number {
    return this.#armed.filter(({ hasFired }) => hasFired).length;
  }

  get lastHitAt(): number {
    return Math.max(0, ...this.#armed.map(({ lastHitAt }) => lastHitAt));
  }

  get isBusy(): boolean {
    return this.#armed.some(({ isBusy }) => isBusy);
  }

  /** Arms the first fault, and resolves when its input can be sent. */
  async arm(): Promise<void> {
    await this.#armNext()?.prepare();
  }

  #armNext(): Injection | null {
    const fault = this.faults[this.#armed.length];
    if (!fault) return null;
    const onFired = () => {
      this.context.onFired();
      this.#armNext();
    };
    const injection = this.inject(fault, { ...this.context, onFired });
    this.#armed.push(injection);
    return injection;
  }
}
