// The rule for each cause. A suggestion consists of the sentences of its facts, and then the cause's fix.
// No cause is a default: a schedule that fits none, or two, gets none.
// The rows are in `table`, each with a comment that describes the bug in the user's service.

import type { CauseName } from '../../common/model/causes.ts';
import type { Cause } from './cause.ts';
import { duplicatedWorkCauses } from './table/duplicated-work.ts';
import { earlyAcknowledgmentCauses } from './table/early-acknowledgment.ts';
import { overlappingInputCauses } from './table/overlapping-inputs.ts';
import { partialWorkCauses } from './table/partial-work.ts';
import { poisonRecordCauses } from './table/poison-records.ts';
import { relayAndWorkerCauses } from './table/relays-and-workers.ts';
import { stalledServiceCauses } from './table/stalled-service.ts';
import { unretriedErrorCauses } from './table/unretried-errors.ts';
import { wholeServiceCauses } from './table/whole-service.ts';

export const causes = {
  ...wholeServiceCauses,
  ...duplicatedWorkCauses,
  ...earlyAcknowledgmentCauses,
  ...unretriedErrorCauses,
  ...partialWorkCauses,
  ...relayAndWorkerCauses,
  ...overlappingInputCauses,
  ...stalledServiceCauses,
  ...poisonRecordCauses,
} as const satisfies Record<CauseName, Cause>;
