import { isApplied } from '../../common/model/names.ts';
import { partitionKey, recordName } from '../../common/model/record.ts';
import type { RecordConcluded } from '../trace/event.ts';
import { isAborted, type PartitionState } from '../trace/partition-state.ts';
import { addEvidence, type Findings, newFindings, notExercisedVerdict, toVerdict } from './findings.ts';
import { affectsForwarding, type ForwardingState, isSentToRetry, trackForwarding } from './forwarded-records.ts';
import { type BuiltInInvariant, type InvariantTexts, newDictionary } from './invariant.ts';
import { type LateWrites, newLateWrites, trackLateWrites } from './late-writes.ts';

const texts = {
  explanation: {
    en: "A consumer commits an offset only if all earlier records are processed (applied, already-applied, or sent to the group's dead-letter topic). One record with an unknown outcome blocks the offset of its partition, even if later records are done. inbox-sim checks this at every offset commit.",
    ru: 'Консьюмер коммитит offset, только если все записи до него обработаны (applied, already-applied или отправлены в DLQ группы). Запись с неизвестным результатом не даёт сдвинуть offset партиции, даже если следующие уже обработаны. Проверяется при каждом коммите offset.',
  },
  lesson: 'highest-offset-wins',
  notExercised: { en: 'No consumer committed an offset.', ru: 'Ни один консьюмер не коммитил offset.' },
  evidence: {
    'offset-over-unresolved': ({ process, group, offset, record, outcome }) =>
      outcome === 'unknown'
        ? {
            en: `${process} committed offset ${offset} for group ${group} before it knew the outcome of ${record}.`,
            ru: `${process} закоммитил offset ${offset} группы ${group}, хотя не знал, удалось ли обработать ${record}.`,
          }
        : {
            en: `${process} committed offset ${offset} for group ${group} before ${record} was processed.`,
            ru: `${process} закоммитил offset ${offset} группы ${group}, хотя ещё не обработал ${record}.`,
          },
    'write-of-unknown-record': ({ process }) => ({
      en: `${process} writes after an offset commit, and inbox-sim cannot tell whether that is the work of a committed record. Store the event id in a column named event_id.`,
      ru: `${process} пишет данные после коммита offset, и непонятно, относятся ли они к уже закоммиченной записи. Сохраняйте id события в колонке event_id.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

/** One consumer's progress in one partition. */
interface PartitionProgress {
  /** All records in [starting offset, `resolvedUpTo`) are resolved. */
  resolvedUpTo: number;
  /** Offsets with an `unknown` or `rejected` outcome since the consumer started. A seek past them does not resolve them. */
  readonly failedOffsets: Record<number, RecordConcluded['outcome']>;
}

export interface State {
  readonly findings: Findings<Code>;
  /** Consumer progress, keyed by process and partition. */
  readonly progressByPartition: Record<string, PartitionProgress>;
  /**
   * Resolved offsets, keyed by group and partition. A record that one consumer resolves stays resolved for the whole
   * group.
   */
  readonly resolved: Record<string, Record<number, true>>;
  readonly forwarding: ForwardingState;
  readonly lateWrites: LateWrites;
}

/**
 * Tracks the resolved records (applied or already-applied) of each group. At each offset commit, looks for a record
 * between the consumer's starting offset and the committed offset that is neither resolved nor dead-lettered.
 */
export const contiguousCheckpoint: BuiltInInvariant<State, Code> = {
  name: 'contiguous-checkpoint',
  texts,
  needs: ['positions', 'outcomes'],
  requiresClaim: false,
  isViolationFinal: true,
  waitsForWork: false,
  traits: {
    needsEventIds: false,
    dependsOnLogOrder: false,
    isCheckedThroughout: true,
    isCheckedAfterDrain: false,
    impact: 'early-warning',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => ({
    findings: newFindings(),
    progressByPartition: newDictionary(),
    resolved: newDictionary(),
    forwarding: { hasStreamProcessors: false, ranges: newDictionary() },
    lateWrites: newLateWrites(),
  }),
  step: (state, event, world) => {
    trackForwarding(state.forwarding, event, world);
    for (const args of trackLateWrites(state.lateWrites, event, world))
      addEvidence(state.findings, { code: 'offset-over-unresolved', step: world.step, args });
    switch (event.kind) {
      case 'position-moved': {
        if (event.cause === 'skipped' || event.cause === 'truncated') break;
        // A start, an offset reset or a seek restarts progress tracking at the new position.
        const key = partitionKey(event.process, event.topic, event.partition);
        const failedOffsets = event.cause === 'seek' ? (state.progressByPartition[key]?.failedOffsets ?? {}) : {};
        state.progressByPartition[key] = { resolvedUpTo: event.offset, failedOffsets };
        const forwardedRange = state.forwarding.ranges[key];
        if (forwardedRange) state.forwarding.ranges[key] = { ...forwardedRange, from: 0, positionAtAbort: null };
        break;
      }
      case 'concluded': {
        const group = world.processes.get(event.process)?.group;
        if (group == null) return;
        const { topic, partition, offset } = event.record;
        const resolved = resolvedOffsets(state, group, topic, partition);
        const { failedOffsets } = getProgress(state, event.process, topic, partition);
        if (isApplied(event.outcome)) {
          resolved[offset] = true;
          delete failedOffsets[offset];
        } else if (!resolved[offset]) failedOffsets[offset] = event.outcome;
        break;
      }
      case 'log-truncated':
        // New records will reuse these offsets, so forget their outcomes.
        for (const { name, group } of world.processes.values()) {
          if (group == null) continue;
          const progress = getProgress(state, name, event.topic, event.partition);
          progress.resolvedUpTo = Math.min(progress.resolvedUpTo, event.offset);
          const resolved = resolvedOffsets(state, group, event.topic, event.partition);
          for (const outcomes of [progress.failedOffsets, resolved]) {
            for (const offset of Object.keys(outcomes).map(Number)) if (offset >= event.offset) delete outcomes[offset];
          }
        }
        break;
      case 'offset-committed': {
        const { topic, partition } = event;
        if (event.process === null) return markInitialRecordsResolved(state, event, world.partition(topic, partition));
        state.findings.exercised = true;
        const progress = getProgress(state, event.process, topic, partition);
        const resolved = resolvedOffsets(state, event.group, topic, partition);
        const group = world.groups.get(event.group);
        const log = world.partition(topic, partition);
        // A consume-transform-produce processor commits its output together with its offset, so it cannot report an
        // outcome earlier.
        const forwardedRange = event.transactionalId
          ? state.forwarding.ranges[partitionKey(event.process, topic, partition)]
          : undefined;
        const { from = 0, to = 0 } = forwardedRange ?? {};
        const isForwarded = (offset: number) => from <= offset && offset < to && !progress.failedOffsets[offset];
        const isResolved = (offset: number) => {
          const stored = log.at(offset);
          if (!stored || resolved[offset] || isAborted(stored)) return true;
          if (isForwarded(offset)) return true;
          if (!group) return false;
          return world.deadLetters.findCopy(group, stored) !== undefined || isSentToRetry(world, group, stored);
        };
        const unresolved = findFirstUnresolved(progress, isResolved, log, event.offset);
        if (unresolved === null) return;
        const args = {
          group: event.group,
          offset: String(event.offset),
          record: recordName({ topic, partition, offset: unresolved }),
          process: event.process,
        };
        // The record may well be stored, as after a lost reply to COMMIT.
        const isUnknown = progress.failedOffsets[unresolved] === 'unknown';
        const shown = isUnknown && { shownArgs: { ...args, outcome: 'unknown' } };
        addEvidence(state.findings, { code: 'offset-over-unresolved', step: world.step, args, ...shown });
        break;
      }
    }
  },
  verdict: (state) => {
    const doubt = findDoubt(state);
    return doubt ? notExercisedVerdict(doubt) : toVerdict(state.findings);
  },
  findDoubt,
  interest: (event, { forwarding }) => {
    const { kind } = event;
    if (kind === 'operation' && event.moduleWork) return 'everything';
    if (kind === 'offset-committed' || affectsForwarding(forwarding, event)) return 'logs';
    if (kind === 'process' && event.state === 'started') return 'event';
    return kind === 'position-moved' || kind === 'concluded' || kind === 'log-truncated' ? 'event' : 'nothing';
  },
};

function findDoubt({ findings, lateWrites: { undecidedProcess: process } }: State) {
  if (process === null || findings.evidence.length > 0) return null;
  return { code: 'write-of-unknown-record', args: { process } } as const;
}

/** No consumer is responsible for the records below a group's initial offset, or for those that a reset skips. */
function markInitialRecordsResolved(
  state: State,
  committed: { group: string; offset: number },
  log: PartitionState,
): void {
  for (const { record } of log.between(0, committed.offset)) {
    resolvedOffsets(state, committed.group, log.topic, log.partition)[record.offset] = true;
  }
}

function getProgress(state: State, process: string, topic: string, partition: number): PartitionProgress {
  const key = partitionKey(process, topic, partition);
  const progress = state.progressByPartition[key] ?? { resolvedUpTo: 0, failedOffsets: {} };
  state.progressByPartition[key] = progress;
  return progress;
}

function resolvedOffsets(state: State, group: string, topic: string, partition: number): Record<number, true> {
  const key = partitionKey(group, topic, partition);
  const resolved = state.resolved[key] ?? {};
  state.resolved[key] = resolved;
  return resolved;
}

/** Returns the offset of the first unresolved record below `limit`, or null. Also advances `progress.resolvedUpTo`. */
function findFirstUnresolved(
  progress: PartitionProgress,
  isResolved: (offset: number) => boolean,
  log: PartitionState,
  limit: number,
): number | null {
  const failedOffset = Object.keys(progress.failedOffsets)
    .map(Number)
    .find((offset) => offset >= log.start && offset < limit && !isResolved(offset));
  if (failedOffset !== undefined) return failedOffset;
  progress.resolvedUpTo = Math.max(progress.resolvedUpTo, log.start);
  for (let stored = log.firstFrom(progress.resolvedUpTo); stored; stored = log.firstFrom(progress.resolvedUpTo)) {
    const { offset } = stored.record;
    if (!isResolved(offset)) return offset < limit ? offset : null;
    progress.resolvedUpTo = offset + 1;
  }
  return null;
}
