import type { Wording } from '../wording.js';
import { skipped } from './skipped.js';

/** Texts around steps. The heading of each step word is in its module, in `src/scenario/steps`. */
export const step: Wording['step'] = {
  drain: 'every process finishes, restarts once and runs until idle',
  nothingToDrain: 'the steps are over',
  arrivals: 'delayed requests and replies arrive',
  skipped,
  ofStep: (step, text) => `step ${step}: ${text}`,
  position: (partition, offset, cause, reset) =>
    `continues from offset ${offset} of ${partition} (${{ committed: 'the committed offset', reset: `no usable offset, auto.offset.reset=${reset}`, seek: 'seek' }[cause]})`,
  clock: (iso) => `the clock says ${iso}`,
};
