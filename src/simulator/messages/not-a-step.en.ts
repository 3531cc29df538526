import type { MistypedStep } from '../../common/model/not-a-step.ts';

export function describeMistakenWord({ word, why, actor, right: correctForm }: MistypedStep): string {
  const messages = {
    'share-groups': `"${word}" belongs to share groups (KIP-932), which are not simulated; use a consumer group with fetch and commit-offset`,
    'consumer-protocol': `"${word}" happens automatically for a member with "group.protocol: consumer"; let time pass with "advance"`,
    'two-phase-commit': `"${word}" belongs to two-phase commit (KIP-939), which is not simulated; use commit-transaction or abort-transaction`,
    reassignment: `"${word}" is not simulated: the replicas of a partition stay on their brokers`,
    election: `"${word}" is not a step: a partition elects a leader when its leader stops; write "broker: {stop: 1}" for a topic with "replicas", and "broker: {fail-over: TOPIC}" for any other`,
    compaction: `"${word}" is not a step: the broker compacts a topic with "cleanup.policy: compact" automatically; let time pass with "advance"`,
    heartbeat: `"${word}" is not a step: a member sends heartbeats automatically as time passes; to stop them, use "freeze"`,
    flush: `"${word}" is not a step: "produce" waits for its reply, and "ack" sends the records that "enqueue" has queued`,
    'world-step': `"${word}" is ${word === correctForm ? 'a step type, ' : ''}not an actor's operation; write "${correctForm}: ${actor}"`,
    'sql-word': `"${word}" is SQL, and ${actor} uses only Kafka; write "${actor}: ${correctForm}", or give ${actor} a "database" in "actors"`,
  };
  return messages[why];
}
