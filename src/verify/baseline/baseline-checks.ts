// Sanity checks for the baseline itself, before any fault is injected.

import type { Difference } from '../compare/difference.ts';
import { duplicatesEntry } from '../compare/roles/comparison-rules.ts';
import type { StateChecker } from '../compare/state-checker.ts';
import type { Lag } from '../harness/kafka-view.ts';
import type { BaselineRun, Checkpoint } from '../model/checkpoint.ts';
import { carriesInput, inputValues } from '../model/inputs.ts';
import type { BaselineWarning } from '../model/result.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import type { Service } from '../service-file/service.ts';
import { countEffects, findInputChanges } from './input-changes.ts';
import { isTableRead } from './statement-summary.ts';

const commitErrorPattern = /^(?=.*commit).*(?:error|exception|fail|cancel|deadline)/i;

const isSamePartition = (one: Lag, other: Lag): boolean =>
  one.group === other.group && one.topic === other.topic && one.partition === other.partition;

function isRepeat({ input }: Service, index: number): boolean {
  return input.slice(0, index).some((earlier) => JSON.stringify(earlier) === JSON.stringify(input[index]));
}

/**
 * Returns the inputs that contributed to a lag that remains at the end of the run. Repeated inputs are excluded,
 * because a consumer may skip a duplicate without committing.
 */
function laggingInputs(lag: Lag, checkpoints: readonly Checkpoint[], service: Service): number[] {
  const lags = checkpoints.map(
    ({ lagging }) => lagging.find((candidate) => isSamePartition(candidate, lag))?.records ?? 0,
  );
  // Checkpoint n is taken before input n, so the inputs before the last checkpoint without a lag were all committed.
  const firstUncommitted = Math.max(0, lags.lastIndexOf(0));
  const inputs: number[] = [];
  for (let input = firstUncommitted; input < lags.length - 1; input++) {
    const hasLagGrown = (lags[input + 1] ?? 0) > (lags[input] ?? 0);
    if (hasLagGrown && !isRepeat(service, input)) inputs.push(input);
  }
  return inputs;
}

/**
 * Finds the first input that the service never handled: its offset is uncommitted, and neither it nor any later record
 * in its partition had an effect.
 */
export function findUnhandledRecord(
  checkpoints: readonly Checkpoint[],
  service: Service,
): { lag: Lag; input: number } | null {
  const isHandled = (input: number) => checkpoints[input + 1]?.sideEffects.some(({ followsFetch }) => followsFetch);
  for (const lag of checkpoints.at(-1)?.lagging.filter(({ isSlot }) => !isSlot) ?? []) {
    const inputs = laggingInputs(lag, checkpoints, service);
    const lastHandledIndex = inputs.findLastIndex(isHandled);
    const input = inputs[lastHandledIndex + 1];
    if (input !== undefined) return { lag, input };
  }
  return null;
}

/**
 * Call this only for the last attempt at the baseline. An earlier one may not have waited long enough.
 * @throws CannotVerify
 */
export function requireExpectations(
  { unmetExpectations: unmet, checkpoints, log }: BaselineRun,
  { roles }: StateChecker,
): void {
  if (unmet.length === 0) return;
  const effects = findInputChanges(checkpoints, roles).map((changes) => countEffects(changes, roles));
  throw new CannotVerify({ kind: 'unmet-expectations', unmet, effects }, log);
}

export function findBaselineWarnings(
  service: Service,
  { checkpoints, lags, end, fullLog, polled }: BaselineRun,
  checker: StateChecker,
): BaselineWarning[] {
  const unpublished = service.elsewhere.relay ? [] : checker.roles.evidence.messageTables.findUnpublished();
  const outboxes = unpublished.filter((name) => checker.roles.kindOf({ kind: 'table', name }) === 'unsent-outbox');
  // A relay may confirm each transaction only with the next, as Debezium does.
  const allowedInputs = (lag: Lag) => (lag.isSlot ? 1 : 0);
  const uncommittedLags = service.elsewhere.offsets
    ? []
    : lags.filter((lag) => laggingInputs(lag, checkpoints, service).length > allowedInputs(lag));
  const lagBySubscription = new Map(uncommittedLags.map((lag) => [JSON.stringify([lag.group, lag.topic]), lag]));
  const commitError = fullLog.findLast((line) => commitErrorPattern.test(line));
  return [
    ...outboxes.map(
      (table) => ({ kind: 'unsent-outbox', table, isRead: isTableRead(table, { checkpoints, polled }) }) as const,
    ),
    ...findRepublishedEvents(service, checkpoints[0]?.state ?? end, end),
    ...[...lagBySubscription.values()].map(
      ({ group, topic, hasCommitted, isSlot }): BaselineWarning =>
        isSlot
          ? { kind: 'slot-lag', source: topic }
          : { kind: 'uncommitted', group, topic, hasCommitted, ...(commitError && { log: [commitError] }) },
    ),
  ];
}

/** Whether the user allows the topic's duplicates, or it is written before any input, as heartbeats are. */
export function mayRepeatEvents({ ignore }: Service, topic: string, start: State): boolean {
  const isIgnored = ignore.includes(topic) || ignore.includes(duplicatesEntry(topic));
  return isIgnored || start.records.some((record) => record.topic === topic);
}

/**
 * Warns about events that are published over and over. The checker deduplicates events, so a relay that never marks its
 * rows as sent would otherwise pass.
 */
function findRepublishedEvents(service: Service, start: State, end: State): BaselineWarning[] {
  return [...Map.groupBy(end.records, ({ topic }) => topic)].flatMap(([topic, records]) => {
    const byContent = Map.groupBy(records, ({ key, value }) => JSON.stringify([key, value]));
    const copies = [...byContent.values()].reduce((max, { length }) => Math.max(max, length), 0);
    return copies > Math.max(2, service.input.length) && !mayRepeatEvents(service, topic, start)
      ? { kind: 'sent-again', topic, copies }
      : [];
  });
}

/**
 * Builds the error for a service that never becomes idle. If it keeps duplicating an item that contains an input value,
 * it is repeating work. Anything else may be background activity.
 */
export function neverIdleError(service: Service, input: number, differences: readonly Difference[]): CannotVerify {
  const copiedTexts = differences.flatMap((difference) =>
    difference.kind === 'extra' && difference.isCopy ? difference.item.map(([, text]) => text) : [],
  );
  const values = inputValues(service.input[input]).filter((value) => Number.isNaN(Number(value)));
  if (!values.some((value) => copiedTexts.includes(value)))
    return new CannotVerify({ kind: 'never-quiet', input, differences });
  // A stall longer than the quiet time lets an earlier input pass as handled, although its work already repeats.
  const firstRepeatingInput = service.input.findIndex(
    (_, index) => index === input || carriesInput(copiedTexts, service, index),
  );
  return new CannotVerify({ kind: 'work-repeats', input: firstRepeatingInput, differences });
}

/**
 * Builds the error for two fault-free runs that differ after an input. If one run merely lacks work that the other did,
 * this is a finding.
 */
export function baselineMismatchError(
  checker: StateChecker,
  { before, expected, found }: { readonly before: State | undefined; readonly expected: State; readonly found: State },
  log: readonly string[] = [],
): CannotVerify {
  const differences = checker.compare(expected, found);
  const hasDifference = (kind: string) => differences.some((difference) => difference.kind === kind);
  const diagnosisName =
    before && differences.length > 0 ? checker.diagnose({ before, expected, found }).name : 'different';
  const differsBothWays = hasDifference('missing') && hasDifference('extra');
  const lacksWork = diagnosisName !== 'different' && !differsBothWays;
  return new CannotVerify({ kind: lacksWork ? 'work-varies' : 'clean-runs-differ', differences }, log);
}
