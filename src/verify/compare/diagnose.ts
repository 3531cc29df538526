import { findRow } from './checkpoint-rows.ts';
import { hasLostOtherRecord } from './dead-letter-scope.ts';
import { type DiagnosisInput, isOutbox, isRow, MAX_CHANGED_ROWS, sinkOf } from './diagnosis-input.ts';
import type { Diagnosis, Sink } from './difference.ts';
import { type Entry, type Leaf, sinkKey } from './entries.ts';
import { cellIds } from './facts.ts';
import { findFailedJobs } from './failed-jobs.ts';
import type { ChangedField, Mismatch } from './mismatches.ts';
import { findPhantom, phantomEventFilter } from './phantoms.ts';
import { isInputData } from './roles/input-data.ts';
import { scanTokens } from './scan.ts';

/** A few words without digits, such as `payment failed`. */
const STATUS_TEXT = /^[\p{L}_. -]{2,40}$/u;

const isTouched = (mismatch: Mismatch, { touchedSinks }: DiagnosisInput): boolean =>
  touchedSinks.some((sink) => sinkKey(sink) === sinkOf(mismatch));
const holdsMessages = (sink: Sink, evidence: DiagnosisInput): boolean =>
  isOutbox(sink, evidence) || evidence.roles.kindOf(sink) === 'inbox';

/** Classifies a difference. Duplicated work is checked first, so that a mere warning cannot hide it. */
export function diagnose(evidence: DiagnosisInput): Diagnosis {
  const { mismatches, undeleted } = evidence;
  const deviations = mismatches
    .filter(({ kind }) => kind === 'changed')
    .slice(0, MAX_CHANGED_ROWS)
    .flatMap((mismatch) => findDeviations(mismatch, evidence));
  if (undeleted.size > 0) deviations.push({ direction: 'short', isCertain: true });
  const summary = summarizeDeviations(deviations);
  const missing = mismatches.filter(({ kind }) => kind === 'missing');
  const extra = mismatches
    .filter((mismatch) => mismatch.kind === 'extra' && !undeleted.has(mismatch))
    .filter(({ fact }) => !evidence.roles.isDeadLettered(fact.entry, { isWaiting: true }));
  const events = [...extra, ...mismatches.filter(({ kind }) => kind === 'changed')];
  const phantoms = new Set(events.filter(phantomEventFilter(evidence)));
  const missingBySink = Map.groupBy(missing, sinkOf);
  const extraBySink = Map.groupBy(extra, sinkOf);
  const isSurplus = (mismatch: Mismatch) =>
    (extraBySink.get(sinkOf(mismatch))?.length ?? 0) > (missingBySink.get(sinkOf(mismatch))?.length ?? 0);
  const duplicates = extra.filter(
    (mismatch) => mismatch.kind === 'extra' && mismatch.isCopy && !phantoms.has(mismatch) && isSurplus(mismatch),
  );
  if (summary.isCertainlyTooFar || duplicates.length > 0) return { name: 'duplicated' };

  const setback = diagnoseSetback(evidence, summary, missing);
  const diagnosis = setback ?? diagnoseByCounts(evidence, { missing, extra, summary, isSurplus });
  const byCounts = setback ? null : diagnosis;
  const lacksNewRow = missing.some((mismatch) => isTouched(mismatch, evidence)) || summary.isCertainlyShort;
  return findPhantom({ evidence, refersToMissingRow: phantoms.size > 0, byCounts, lacksNewRow, extra }) ?? diagnosis;
}

/** Recognizes a value that went too far, and work that the service has parked or rejected. */
function diagnoseSetback(
  evidence: DiagnosisInput,
  summary: DeviationSummary,
  missing: readonly Mismatch[],
): Diagnosis | null {
  if (summary.isPossiblyTooFar && missing.length === 0 && !summary.isCertainlyShort) return { name: 'duplicated' };
  const lacksWork = missing.length > 0 || summary.isCertainlyShort || summary.isPossiblyShort;
  const deadLetters = [...findDeadLetters(evidence, lacksWork), ...findFailedJobs(evidence)];
  const [deadLetter] = deadLetters;
  if (deadLetter) return hasLostOtherRecord(deadLetters, evidence) ? null : { name: 'parked', sink: deadLetter.sink };
  return evidence.mismatches.some((mismatch) => isRejectedStatus(mismatch, evidence)) ? { name: 'different' } : null;
}

interface MismatchCounts {
  readonly missing: readonly Mismatch[];
  readonly extra: readonly Mismatch[];
  readonly summary: DeviationSummary;
  isSurplus(mismatch: Mismatch): boolean;
}

/** Classifies a difference by which sinks have too little or too much. */
function diagnoseByCounts(evidence: DiagnosisInput, { missing, extra, summary, isSurplus }: MismatchCounts): Diagnosis {
  const { touchedSinks } = evidence;
  const sinksWithMissing = new Set(missing.map(sinkOf));
  const lacksWork =
    missing.some((mismatch) => isRow(mismatch) && !isOutbox(mismatch.fact.entry.sink, evidence)) ||
    summary.isCertainlyShort;
  if (missing.some((mismatch) => !isRow(mismatch))) {
    const outboxes = touchedSinks.filter((sink) => isOutbox(sink, evidence));
    const isInOutbox = outboxes.some(({ name }) => !sinksWithMissing.has(`table ${name}`));
    const hasRows = touchedSinks.some(({ kind }) => kind === 'table') && !lacksWork && !summary.isPossiblyShort;
    return isInOutbox || hasRows ? { name: 'half-done', event: 'lost' } : { name: 'lost' };
  }
  if (missing.length > 0 || summary.isCertainlyShort || (summary.isPossiblyShort && extra.length === 0))
    return { name: 'lost' };
  if (extra.some((mismatch) => isTouched(mismatch, evidence) && isSurplus(mismatch)))
    return hasRowsWithoutEvents(evidence)
      ? { name: 'half-done', event: 'lost', isOfFailedRequest: true }
      : { name: 'duplicated' };
  return { name: 'different' };
}

/**
 * Whether the only difference is rows of an input that the expected state lacks, without the event that belongs to
 * them. A request that fails halfway leaves this.
 */
function hasRowsWithoutEvents(evidence: DiagnosisInput): boolean {
  const { mismatches, touchedSinks, expected, roles } = evidence;
  const expectedTexts = new Set(expected.flatMap(({ entry }) => entry.leaves.map(({ text }) => text)));
  const isOfOtherInput = (leaf: Leaf) =>
    isInputData(roles.evidence.observed.knownValues, leaf) && !expectedTexts.has(leaf.text);
  const isEventSink = (sink: Sink) => sink.kind === 'topic' || isOutbox(sink, evidence);
  // A business table with a unique key may deduplicate like an inbox.
  const isMessageTable = (sink: Sink) => isOutbox(sink, evidence) || roles.holdsOnlyMessages(sink);
  const isNewRow = (mismatch: Mismatch) =>
    mismatch.kind === 'extra' && isRow(mismatch) && !isMessageTable(mismatch.fact.entry.sink);
  const hasOtherInput = mismatches.some(({ fact }) => fact.entry.leaves.some(isOfOtherInput));
  return touchedSinks.some(isEventSink) && mismatches.every(isNewRow) && hasOtherInput;
}

/** A stored message also counts as a dead letter if it was never processed. */
function findDeadLetters({ mismatches, entries, roles }: DiagnosisInput, lacksWork: boolean): Entry[] {
  const waitingItems = new Set(
    mismatches.flatMap(({ kind, fact }) => (kind === 'missing' ? [] : JSON.stringify(fact.entry.item))),
  );
  const isInDeadLetterSink = ({ sink }: Entry) =>
    roles.kindOf(sink) === 'dead-letters' || roles.evidence.rejectedInputs.hasSink(sink);
  // If the service published a failure event, the outbox row that says "failed" is that event, not a dead letter.
  const hasFailureEvent = mismatches.some(({ kind, fact }) => kind === 'changed' && fact.entry.sink.kind === 'topic');
  const isParked = (entry: Entry) => {
    if (hasFailureEvent && roles.kindOf(entry.sink) === 'outbox') return false;
    const isWaiting = waitingItems.has(JSON.stringify(entry.item));
    const isUnprocessed = isWaiting && (isInDeadLetterSink(entry) || entry.table !== null);
    return (lacksWork || isUnprocessed) && roles.isDeadLettered(entry, { isWaiting });
  };
  return entries.filter(isParked);
}

/** Whether the service turned a transient error into a different final status, such as "rejected". */
function isRejectedStatus(mismatch: Mismatch, evidence: DiagnosisInput): boolean {
  const { entry } = mismatch.fact;
  const areWords = ({ expected, found }: ChangedField) =>
    [expected, found].every((cell) => STATUS_TEXT.test(cell?.leaf.text ?? ''));
  if (mismatch.kind === 'changed' && entry.sink.kind === 'topic') return mismatch.changes.some(areWords);
  if (mismatch.kind !== 'changed' || entry.table === null || holdsMessages(entry.sink, evidence)) return false;
  const rowBefore = findRow(evidence.before, mismatch.expected.entry);
  return mismatch.changes.some((change) => {
    const { expected, found, path } = change;
    if (found === undefined || !areWords(change)) return false;
    const isUnchanged = found.leaf.text === rowBefore?.leaves.find((leaf) => leaf.path === path)?.text;
    const extendsExpectedText = found.leaf.text?.startsWith(expected?.leaf.text ?? '');
    return !isUnchanged && !extendsExpectedText && !evidence.roles.isUnfinished(entry, found.leaf);
  });
}

/**
 * Whether a value changed more (`further`) or less (`short`) than in the baseline. `isCertain` is set if the row
 * existed before the input.
 */
interface ValueDeviation {
  readonly direction: 'further' | 'short';
  readonly isCertain: boolean;
}

/** Which kinds of deviation occur in at least one value. */
interface DeviationSummary {
  readonly isCertainlyTooFar: boolean;
  readonly isPossiblyTooFar: boolean;
  readonly isCertainlyShort: boolean;
  readonly isPossiblyShort: boolean;
}

function summarizeDeviations(deviations: readonly ValueDeviation[]): DeviationSummary {
  const tooFar = deviations.filter(({ direction }) => direction === 'further');
  const short = deviations.filter(({ direction }) => direction === 'short');
  return {
    isCertainlyTooFar: tooFar.some(({ isCertain }) => isCertain),
    isPossiblyTooFar: tooFar.some(({ isCertain }) => !isCertain),
    isCertainlyShort: short.some(({ isCertain }) => isCertain),
    isPossiblyShort: short.some(({ isCertain }) => !isCertain),
  };
}

function findDeviations(mismatch: Mismatch, evidence: DiagnosisInput): ValueDeviation[] {
  const { before, after, roles } = evidence;
  if (mismatch.kind !== 'changed' || mismatch.fact.entry.table === null) return [];
  if (isOutbox(mismatch.fact.entry.sink, evidence)) return [];
  const rowBefore = findRow(before, mismatch.expected.entry);
  const rowAfter = findRow(after, mismatch.expected.entry);
  return mismatch.changes.flatMap((change) => {
    const textIn = (entry: Entry | undefined) => entry?.leaves.find(({ path }) => path === change.path)?.text;
    const { found } = change;
    const isUnfinished = found && found.leaf.type !== 'number' && roles.isUnfinished(mismatch.fact.entry, found.leaf);
    const direction = isUnfinished ? 'short' : deviationDirection(change, textIn(rowBefore), textIn(rowAfter));
    return direction === null ? [] : [{ direction, isCertain: rowBefore !== undefined }];
  });
}

function deviationDirection(
  { expected, found, path }: ChangedField,
  textBefore: string | null | undefined,
  textAfter: string | null | undefined,
): ValueDeviation['direction'] | null {
  if (expected === undefined) return path.includes('[') ? 'further' : null;
  const expectedText = expected.leaf.text;
  const foundText = found?.leaf.text ?? null;
  if (foundText === null || foundText === textBefore) return 'short';
  if (expectedText === null || cellIds(expected).length > 0 || expected.leaf.column?.references) return null;
  const start = textBefore === undefined || textBefore === null ? 0 : numericValue(textBefore);
  // Later inputs may move the value the other way, so take the direction from the change made by the faulted input.
  const inputStep = typeof textAfter === 'string' ? numericValue(textAfter) - start : 0;
  const step = inputStep || numericValue(expectedText) - start;
  const overshoot = (numericValue(foundText) - numericValue(expectedText)) * step;
  if (overshoot > 0) return 'further';
  if (overshoot < 0) return 'short';
  // Handle strings and arrays that grow by appending.
  const foundItems = foundText.replace(/\}$/, '');
  const expectedItems = expectedText.replace(/\}$/, '');
  if (typeof textBefore !== 'string' || foundItems === expectedItems) return null;
  if (foundItems.startsWith(expectedItems)) return 'further';
  return expectedItems.startsWith(foundItems) ? 'short' : null;
}

/** Parses a number or a timestamp. Returns NaN for anything else. */
function numericValue(text: string): number {
  const [token, ...rest] = scanTokens(text);
  if (token?.kind === 'time' && rest.length === 0) return token.instant;
  if (text === '') return Number.NaN;
  const withoutDollarSign = text.replace(/^(-?)\$/, '$1');
  return Number(withoutDollarSign.replaceAll(',', ''));
}
