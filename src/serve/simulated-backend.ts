import { Broker } from '../servers/kafka/broker/broker.ts';
import { Admin } from '../servers/kafka/client/admin.ts';
import { Network } from '../servers/kafka/network.ts';
import { createBatch } from '../servers/kafka/protocol/record-text.ts';
import type { PortEvent } from '../servers/wire/kafka/port-event.ts';
import { simulatedCluster } from '../servers/wire/kafka/simulated/simulated-cluster.ts';
import type { KafkaContents } from '../simulator/engine/kafka-contents.ts';
import { type Backend, settingsText } from './backend.ts';
import type { ServeWording } from './messages/serve.en.ts';

/** Populates the broker before the port opens, so that no client can create one of the scenario's topics first. */
export function createSimulatedBackend(
  { settings, topics, records, offsets }: KafkaContents,
  words: ServeWording,
  report: (event: PortEvent) => void,
): Backend & { readonly broker: Broker } {
  const now = Date.now();
  const broker = new Broker(settings, now);
  for (const { name: topic, partitions, replicas, config } of topics) {
    broker.createTopic(topic, partitions, config, now, replicas ?? null);
    report({ kind: 'broker', event: { kind: 'topic-created', clientId: '', topic, partitions, at: now } });
  }
  for (const record of records)
    broker.loadBatch(record.topic, record.partition, createBatch(record, record.timestamp), now);
  const admin = new Admin(new Network(broker, now));
  for (const { group, topic, partition, offset } of offsets) admin.commitOffset(group, topic, partition, offset, now);
  const appliedSettings = settingsText(settings);
  return {
    broker,
    cluster: simulatedCluster(broker),
    description: words.simulated,
    settingsNote: appliedSettings === '' ? null : words.settings(appliedSettings),
    observe: () => {},
    fill: async () => {},
    created: () => null,
  };
}
