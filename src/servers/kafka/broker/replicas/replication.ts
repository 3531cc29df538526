// Applies replica changes and emits the resulting events.

import { earliest, type Instant } from '../../../../common/base/time.ts';
import type { EmitEvent } from '../broker-event.ts';
import type { BrokerState } from '../broker-state.ts';
import type { PartitionLog } from '../partition-log.ts';
import { PeriodicCheck } from '../periodic-check.ts';
import type { Election, ReplicaSet } from './replica-set.ts';

export function changeReplicas(
  { topics, emit, transactions }: BrokerState,
  applyChange: (replicas: ReplicaSet) => Election | null,
  now: Instant,
): void {
  for (const log of topics.logs()) {
    const { replicas } = log;
    if (!replicas) continue;
    const previous = replicas.view();
    const election = applyChange(replicas);
    const view = replicas.view();
    if (election) emitElectionEvents(log, election, emit, now);
    if (JSON.stringify(view) === JSON.stringify(previous)) continue;
    const { topic, partition } = log;
    emit({ kind: 'replicas-changed', topic, partition, ...view, previous, election: election?.kind ?? null }, now);
  }
  transactions.writeWaitingMarkers(now);
}

function emitElectionEvents(
  { topic, partition }: PartitionLog,
  { truncated, restored }: Election,
  emit: EmitEvent,
  now: Instant,
): void {
  if (truncated.to < truncated.from) emit({ kind: 'log-truncated', topic, partition, ...truncated }, now);
  for (const { batch, transaction } of restored) {
    const { baseOffset: offset, marker } = batch;
    if (marker && transaction)
      emit({ kind: 'marker-appended', topic, partition, offset, outcome: marker.outcome, ...transaction }, now);
    else emit({ kind: 'batch-appended', clientId: '', topic, partition, batch, ...transaction }, now);
  }
}

/** A leader checks for lagging followers twice per `replica.lag.time.max.ms` (rule N1). */
export function createLagCheck(state: BrokerState, startedAt: Instant): PeriodicCheck {
  const { topics, config } = state;
  const maxLag = config['replica.lag.time.max.ms'];
  return new PeriodicCheck(
    startedAt,
    Math.floor(maxLag / 2),
    () =>
      topics.nodeStates.size === 0
        ? null
        : earliest(topics.logs().map((log) => log.replicas?.nextLagInstant(maxLag) ?? null)),
    (now) => changeReplicas(state, (replicas) => replicas.dropLagging(maxLag, now), now),
  );
}
