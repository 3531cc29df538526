import type { RecordsPerRow } from '../../model/outbox-records.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { ActorSpec, ProcessSpec } from '../../scenario/setup.js';
import type { ParticipantInfo } from '../../trace/event.js';
import { variantOf } from '../participants/variant.js';

/** The processes and actors of a scenario, as the trace lists them. */
export function castOf(scenario: Scenario, variant: string | undefined): ParticipantInfo[] {
  return [...scenario.processes.map((spec) => processInfo(spec, variant, scenario)), ...scenario.actors.map(actorInfo)];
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
