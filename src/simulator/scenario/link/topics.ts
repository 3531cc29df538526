import { defaultEventIdPath, type EventIdPaths } from '../../../common/model/event-id.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { TopicSpec } from '../setup.ts';
import { linkConfig } from './config.ts';
import { checkTotalPartitions } from './partition-limit.ts';

const replicaSettings = ['min.insync.replicas', 'unclean.leader.election.enable'];

/** The topics without their `records`. */
export function linkTopics(parsed: ParsedScenario, reader: Reader): TopicSpec[] {
  const pathsByTopic = resolveEventIdPaths(parsed);
  let total = 0;
  return (parsed.topics ?? []).map(({ name, value }) => {
    checkTotalPartitions(total, value.partitions, reader);
    total += value.partitions.value;
    const eventId = pathsByTopic.get(name.value);
    const replicaSetting = value.replicas
      ? undefined
      : value.config?.find((entry) => replicaSettings.includes(entry.name.value));
    // An invalid `replicas` is reported, and marks the topic as broken.
    if (replicaSetting && !reader.isBroken(name.value))
      reader.report('conflicting-settings', replicaSetting.name.span, { conflict: 'without-replicas' });
    return {
      name: name.value,
      partitions: value.partitions.value,
      ...(value.replicas && { replicas: value.replicas.value }),
      ...(value.spread?.value && { spread: true }),
      config: linkConfig('topic', value.config, reader),
      ...(eventId && { eventId }),
    };
  });
}

/**
 * Resolves where each topic stores its event id. A dead-letter topic without `event-id` inherits the locations of its
 * groups' topics, because it receives their records. The default location is tried last, in case the consumer wrapped
 * the record.
 */
function resolveEventIdPaths({ topics = [], groups = [] }: ParsedScenario): Map<string, EventIdPaths> {
  const explicitPaths = new Map(
    topics.flatMap(({ name, value }) => (value['event-id'] ? [[name.value, value['event-id'].value]] : [])),
  );
  const deadLetterTopics = new Map<string, string[]>();
  for (const { value } of groups) {
    const target = value['dead-letter']?.value;
    if (target === undefined || explicitPaths.has(target)) continue;
    for (const { value: topic } of value.topics)
      deadLetterTopics.set(topic, [...(deadLetterTopics.get(topic) ?? []), target]);
  }
  const pathsByTopic = new Map<string, EventIdPaths>();
  for (const [topic, path] of explicitPaths) {
    pathsByTopic.set(topic, [path]);
    // A retry topic may have a dead-letter topic too. The loop also visits the topics that it adds.
    const inheritingTopics = new Set(deadLetterTopics.get(topic));
    for (const inheritingTopic of inheritingTopics) {
      // Drop the default location, so that it stays last.
      const inherited = (pathsByTopic.get(inheritingTopic) ?? []).slice(0, -1);
      pathsByTopic.set(inheritingTopic, [...new Set([...inherited, path]), defaultEventIdPath]);
      for (const next of deadLetterTopics.get(inheritingTopic) ?? []) inheritingTopics.add(next);
    }
  }
  return pathsByTopic;
}
