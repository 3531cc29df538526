// Suggested fixes for the way in which a service reads its topics and its outbox.

import { type ConsumerFault, isConsumerFault } from '../../../verify/model/consumer-fault.js';
import type { BaselineSummary, Finding, ScheduleResult } from '../../../verify/model/result.js';
import { hasResumed } from '../../../verify/model/resumption.js';
import { type FixContext, usesOutbox, writesDifferingPlace } from './fix-context.js';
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

/** Blames a jump only if a missing result is the work of the process that jumped. Retention has its own causes. */
export function fixForSkippedRecord(context: FixContext, { sites }: BaselineSummary): SuggestedFix | null {
  const { skipped, diagnosis } = context.finding;
  const isMissing = diagnosis.name === 'lost' || diagnosis.name === 'half-done';
  if (!skipped || !isMissing || isConsumerFault(context.schedule.faults[0])) return null;
  const offsetCommit = sites.find(({ change }) => change.kind === 'offset-commit' && change.group === skipped.group);
  const consumerSites = sites.filter(({ process }) => offsetCommit && process === offsetCommit.process);
  if (!consumerSites.some(({ change }) => writesDifferingPlace(change, context))) return null;
  return skipped.committed === null ? 'starts-at-latest' : 'ignores-offset';
}

export function fixForLongBacklog({ outcome }: ScheduleResult, context: FixContext): SuggestedFix | null {
  const { diagnosis, differences } = context.finding;
  if (outcome.kind === 'needs-restart') return 'batch-boundary';
  if (diagnosis.name === 'reordered') return context.isRequest && usesOutbox(context) ? 'batch-order' : 'unordered';
  // A changed value alone may also be a lost update.
  const hasWrongCount = differences.some(({ count }) => count.found !== count.expected);
  return hasWrongCount && ['lost', 'half-done', 'doubled'].includes(diagnosis.name) ? 'batch-boundary' : null;
}
