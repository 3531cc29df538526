// Checks what the service does with a poison record (one that it cannot handle) and with the rest of the backlog.

import type { Diagnosis, Difference } from '../../compare/difference.ts';
import { sinkKey } from '../../compare/entries.ts';
import { carriesInput, sharePartition, uniqueInputValues } from '../../model/inputs.ts';
import type { PoisonHandling } from '../../model/result.ts';
import type { OverlapWorkload, PoisonFault } from '../../model/schedule.ts';
import type { State } from '../../model/state.ts';
import { referencedTables } from '../../model/statement.ts';
import { crashLoopExits, timing, watchTimes } from '../../model/timing.ts';
import { holdsWork, withoutDeadLetters } from '../../run/dead-letters.ts';
import { ExpectedState } from '../../run/expected-state.ts';
import {
  buildFinding,
  isDuplicatedWork,
  maxRecoveryTimeouts,
  type RecoveryWait,
  recoveryPollInterval,
  type UnconfirmedFinding,
} from '../../run/recovery.ts';
import { malformedRecord } from './malformed-record.ts';

export interface PoisonContext {
  readonly expectedState: ExpectedState;
  readonly workload: OverlapWorkload;
  readonly poison: PoisonFault;
  /** The final state of a run without the poison record. */
  readonly expected: State;
  readonly before: State;
  isBusy(): boolean;
  /** When the record's write was last rejected. */
  lastHitAt(): number;
}

/**
 * Waits until the service moves past the poison record and handles all the others, or until the recovery timeout
 * expires.
 */
export async function awaitPoisonHandling(
  context: PoisonContext,
  recoveryWait: RecoveryWait,
): Promise<PoisonHandling | UnconfirmedFinding> {
  const { expectedState, isBusy } = context;
  const { harness } = expectedState;
  const { journal, service } = harness;
  const latestDeadline = harness.now + service.startTimeout + maxRecoveryTimeouts * service.recoveryTimeout;
  const getDeadline = () =>
    Math.min(journal.activeAt, latestDeadline) +
    expectedState.stallTimeout +
    Math.max(timing.stall, service.recoveryTimeout);
  const quietTime = Math.max(expectedState.stallTimeout, watchTimes(service).schedule);
  let isWaitingLong = false;
  for (; ; await harness.pause(isWaitingLong ? recoveryPollInterval : undefined)) {
    const state = await harness.state();
    if (isBusy()) continue;
    if (journal.idleFor < quietTime && harness.now < latestDeadline) {
      // A consumer that crashes on the record may repeat the earlier ones forever, and so never becomes idle.
      const earlyHandling = journal.exits.length >= crashLoopExits ? classifyHandling(context, state) : null;
      if (earlyHandling && 'finding' in earlyHandling && isDuplicatedWork(expectedState, earlyHandling.finding))
        return { ...earlyHandling, hasWaited: false };
      continue;
    }
    const handling = classifyHandling(context, state);
    const hasMovedOn = 'name' in handling && handling.name !== 'blocks';
    // On a busy machine, a service that we killed may need longer to start than the recovery timeout.
    const isAwaitingStart = journal.exits.length === 0 && (await harness.readinessProblem()) !== null;
    const isStarting = isAwaitingStart && journal.idleFor <= service.startTimeout;
    if (hasMovedOn || (harness.now >= getDeadline() && !isStarting)) return handling;
    if (!isWaitingLong) recoveryWait.onWaitStart(getDeadline);
    isWaitingLong = true;
  }
}

/** A poison record may block itself and what follows it, but not the valid records before it. */
function classifyBlocked(context: PoisonContext, state: State): PoisonHandling | UnconfirmedFinding {
  const differences = findUnfinishedPredecessors(context, state);
  if (differences.length === 0) return { name: 'blocks' };
  const finding = buildFinding(context.expectedState, context.before, state);
  const diagnosis = { name: 'stuck', how: 'before-poison' } as const;
  return { finding: { ...finding, diagnosis, differences, mayIgnore: [] }, state, hasWaited: true, mayBeUndone: false };
}

/** Returns the missing work of the records that precede the poison record in its partition. */
function findUnfinishedPredecessors({ expectedState, workload, poison, before }: PoisonContext, state: State) {
  const { harness, baseline } = expectedState;
  const { checker } = baseline;
  const predecessors = workload.inputs
    .filter((input) => input < poison.input && sharePartition(harness.service, input, poison.input))
    .map((input) => new ExpectedState(harness, baseline, input));
  const last = predecessors.at(-1);
  if (!last) return [];
  const changedSinks = (from: State, to: State) => checker.compare(from, to).map(({ sink }) => sinkKey(sink));
  const ownSinks = predecessors.flatMap((input) => changedSinks(input.before.state, input.after.state));
  const writtenSinks = changedSinks(before, state);
  // Later records may have been processed too, and those of other partitions may be blocked.
  const isTheirs = ({ sink, kind, item }: Difference) => {
    if (!writtenSinks.includes(sinkKey(sink))) return ownSinks.includes(sinkKey(sink));
    const texts = item.map(([, text]) => text);
    return kind === 'missing' && predecessors.some(({ input }) => carriesInput(texts, harness.service, input));
  };
  return checker
    .compare(last.after.state, state)
    .filter((difference) => checker.roles.kindOf(difference.sink) !== 'inbox' && isTheirs(difference));
}

function classifyHandling(context: PoisonContext, state: State): PoisonHandling | UnconfirmedFinding {
  const { expectedState, workload, poison, expected, before, lastHitAt } = context;
  const { harness, baseline } = expectedState;
  const { checker } = baseline;
  const differences = checker.compare(expected, state);
  const inboxes = checker.roles.tablesWithRole('inbox');
  const isInInbox = ({ sink }: Difference) => sink.kind === 'table' && inboxes.includes(sink.name);
  // The rejected record may have written other tables first, so only the table of the rejected write shows what
  // happened to the other records.
  const affectsOtherRecords = (difference: Difference) =>
    !isInInbox(difference) &&
    (!('shape' in poison) || referencedTables(poison.shape, [difference.sink.name]).length > 0);
  const changedItems = differences.filter(
    (difference) => difference.kind === 'changed' && affectsOtherRecords(difference),
  );
  const states = { before, expected, found: withoutDeadLetters(checker, state, expected) };
  const changeDiagnosis = changedItems.length > 0 ? checker.diagnose(states, { hasExtraInput: true }) : null;
  const isOutboxPhantom = changeDiagnosis?.name === 'half-done' && changeDiagnosis.isFromOutbox;
  const diagnosisName = isOutboxPhantom ? 'lost' : changeDiagnosis?.name;
  const missingItems = differences.filter(({ kind, count }) => kind === 'missing' && count.found < count.expected);
  const duplicates = differences.filter(
    (difference) => difference.kind === 'extra' && difference.isCopy && affectsOtherRecords(difference),
  );
  const toFinding = (diagnosis: Diagnosis, reportedDifferences: readonly Difference[]): UnconfirmedFinding => {
    const finding = {
      ...buildFinding(expectedState, before, state),
      diagnosis,
      differences: reportedDifferences,
      mayIgnore: [],
    };
    return { finding, state, hasWaited: true, mayBeUndone: false };
  };
  if (duplicates.length > 0 || (diagnosisName === 'duplicated' && poison.kind === 'refusal'))
    return toFinding({ name: 'duplicated' }, [...duplicates, ...changedItems]);
  const lacksWork = missingItems.length > 0 || diagnosisName === 'lost';
  // Lag alone is unreliable: offsets may be committed ahead of the work, or stored elsewhere so that the group always
  // lags.
  const isRecordPending =
    lastHitAt() > harness.journal.activeAt + expectedState.stallTimeout || harness.journal.kafka.lags().length > 0;
  if (harness.detectCrashLoop() || expectedState.lags().length > 0 || (lacksWork && isRecordPending))
    return classifyBlocked(context, state);
  const storedItems = differences.filter(
    (difference) => difference.kind === 'extra' || (difference.kind === 'changed' && isInInbox(difference)),
  );
  if (!lacksWork) {
    const containsMalformedRecord = ({ item }: Difference) =>
      item.some(([, text]) => text?.includes(malformedRecord.value));
    const mayBeDeadLetter = ({ sink }: Difference) =>
      !holdsWork(checker, sink) || checker.roles.mayHoldDeadLetters(sink);
    const deadLetter =
      storedItems.find(mayBeDeadLetter) ?? storedItems.find(isInInbox) ?? storedItems.find(containsMalformedRecord);
    return deadLetter ? { name: 'parks', sink: deadLetter.sink } : { name: 'drops' };
  }
  const otherInputs = workload.inputs.filter((input) => poison.kind === 'garbage' || input !== poison.input);
  const values = otherInputs
    .flatMap((input) => uniqueInputValues(harness.service, input))
    .filter((value) => Number.isNaN(Number(value)));
  const encodings = values.flatMap((value) => [value, Buffer.from(value).toString('hex')]);
  const itemWithOtherInput = storedItems.find(({ item }) =>
    item.some(([, text]) => encodings.some((value) => text?.includes(value))),
  );
  const hasChangedInboxRow = storedItems.some((difference) => difference.kind === 'changed');
  if (hasChangedInboxRow || (itemWithOtherInput && isInInbox(itemWithOtherInput)))
    return classifyBlocked(context, state);
  const diagnosis: Diagnosis = itemWithOtherInput
    ? { name: 'parked', sink: itemWithOtherInput.sink }
    : { name: 'lost' };
  return toFinding(diagnosis, [...missingItems, ...changedItems]);
}
