// Names the cause of a finding. It looks only at the operation in which the difference starts, and names no cause that
// the timeline does not show.

import type { Difference } from '../../../verify/compare/difference.js';
import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import { firstFaultPoint, isOverlapFeed } from '../../../verify/model/schedule.js';
import { isSend } from '../../../verify/model/side-effect.js';
import { scheduleFinding } from '../../../verify/verdict/symptoms.js';
import { findBugOrigin } from './bug-origin.js';
import { createFixContext, isCommit } from './fix-context.js';
import type { SuggestedFix } from './fix-lessons.js';
import { appliesTo, findOperationFacts } from './fix-text.js';
import { OperationRun, scopeOf } from './operation-run.js';
import { isSameSideEffect } from './phrases.js';
import { fixForSkippedRecord } from './reading-fixes.js';
import { repeatsWork, suggestFix, suggestPoisonFix } from './suggested-fix.js';
import type { ReportSubject } from './view.js';

type Evidence = (run: OperationRun) => boolean;

const isCopy = (difference: Difference) => difference.kind === 'extra' && difference.isCopy;
const inRelay: Evidence = ({ role }) => role === 'relay';
const inConsumer: Evidence = ({ role }) => role === 'consumer';
const inRequest: Evidence = ({ role }) => role === 'request';
const lostInRelay: Evidence = (run) => inRelay(run) && run.isMissing;
const inRelayOrWorker: Evidence = (run) => inRelay(run) || run.finding.pending !== undefined;
const repeatedWhole: Evidence = (run) => run.skippedInserts.length === 0;
const splitsTransaction: Evidence = (run) => isCommit(run.effect) && run.stoppedHalfway;
const commitsOutboxFirst: Evidence = (run) => splitsTransaction(run) && run.publishedEarlierCommit;
const commitsUnprocessed: Evidence = (run) => inConsumer(run) && !run.readAgainBeforeOffsetCommit;
const losesMessage: Evidence = (run) => isSend(run.effect) && run.stoppedHalfway;

/** What the operation must also show for these suggestions. The rules behind the others already examine its events. */
const requiredEvidence: Partial<Record<SuggestedFix, Evidence>> = {
  'marks-first': lostInRelay,
  'no-ack': (run) => lostInRelay(run) && !run.leftClaim,
  'new-id': ({ finding }) => finding.differences.some(isCopy),
  'highest-mark': inRelay,
  cursor: inRelay,
  overtakes: inRelay,
  'batch-order': inRelay,
  'claim-stays': inRelayOrWorker,
  'offset-first': inConsumer,
  'auto-commit': inConsumer,
  'highest-offset': inConsumer,
  'sends-in-background': inConsumer,
  'lost-update': (run) => run.sharedRow,
  shutdown: commitsUnprocessed,
  revoked: commitsUnprocessed,
  'starts-at-latest': (run) => !inRelay(run) && !run.movedOn,
  'ignores-offset': (run) => !inRelay(run) && !run.movedOn,
  skipped: (run) => run.ignoredError,
  'gives-up': (run) => inConsumer(run) && run.ignoredError,
  'marker-first': splitsTransaction,
  'dual-write': (run) => losesMessage(run) || (!inRelay(run) && run.sentBeforeCommit),
  'no-inbox': (run) => inConsumer(run) && repeatedWhole(run) && !run.survivesDuplicates,
  'repeated-request': (run) => repeatedWhole(run) && (run.isRepeated || repeatsWork(run.context)),
  'false-success': inRequest,
  'command-ignores-error': inRequest,
  'in-memory': (run) => inConsumer(run) && run.context.before.some(({ kind }) => kind === 'fetched'),
  'took-for-refusal': (run) => !sendsOtherValuesOnRetry(run),
};

/** The causes that a run with one input at a time proves, in order of precedence. */
const sufficientEvidence: readonly (readonly [SuggestedFix, Evidence])[] = [
  ['select-then-insert', duplicatesOnlyConcurrently],
  ['inbox-ignored', (run) => run.skippedInserts.some((table) => run.context.baselineSummary.inboxes.includes(table))],
  ['partly-deduplicated', (run) => run.skippedInserts.length > 0],
  [
    'marker-last',
    (run) =>
      isDuplicatedDespiteCheck(run) && run.isRepeated && run.hasLaterCommit && !run.survivesKillAfter(run.effect),
  ],
  ['skipped', (run) => run.ignoredError && !inRelay(run)],
  ['claim-stays', (run) => run.leftClaim],
  ['outbox-first', commitsOutboxFirst],
  ['marker-first', splitsTransaction],
  ['dual-write', losesMessage],
  ['not-repeatable', sendsOtherValuesOnRetry],
];

/** Whether a write is duplicated by a service that does recognize a duplicate of a finished input. */
function isDuplicatedDespiteCheck(run: OperationRun): boolean {
  return run.finding.diagnosis.name === 'doubled' && isCommit(run.effect) && run.survivesDuplicates;
}

function duplicatesOnlyConcurrently(run: OperationRun): boolean {
  return isDuplicatedDespiteCheck(run) && run.context.faultKind === 'takeover' && run.survivesKillAfter(run.effect);
}

function sendsOtherValuesOnRetry(run: OperationRun): boolean {
  const hasOnlyOtherValues = run.finding.differences.every(
    (difference) => difference.kind === 'changed' || (difference.kind === 'extra' && !isCopy(difference)),
  );
  const { context, effect } = run;
  const isRetried =
    run.isRepeated ||
    repeatsWork(context) ||
    isSameSideEffect(effect, firstFaultPoint(context.schedule)?.change ?? null);
  const followsCommit = isSend(effect) && run.earlierCommit !== undefined;
  return hasOnlyOtherValues && isRetried && followsCommit && !inRelay(run) && !run.isMissing;
}

/** Returns null if the timeline shows no cause. `results` lets a schedule that passed rule out another explanation. */
export function findCause(
  result: ScheduleResult,
  summary: BaselineSummary,
  subject: ReportSubject,
  results: readonly ScheduleResult[] = [],
): SuggestedFix | null {
  const facts = findOperationFacts(result, summary, subject);
  const ifApplies = (fix: SuggestedFix | null) => (fix && appliesTo(fix, facts) ? fix : null);
  const wholeFinding = scheduleFinding(result);
  if (!wholeFinding) return suggestPoisonFix(result);
  const origin = findBugOrigin(result, summary, subject.service);
  if (!origin) return ifApplies(suggestFix(result, wholeFinding, summary, subject));
  const scope = scopeOf(origin, summary);
  const finding = { ...wholeFinding, input: origin.site.input, differences: origin.differences };
  const context = createFixContext(result, finding, summary, subject, scope);
  const jumpFix = context && fixForSkippedRecord(context, summary);
  const suggestion = jumpFix ?? ifApplies(suggestFix(result, finding, summary, subject, scope));
  if (!context) return suggestion;
  const run = new OperationRun(context, result, origin, results);
  // The patterns of a loss assume that a held request was still pending when the service was killed.
  if (context.faultKind === 'hold' && run.isMissing && run.waitedForReply) return null;
  if (suggestion && (requiredEvidence[suggestion]?.(run) ?? true)) return suggestion;
  if (!isPlainFailure(result, run)) return null;
  return sufficientEvidence.find(([fix, isShown]) => appliesTo(fix, facts) && isShown(run))?.[0] ?? null;
}

/** Whether the run has one input at a time and at most one fault, and its damage is permanent. */
function isPlainFailure({ schedule: { feed, faults }, outcome }: ScheduleResult, { finding }: OperationRun): boolean {
  const isSerial = !isOverlapFeed(feed) && feed.way !== 'stress' && feed.way !== 'long-backlog';
  const isPermanent = outcome.kind !== 'needs-restart' && !finding.replay;
  return (
    isSerial &&
    faults.length <= 1 &&
    isPermanent &&
    ['lost', 'doubled', 'half-done', 'different'].includes(finding.diagnosis.name)
  );
}
