import { Bug } from '../../common/base/assert.ts';
import type { KindDefinition } from './definition.ts';
import { cannotApply } from './requirements.ts';

/** The usual length of a stress run and its control run, in milliseconds. */
const typicalDuration = 40_000;

function failAsUnsupported(): never {
  throw new Bug('a stress schedule has its own runner');
}

/** Sends many inputs under random faults. `src/verify/stress` selects, runs and checks these schedules. */
export const stressKind: KindDefinition = {
  plan: () => [],
  inject: failAsUnsupported,
  checkEvidence: failAsUnsupported,
  isLikelyToExposeBug: () => false,
  estimateWait: () => typicalDuration,
  whenOutOfTime: cannotApply('stress-out-of-time'),
};
