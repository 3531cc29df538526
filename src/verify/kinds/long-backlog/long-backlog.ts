import { Bug } from '../../../common/base/assert.ts';
import { notTested, tested } from '../../model/evidence.ts';
import { repeatCount } from '../../service-file/counter.ts';
import type { KindDefinition } from '../definition.ts';
import { cannotApply } from '../requirements.ts';
import { LongBacklogDriver } from './driver.ts';

/** The milliseconds that one copy adds to the control run and the schedule together. */
const millisecondsPerCopy = 100;

/** Lets all copies of each repeated input pile up, so that the service needs several batches for them. */
export const longBacklogKind: KindDefinition = {
  plan({ service }) {
    const counts = service.input.map(repeatCount);
    if (counts.every((count) => count === 0)) return [];
    return [{ id: 'long-backlog', kind: 'long-backlog', workload: { way: 'long-backlog', counts }, faults: [] }];
  },
  inject() {
    throw new Bug('a long backlog has no faults');
  },
  createDriver: (harness, schedule, context) => new LongBacklogDriver(harness, schedule, context),
  runControl: (_, controls, priority) => controls.runPaced(priority),
  checkEvidence({ observations: { backlog } }) {
    if (backlog === 'synchronous') return cannotApply('synchronous');
    return backlog === 'built' ? tested : notTested({ name: 'no-backlog' });
  },
  isLikelyToExposeBug: () => false,
  estimateWait: (_, { resources }) =>
    resources.service.input.reduce((sum, input) => sum + repeatCount(input), 0) * millisecondsPerCopy,
  hasOwnControl: true,
};
