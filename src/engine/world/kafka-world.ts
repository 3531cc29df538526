import type { Cluster } from '../../kafka/broker/cluster.js';
import type { Recorder } from '../recorder.js';
import type { Broker } from './broker.js';

/** The part of the world that Kafka clients and requests use. */
export interface KafkaWorld {
  readonly cluster: Cluster;
  readonly broker: Broker;
  readonly recorder: Recorder;
  now(): number;
  /** Moves the new events of the cluster and of all consumers into the trace. */
  recordKafkaEvents(): void;
}
