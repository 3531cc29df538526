// The periodic checks that delete old segments (rule R1) and unused offsets (rule C14).

import { earliest, type Instant } from '../../../common/base/time.ts';
import type { BrokerState } from './broker-state.ts';
import type { CommittedOffset } from './committed-offset.ts';
import type { AnyGroup } from './group-coordinator.ts';
import { unusedSince } from './offset-store.ts';
import { PeriodicCheck } from './periodic-check.ts';

export function createRetentionChecks(state: BrokerState, startedAt: Instant): PeriodicCheck[] {
  const { config, topics } = state;
  return [
    new PeriodicCheck(
      startedAt,
      config['log.retention.check.interval.ms'],
      () => earliest(topics.logs().map((log) => log.nextDeletion())),
      (now) => deleteOldSegments(state, now),
    ),
    new PeriodicCheck(
      startedAt,
      config['offsets.retention.check.interval.ms'],
      () => nextExpiry(state),
      (now) => expireOffsets(state, now),
    ),
  ];
}

function deleteOldSegments({ topics, emit }: BrokerState, now: Instant): void {
  for (const log of topics.logs()) {
    const { topic, partition } = log;
    for (const move of log.deleteOldSegments(now)) emit({ kind: 'log-start-moved', topic, partition, ...move }, now);
  }
}

/** The check also deletes a group without members and offsets. */
function nextExpiry(state: BrokerState): Instant | null {
  const instants = state.coordinator.groups().flatMap((group) => {
    if (isUnused(state, group)) return Number.NEGATIVE_INFINITY;
    return state.offsets.forGroup(group.id).map((committed) => computeExpiry(state, group, committed));
  });
  return earliest(instants);
}

function expireOffsets(state: BrokerState, now: Instant): void {
  const { coordinator, offsets, emit } = state;
  for (const group of coordinator.groups()) {
    for (const committed of offsets.forGroup(group.id)) {
      const due = computeExpiry(state, group, committed);
      if (due === null || due > now) continue;
      offsets.delete(group.id, committed);
      const { topic, partition, offset } = committed;
      emit({ kind: 'offset-expired', group: group.id, topic, partition, offset }, now);
    }
    if (isUnused(state, group)) coordinator.deleteGroup(group, now);
  }
}

function computeExpiry({ config, offsets }: BrokerState, group: AnyGroup, committed: CommittedOffset): Instant | null {
  const since = unusedSince(group, committed);
  const { leftAt = since } = offsets.keepers.get(group.id) ?? {};
  if (since === null || leftAt === null || offsets.pending.has(group.id, committed)) return null;
  return Math.max(since, leftAt) + config['offsets.retention.minutes'] * 60_000;
}

function isUnused({ offsets }: BrokerState, group: AnyGroup): boolean {
  return group.state === 'Empty' && offsets.forGroup(group.id).length === 0 && !offsets.pending.hasGroup(group.id);
}
