// Injects the faults of a stress schedule. Unlike in other schedules, several may be armed or in progress at once.

import { fetchKind } from '../kinds/fetch.js';
import { includesWork } from '../kinds/requirements.js';
import { restartKind } from '../kinds/restart.js';
import { statementKind } from '../kinds/statement.js';
import type { Fault, SideEffect, SideEffectFault } from '../model/schedule.js';
import { timing } from '../model/timing.js';
import { type SideEffectAction, SideEffectInjection } from '../run/faults/at-side-effect.js';
import type { Injection, InjectionContext } from '../run/faults/injection.js';
import { addSecondInstance } from '../run/second-instance.js';

export class StressFaults {
  /** The faults that fired, in that order. */
  readonly fired: Fault[] = [];
  /** Whether a second instance runs, or is started again after each restart. */
  hasSecond = false;
  readonly #injections: Injection[] = [];
  #isRestarting = false;

  constructor(private readonly context: Omit<InjectionContext, 'onFired'>) {}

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
    await addSecondInstance(this.context, 'is-in');
    this.hasSecond = this.context.harness.journal.observations.secondInstance === 'joined';
  }

  async arm(fault: Fault): Promise<void> {
    const injection = this.#inject(fault, { ...this.context, onFired: () => this.fired.push(fault) });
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
        wire: stall.holds === 'request' ? 'delay' : 'late-reply',
        milliseconds: stall.milliseconds,
        afterHit: () => harness.sessionExpiry.disableDuring(() => harness.waitWhile(() => true, stall.milliseconds)),
      };
    if (kind === 'kill') return { wire: 'late-reply', afterHit: () => this.#restart('killed') };
    if (kind === 'sigterm')
      return { wire: 'delay', milliseconds: timing.signal, afterHit: () => this.#restart('terminated') };
    return { wire: kind === 'lost-reply' || kind === 'lost-request' ? kind : 'error' };
  }

  /** We cannot tell which instance caused the side effect, so both are restarted. */
  async #restart(how: 'killed' | 'terminated'): Promise<void> {
    const { harness } = this.context;
    if (this.#isRestarting) return harness.servers.endHolds('release');
    this.#isRestarting = true;
    await harness.instances.restart(how);
    const isStarting = async () => (await harness.readinessProblem()) !== null && !harness.detectCrashLoop();
    await harness.waitWhile(isStarting, harness.service.startTimeout);
    if (this.hasSecond) await this.startSecond();
    this.#isRestarting = false;
  }
}

/** Hits the next side effect that does the targeted work, alone or in a batch, unless the service is restarting. */
class BurstInjection extends SideEffectInjection {
  constructor(
    fault: SideEffectFault,
    context: InjectionContext,
    action: SideEffectAction,
    private readonly isPaused: () => boolean,
  ) {
    super(fault, context, action);
  }

  protected override hits(change: SideEffect): boolean {
    return !this.isPaused() && includesWork(change, this.fault.site.change);
  }
}
