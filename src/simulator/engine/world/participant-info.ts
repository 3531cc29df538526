import type { RecordsPerRow } from '../../../common/model/outbox-records.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import {
  type ActorSpec,
  type ConsumerSpec,
  isCompacted,
  type ProcessSpec,
  type TopicSpec,
} from '../../scenario/setup.ts';
import type { ParticipantInfo, TopicInfo } from '../../trace/event.ts';
import { processVariant } from '../participants/variant.ts';

/** The processes and actors of a scenario, as the trace lists them. */
export function describeParticipants(scenario: Scenario, variant: string | undefined): ParticipantInfo[] {
  return [
    ...scenario.processes.map((spec) => processInfo(spec, variant, scenario)),
    ...scenario.actors.map((spec) => actorInfo(spec, scenario)),
  ];
}

export function topicInfo(spec: TopicSpec): TopicInfo {
  const { name, partitions, eventId, replicas, config } = spec;
  return {
    name,
    partitions,
    ...(eventId && { eventId }),
    ...(isCompacted(spec) && { compacted: true }),
    ...(replicas !== undefined && { replicas, minInSync: Number(config['min.insync.replicas'] ?? 1) }),
  };
}

function consumerInfo(
  consumer: ConsumerSpec | null,
  { branches, topics }: Scenario,
): Pick<ParticipantInfo, 'partitions' | 'byTopic' | 'readsCommitted'> {
  if (!consumer) return { partitions: [] };
  const { partitions, config } = consumer;
  const isReadCommitted = config['isolation.level'] === 'read_committed';
  const isolation = isReadCommitted ? ({ readsCommitted: true } as const) : {};
  const groupTopics = branches[0]?.groups.find(({ name }) => name === consumer.group)?.topics;
  if (!partitions || !groupTopics) return { partitions, ...isolation };
  const partitionsIn = (topic: string | undefined) => {
    const count = topics.find(({ name }) => name === topic)?.partitions ?? 0;
    return partitions.filter((partition) => partition < count);
  };
  const byTopic = Object.fromEntries(groupTopics.map((topic) => [topic, partitionsIn(topic)]));
  return { partitions: partitionsIn(groupTopics[0]), byTopic, ...isolation };
}

function processInfo(spec: ProcessSpec, override: string | undefined, scenario: Scenario): ParticipantInfo {
  const { variant, programOptions } = processVariant(spec, override);
  const topic = scenario.topics.find(({ name }) => name === spec.topic);
  const recordsPerRow = (programOptions.publishes ?? 'one-record') as RecordsPerRow;
  const info: ParticipantInfo = {
    name: spec.name,
    program: spec.program,
    variant: variant.name,
    group: spec.consumer?.group ?? null,
    database: spec.database,
    ...consumerInfo(spec.consumer, scenario),
    claims: variant.claims,
  };
  if (!topic || recordsPerRow === 'one-record') return info;
  return { ...info, publishes: { topic: topic.name, eventId: topic.eventId, records: recordsPerRow } };
}

function actorInfo({ name, consumer, sessions, producer }: ActorSpec, scenario: Scenario): ParticipantInfo {
  const transactionalId = producer['transactional.id'];
  const [database = null] = Object.values(sessions);
  return {
    name,
    program: null,
    variant: null,
    group: consumer?.group ?? null,
    database,
    ...consumerInfo(consumer, scenario),
    ...(transactionalId !== undefined && { transactionalId: String(transactionalId) }),
    claims: [],
  };
}
