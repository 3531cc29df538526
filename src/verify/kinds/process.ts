import { assertDefined } from '../../common/base/assert.ts';
import { tested } from '../model/evidence.ts';
import type { FaultPoint, SideEffect, SideEffectFault } from '../model/schedule.ts';
import { assignIds, selectWorkFaultPoints, serialDraft } from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { InjectionContext } from '../run/faults/injection.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

/** Kills one process right after a side effect, while the others keep running. */
export const processKind: KindDefinition<SideEffectFault> = {
  plan(planning) {
    const { processes } = planning.service;
    // Each process gets a schedule, because the one that causes the side effect is not known on every system.
    const planKills = (faultPoint: FaultPoint) =>
      processes.map(({ name }) => serialDraft({ kind: 'kill-process', faultPoint, process: name }));
    return assignIds('process', processes.length > 1 ? selectWorkFaultPoints(planning).flatMap(planKills) : []);
  },
  inject: (fault, context) => new ProcessKillInjection(fault, context),
  checkEvidence: (run) => requireFaults(run) ?? tested,
  isLikelyToExposeBug: () => false,
  waitsBeforeRestart: true,
};

/** Also waits for the baseline's startup time, because the other processes make the service look ready. */
async function killProcess({ process }: SideEffectFault, { harness, baseline }: InjectionContext): Promise<void> {
  await harness.instances.restartProcess(assertDefined(process, 'process'));
  await harness.waitFor(baseline.runs[0].startMilliseconds);
}

class ProcessKillInjection extends SideEffectInjection {
  constructor(fault: SideEffectFault, context: InjectionContext) {
    super(fault, context, { wireFault: 'late-reply', afterHit: () => killProcess(fault, context) });
  }

  protected override shouldHit(effect: SideEffect): boolean {
    const isHit = super.shouldHit(effect);
    if (isHit) this.#freezeTargetProcess().catch((error: unknown) => this.context.harness.fail(error));
    return isHit;
  }

  /**
   * Freezes the process before the write goes through. The kill follows the server's reply, and a NOTIFY or a fetch
   * could wake the process before that. If no reply arrives, the write is blocked by that process, so it is resumed.
   */
  async #freezeTargetProcess(): Promise<void> {
    const { harness, limits } = this.context;
    harness.first.instance.freeze(this.fault.process);
    if ((await harness.waitWhile(() => !this.hasFired, limits.evidenceTimeout)) === 'timeout')
      harness.first.instance.thaw();
  }
}
