import type { Instant } from '../../base/time.js';
import type { RecordsPerRow } from '../../model/outbox-records.js';
import type { BranchSpec, Scenario } from '../../scenario/scenario.js';
import type { ActorSpec, ProcessSpec } from '../../scenario/setup.js';
import type { DatabaseInfo, ParticipantInfo, WorldBegan } from '../../trace/event.js';
import { variantOf } from '../participants/variant.js';

/** The first event of a trace. It lists the databases, topics, groups and participants. */
export function worldBeganEvent(
  scenario: Scenario,
  branch: BranchSpec,
  variant: string | undefined,
  clock: Instant,
  databases: readonly DatabaseInfo[],
): WorldBegan {
  return {
    kind: 'world-began',
    clock,
    databases,
    topics: scenario.topics.map(({ name, partitions, eventId }) => ({ name, partitions, ...(eventId && { eventId }) })),
    groups: branch.groups.map(({ committed, ...group }) => group),
    processes: [
      ...scenario.processes.map((spec) => processInfo(spec, variant, scenario)),
      ...scenario.actors.map((spec) => actorInfo(spec)),
    ],
  };
}

function processInfo(spec: ProcessSpec, override: string | undefined, { topics }: Scenario): ParticipantInfo {
  const { variant, knobs } = variantOf(spec, override);
  const topic = topics.find(({ name }) => name === spec.topic);
  const records = (knobs.publishes ?? 'one-record') as RecordsPerRow;
  return {
    name: spec.name,
    program: spec.program,
    variant: variant.name,
    group: spec.consumer?.group ?? null,
    database: spec.database,
    partitions: spec.consumer ? spec.consumer.partitions : [],
    claims: variant.claims,
    ...(topic && records !== 'one-record' && { publishes: { topic: topic.name, eventId: topic.eventId, records } }),
  };
}

function actorInfo({ name, consumer, sessions }: ActorSpec): ParticipantInfo {
  const [database = null] = Object.values(sessions);
  return {
    name,
    program: null,
    variant: null,
    group: consumer?.group ?? null,
    database,
    partitions: consumer ? consumer.partitions : [],
    claims: [],
  };
}
