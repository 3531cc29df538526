import { notTested, tested } from '../model/evidence.js';
import type { SideEffect, SideEffectFault } from '../model/schedule.js';
import { timing, watchTimes } from '../model/timing.js';
import { assignIds, mayHandleRecord, planAtSideEffects } from '../plan/planning.js';
import type { InjectionContext } from '../run/faults/injection.js';
import { followSideEffects, holdSideEffect } from '../run/faults/while-held.js';
import type { KindDefinition } from './definition.js';
import { requireFaults } from './requirements.js';

/** Holds a side effect until the service acknowledges its input, and then kills the service. */
export const holdKind: KindDefinition<SideEffectFault> = {
  plan: (planning) =>
    assignIds('hold', [
      ...planAtSideEffects(planning, 'hold', mayHandleRecord),
      ...planAtSideEffects(
        planning,
        'hold',
        ({ site }) => site.change.kind === 'produce' || site.change.kind === 'call',
      ),
    ]),
  inject: (fault, context) =>
    holdSideEffect(fault, context, async () => {
      await awaitAcknowledgement(fault.site.change, context);
      await context.harness.instances.restart('killed');
    }),
  checkEvidence(run) {
    const { hold } = run.observations;
    if (!hold) return requireFaults(run) ?? notTested({ name: 'not-fired' });
    // A correct service never acknowledges, so no wait could prove more.
    return hold.end === 'acknowledged'
      ? tested
      : { kind: 'tested', bound: { name: 'hold', milliseconds: hold.milliseconds } };
  },
  isPromising: () => false,
  estimateWait: () => timing.hold,
  waitsBeforeRestart: false,
};

/** Waits until the service commits the offset or confirms the slot position and, for a produce or a call, marks its row. */
async function awaitAcknowledgement(held: SideEffect, context: InjectionContext): Promise<void> {
  const { harness, limits } = context;
  const { journal } = harness;
  const startedAt = harness.now;
  const sideEffects = followSideEffects(context);
  const markTimeout = Math.max(limits.stall, watchTimes(harness.service).schedule);
  const isUnmarked = () => held.kind !== 'commit' && !sideEffects().some(({ kind }) => kind === 'commit');
  const mayAcknowledge = () => journal.lags().length > 0 || (isUnmarked() && journal.idleFor < markTimeout);
  const end = await harness.waitWhile(mayAcknowledge, Math.max(timing.hold, markTimeout));
  journal.observations.hold = {
    end: end === 'timeout' || isUnmarked() ? 'timeout' : 'acknowledged',
    milliseconds: harness.now - startedAt,
  };
}
