// Suggested fixes for the way in which a service reads its topics and its outbox.

import type { ConsumerFault } from '../../../verify/model/consumer-fault.js';
import type { Finding, ScheduleResult } from '../../../verify/model/result.js';
import { hasResumed } from '../../../verify/model/resumption.js';
import { type FixContext, usesOutbox } from './fix-context.js';
import type { SuggestedFix } from './fix-lessons.js';

export function fixForConsumerFault(
  fault: ConsumerFault,
  { timeline }: ScheduleResult,
  finding: Finding,
): SuggestedFix | null {
  const { diagnosis } = finding;
  if (diagnosis.name === 'stuck' && diagnosis.how === 'not-resumed') {
    if (fault.kind === 'fetch') return 'fetch-not-retried';
    return fault.startupTopic === undefined ? 'offset-not-reset' : 'awaits-deleted-offset';
  }
  if (diagnosis.name !== 'lost' || hasResumed(timeline, fault.topic)) return null;
  if (fault.kind === 'retention') return fault.startupTopic === undefined ? 'resets-to-latest' : null;
  return finding.startsAtLatest ? 'starts-at-latest' : null;
}

export function fixForLongBacklog({ outcome }: ScheduleResult, context: FixContext): SuggestedFix | null {
  const { diagnosis, differences } = context.finding;
  if (outcome.kind === 'needs-restart') return 'batch-boundary';
  if (diagnosis.name === 'reordered') return context.isRequest && usesOutbox(context) ? 'batch-order' : 'unordered';
  // A changed value alone may also be a lost update.
  const hasWrongCount = differences.some(({ count }) => count.found !== count.expected);
  return hasWrongCount && ['lost', 'half-done', 'doubled'].includes(diagnosis.name) ? 'batch-boundary' : null;
}
