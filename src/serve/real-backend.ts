import { UsageError } from '../common/model/errors.ts';
import type { Address } from '../servers/wire/kafka/cluster.ts';
import { addressText } from '../servers/wire/kafka/forward/broker-socket.ts';
import { ClusterUnavailable } from '../servers/wire/kafka/forward/cluster-unavailable.ts';
import { forwardedCluster } from '../servers/wire/kafka/forward/forwarded-cluster.ts';
import { InternalClient } from '../servers/wire/kafka/internal-client.ts';
import type { KafkaContents } from '../simulator/engine/kafka-contents.ts';
import { type Backend, settingsText } from './backend.ts';
import { fillCluster } from './fill-cluster.ts';
import type { ServeWording } from './messages/serve.en.ts';

/** Kafka 4 rejects smaller segments, which lessons use to demonstrate retention. */
const minSegmentBytes = 1024 * 1024;

/** The client id under which the scenario's topics, records and offsets are loaded. */
const loaderClientId = '';

/** @throws UsageError if the cluster cannot be used. */
export async function createRealBackend(
  address: Address,
  contents: KafkaContents,
  words: ServeWording,
  signal: AbortSignal,
): Promise<Backend> {
  const cluster = await forwardedCluster(address).catch((error: unknown) => {
    if (!(error instanceof ClusterUnavailable)) throw error;
    throw new UsageError(words.clusterUnavailable(error.address, words.unavailable[error.reason], error.detail));
  });
  const { supportedContents, skippedSettingsText } = dropUnsupportedSettings(contents);
  const topics = new Set<string>();
  const groups = new Set<string>();
  let conflictMessage: string | null = null;
  return {
    cluster,
    description: words.forwarded(addressText(address)),
    settingsNote: skippedSettingsText === '' ? null : words.notApplied(skippedSettingsText),
    observe(portEvent) {
      if (portEvent.kind === 'refused' && portEvent.rejection.reason === 'foreign') {
        const { what: resourceKind, name } = portEvent.rejection;
        if (portEvent.clientId === loaderClientId)
          conflictMessage = resourceKind === 'topic' ? words.topicExists(name) : words.groupExists(name);
      }
      if (portEvent.kind !== 'broker') return;
      const { event } = portEvent;
      if ('group' in event) groups.add(event.group);
      if (event.kind === 'topic-created') topics.add(event.topic);
      if (event.kind === 'topic-deleted') topics.delete(event.topic);
    },
    fill: (port, onProgress) =>
      fillCluster(
        supportedContents,
        new InternalClient(port, cluster.versions, signal, loaderClientId),
        words,
        onProgress,
      ).catch((error: unknown) => {
        throw conflictMessage === null ? error : new UsageError(conflictMessage);
      }),
    created: () => ({ topics: [...topics], groups: [...groups] }),
  };
}

function dropUnsupportedSettings(contents: KafkaContents) {
  const skippedSettings = { ...contents.settings };
  const topics = contents.topics.map((topic) => {
    const { 'segment.bytes': segmentBytes = minSegmentBytes, ...config } = topic.config;
    if (Number(segmentBytes) >= minSegmentBytes) return topic;
    skippedSettings[`${topic.name}: segment.bytes`] = segmentBytes;
    return { ...topic, config };
  });
  return { supportedContents: { ...contents, topics }, skippedSettingsText: settingsText(skippedSettings) };
}
