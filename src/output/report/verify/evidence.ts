// Explains why a schedule is not a pass, and what limits a pass has.

import { durationText } from '../../../common/text/duration.js';
import type { Bound, UntestedOutcome } from '../../../verify/model/evidence.js';
import type { ReportView } from './view.js';

export function untestedText(outcome: UntestedOutcome, { words: { evidence } }: ReportView): string {
  switch (outcome.kind) {
    case 'not-tested':
      return evidence.notTested(outcome.reason);
    case 'no-occasion':
      return evidence.cannotApply[outcome.reason];
    case 'impossible':
      return evidence.fixedPort;
  }
}

export function boundText(bound: Bound, { words: { evidence }, lang }: ReportView): string {
  const duration = durationText(Math.max(1, Math.floor(bound.milliseconds / 1000)) * 1000, lang);
  return bound.name === 'hold' ? evidence.heldFor(duration) : evidence.outageLasted(duration, bound.attempts);
}
