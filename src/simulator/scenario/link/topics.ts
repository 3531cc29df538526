import { defaultEventIdPath, type EventIdPaths } from '../../../common/model/event-id.js';
import type { Reader } from '../../../common/yaml/reader.js';
import type { ParsedScenario } from '../grammar/scenario.js';
import type { TopicSpec } from '../setup.js';
import { linkConfig } from './config.js';

const replicaSettings = ['min.insync.replicas', 'unclean.leader.election.enable'];

/** The topics without their `records`. */
export function linkTopics(parsed: ParsedScenario, reader: Reader): TopicSpec[] {
  const places = eventIdPlaces(parsed);
  return (parsed.topics ?? []).map(({ name, value }) => {
    const eventId = places.get(name.value);
    const stray = value.replicas
      ? undefined
      : value.config?.find((entry) => replicaSettings.includes(entry.name.value));
    // An invalid `replicas` is reported, and marks the topic as broken.
    if (stray && !reader.isBroken(name.value))
      reader.report('conflicting-settings', stray.name.span, { conflict: 'without-replicas' });
    return {
      name: name.value,
      partitions: value.partitions.value,
      ...(value.replicas && { replicas: value.replicas.value }),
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
function eventIdPlaces({ topics = [], groups = [] }: ParsedScenario): Map<string, EventIdPaths> {
  const written = new Map(
    topics.flatMap(({ name, value }) => (value['event-id'] ? [[name.value, value['event-id'].value]] : [])),
  );
  const deadLetterTopics = new Map<string, string[]>();
  for (const { value } of groups) {
    const target = value['dead-letter']?.value;
    if (target === undefined || written.has(target)) continue;
    for (const { value: topic } of value.topics)
      deadLetterTopics.set(topic, [...(deadLetterTopics.get(topic) ?? []), target]);
  }
  const places = new Map<string, EventIdPaths>();
  for (const [topic, place] of written) {
    places.set(topic, [place]);
    // A retry topic may have a dead-letter topic too. The loop also visits the topics that it adds.
    const inheritingTopics = new Set(deadLetterTopics.get(topic));
    for (const heir of inheritingTopics) {
      const inherited = (places.get(heir) ?? []).slice(0, -1);
      places.set(heir, [...new Set([...inherited, place]), defaultEventIdPath]);
      for (const next of deadLetterTopics.get(heir) ?? []) inheritingTopics.add(next);
    }
  }
  return places;
}
