// Injects the faults of a stress schedule. Unlike in other schedules, several may be armed or in progress at once.

import { fetchKind } from '../kinds/fetch.ts';
import { includesWork } from '../kinds/requirements.ts';
import { restartKind } from '../kinds/restart.ts';
import { statementKind } from '../kinds/statement/statement.ts';
import type { Fault, SideEffect, SideEffectFault } from '../model/schedule.ts';
import { timing } from '../model/timing.ts';
import { type SideEffectAction, SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { Injection, InjectionContext } from '../run/faults/injection.ts';
import { addSecondInstance } from '../run/second-instance.ts';

/** Enough to open a circuit breaker or use up a few retries, and too few for a backoff to grow long. */
const briefOutageAttempts = 4;
/** Longer than the usual heartbeat interval, so that a consumer learns of the rebalance while its work is held. */
const rebalanceHold = 3500;

export class StressFaults {
  private readonly context: Omit<InjectionContext, 'onFired'>;
  /** The faults that fired, in that order. */
  readonly firedFaults: Fault[] = [];
  /** Whether a second instance runs, or is started again after each restart. */
  hasSecondInstance = false;
  readonly #injections: Injection[] = [];
  #isRestarting = false;

  constructor(context: Omit<InjectionContext, 'onFired'>) {
    this.context = context;
  }

  get isRestarting(): boolean {
    return this.#isRestarting;
  }

  get isBusy(): boolean {
    return this.#isRestarting || this.#injections.some(({ isBusy }) => isBusy);
  }

  get lastHitAt(): number {
    return Math.max(0, ...this.#injections.map(({ lastHitAt }) => lastHitAt));
  }

  /** An instance that exits or stays on standby is not started again. */
  async startSecond(): Promise<void> {
    await addSecondInstance(this.context, 'ready');
    this.hasSecondInstance = this.context.harness.journal.observations.secondInstance === 'joined';
  }

  async arm(fault: Fault): Promise<void> {
    // Shrinking may have removed the second instance, or it may have failed to start.
    if (fault.kind === 'leave' && !this.hasSecondInstance) return;
    const injection = this.#inject(fault, { ...this.context, onFired: () => this.firedFaults.push(fault) });
    this.#injections.push(injection);
    await injection.prepare();
  }

  #inject(fault: Fault, context: InjectionContext): Injection {
    if (fault.kind === 'statement') return statementKind.inject(fault, context);
    if (fault.kind === 'server-restart') return restartKind.inject(fault, context);
    if (fault.kind === 'fetch') return fetchKind.inject(fault, context);
    const atSideEffect = fault as SideEffectFault;
    return new BurstInjection(atSideEffect, context, this.#chooseAction(atSideEffect), () => this.#isRestarting);
  }

  #chooseAction({ kind, stall }: SideEffectFault): SideEffectAction {
    const { harness } = this.context;
    if (stall)
      return {
        wireFault: stall.holds === 'request' ? 'delay' : 'late-reply',
        milliseconds: stall.milliseconds,
        afterHit: () => harness.sessionExpiry.disableDuring(() => harness.waitFor(stall.milliseconds)),
      };
    if (kind === 'kill') return { wireFault: 'late-reply', afterHit: () => this.#restart('killed') };
    if (kind === 'sigterm')
      return { wireFault: 'delay', milliseconds: timing.signal, afterHit: () => this.#restart('terminated') };
    if (kind === 'leave')
      return { wireFault: 'delay', milliseconds: rebalanceHold, afterHit: () => this.#replaceSecond() };
    if (kind === 'outage') return { wireFault: 'error', isPersistent: true };
    return { wireFault: kind === 'lost-reply' || kind === 'lost-request' ? kind : 'error' };
  }

  /** The group rebalances twice: when the second instance leaves, and when its successor joins. */
  async #replaceSecond(): Promise<void> {
    if (this.#isRestarting) return;
    this.#isRestarting = true;
    await this.context.harness.instances.stopSecond();
    await this.startSecond();
    this.#isRestarting = false;
  }

  /** We cannot tell which instance caused the side effect, so both are restarted. */
  async #restart(how: 'killed' | 'terminated'): Promise<void> {
    const { harness } = this.context;
    if (this.#isRestarting) return harness.servers.endHolds('release');
    this.#isRestarting = true;
    await harness.instances.restart(how);
    const isStarting = async () => (await harness.readinessProblem()) !== null && !harness.detectCrashLoop();
    await harness.waitWhile(isStarting, harness.service.startTimeout);
    if (this.hasSecondInstance) await this.startSecond();
    this.#isRestarting = false;
  }
}

/** Hits the next side effect that does the targeted work, alone or in a batch, unless the service is restarting. */
class BurstInjection extends SideEffectInjection {
  private readonly isPaused: () => boolean;
  #hitCount = 0;

  constructor(fault: SideEffectFault, context: InjectionContext, action: SideEffectAction, isPaused: () => boolean) {
    super(fault, context, action);
    this.isPaused = isPaused;
  }

  protected override shouldHit(effect: SideEffect): boolean {
    return (
      this.#hitCount < briefOutageAttempts && !this.isPaused() && includesWork(effect, this.fault.faultPoint.change)
    );
  }

  protected override onHit(effect: SideEffect): void {
    this.#hitCount++;
    super.onHit(effect);
  }
}
