// Fits a suggested fix to what the operation did, so that it never speaks of a transaction or an inbox that does not exist.

import type { BaselineSummary, ScheduleResult } from '../../../verify/model/result.js';
import type { OperationFacts } from '../../wording/en/verify-fixes.js';
import { findBugOrigin } from './bug-origin.js';
import { isCommit, isOffsetCommit, writesAnyTable } from './fix-context.js';
import type { SuggestedFix } from './fix-lessons.js';
import type { ReportSubject, ReportView } from './view.js';

/** A fix that lacks one of these facts is not suggested. The wording of the others adapts to the facts. */
const requiredFacts: Partial<Record<SuggestedFix, readonly (keyof OperationFacts)[]>> = {
  'inbox-ignored': ['commits', 'writesInbox'],
  'partly-deduplicated': ['commits'],
  'kafka-transaction': ['commits', 'consumes'],
  'marker-last': ['commits'],
  'marker-first': ['commits'],
  'outbox-first': ['commits', 'usesOutbox'],
  'marker-outside': ['commits'],
  'select-then-insert': ['commits'],
  'unlocked-worker': ['commits'],
  'lost-update': ['commits'],
  'check-then-act': ['commits'],
  'dual-write': ['commits'],
  'auto-commit': ['commits', 'consumes'],
  'marks-first': ['usesOutbox'],
  'no-ack': ['usesOutbox'],
  'highest-mark': ['usesOutbox'],
  'batch-order': ['usesOutbox'],
  overtakes: ['usesOutbox'],
  cursor: ['usesOutbox'],
  'confirms-first': ['readsSlot'],
  'starts-ahead': ['readsSlot'],
  'silent-stream': ['readsSlot'],
  'offset-first': ['consumes'],
  'sends-in-background': ['consumes'],
  'highest-offset': ['consumes'],
  'not-retried': ['consumes'],
  'fails-on-repeat': ['consumes'],
  shutdown: ['consumes'],
  revoked: ['consumes'],
};

/** Describes the operation in which the difference starts or, if that is unknown, the whole service. */
export function findOperationFacts(
  result: ScheduleResult,
  summary: BaselineSummary,
  { service }: ReportSubject,
): OperationFacts {
  const operation = findBugOrigin(result, summary, service)?.operation;
  const effects = (operation?.sites ?? summary.sites).map(({ change }) => change);
  const writesTo = (tables: readonly string[]) => effects.some((effect) => writesAnyTable(effect, tables));
  // A business table may deduplicate like an inbox, but its owner would not call it one.
  const inboxes = summary.inboxes.filter((table) => summary.bookkeeping?.includes(table) ?? true);
  const isConsumer = operation ? operation.role === 'consumer' : summary.groups.length > 0;
  const relaysOutbox = operation?.role === 'relay' && summary.outboxes.includes(operation.source);
  return {
    commits: effects.some(isCommit),
    writesInbox: writesTo(inboxes),
    usesOutbox: relaysOutbox || writesTo(summary.outboxes),
    consumes: isConsumer || effects.some(isOffsetCommit),
    readsSlot: summary.sites.some(({ change }) => change.kind === 'confirm'),
  };
}

export function appliesTo(fix: SuggestedFix, facts: OperationFacts): boolean {
  return requiredFacts[fix]?.every((fact) => facts[fact]) ?? true;
}

export function wordFix(fix: SuggestedFix, facts: OperationFacts, { words }: Pick<ReportView, 'words'>): string {
  const wording = words.fixes[fix];
  return typeof wording === 'string' ? wording : wording(facts);
}

export function fixText(fix: SuggestedFix, result: ScheduleResult, summary: BaselineSummary, view: ReportView): string {
  return wordFix(fix, findOperationFacts(result, summary, view.subject), view);
}
