import { tested } from '../model/evidence.ts';
import { mayRepeat } from '../model/inputs.ts';
import type { KindDefinition } from './definition.ts';
import { requireDelivery } from './requirements.ts';

/** Sends each repeatable input a second time, and injects no fault. */
export const twiceKind: KindDefinition<never> = {
  plan: ({ service }) =>
    service.input.some(mayRepeat) ? [{ id: 'twice', kind: 'twice', workload: { way: 'twice' }, faults: [] }] : [],
  inject: (fault) => fault,
  checkEvidence(run) {
    const repeatIndex = run.timeline.findLastIndex((event) => event.kind === 'input' && event.isRepeat);
    return requireDelivery(run, repeatIndex) ?? tested;
  },
  isLikelyToExposeBug: () => false,
};
