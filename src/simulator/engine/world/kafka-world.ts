import type { Broker } from '../../../servers/kafka/broker/broker.ts';
import type { Consumer } from '../../../servers/kafka/consumer/consumer.ts';
import type { Network } from '../../../servers/kafka/network.ts';
import type { Recorder } from '../recorder.ts';

/** A participant's consumer, as its group's coordinator cannot see it. */
export interface GroupClient {
  readonly owner: string;
  readonly group: { readonly name: string };
  readonly client: Consumer;
  readonly frozen: boolean;
}

/** The part of the world that Kafka clients and requests use. */
export interface KafkaWorld {
  readonly broker: Broker;
  /** Connects the simulated clients to the broker. */
  readonly network: Network;
  readonly recorder: Recorder;
  now(): number;
  /** Whether the topic has `spread`. */
  isSpread(topic: string): boolean;
  /** Moves the new events of the broker and of all consumers into the trace. */
  recordKafkaEvents(): void;
  consumers(): readonly GroupClient[];
}
