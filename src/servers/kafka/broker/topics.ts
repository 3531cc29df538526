import type { Instant } from '../../../common/base/time.ts';
import type { TopicOverrides } from '../config/broker-config.ts';
import type { TopicSetup } from '../config/topic-setup.ts';
import { PartitionLog } from './partition-log.ts';
import { type NodeState, ReplicaSet } from './replicas/replica-set.ts';

export interface Topic {
  readonly name: string;
  /** A UUID in Kafka's string form. A recreated topic gets a new id (rule T3). */
  readonly id: string;
  setup: TopicSetup;
  /** The replica count; null unless the topic declares it. */
  readonly replicas: number | null;
  readonly logs: PartitionLog[];
}

/** All topics, in creation order. */
export class Topics {
  readonly firstNode: number;
  /** The topic defaults that come from the broker's settings. */
  readonly inherited: TopicOverrides;
  readonly #byName = new Map<string, Topic>();
  readonly #byId = new Map<string, Topic>();
  readonly #byMetricName = new Map<string, Topic>();
  #createdCount = 0;
  /** The nodes that are not running. */
  readonly nodeStates = new Map<number, NodeState>();
  /** The highest replica count that any topic has had. */
  #nodeCount = 1;

  constructor(firstNode: number, inherited: TopicOverrides) {
    this.firstNode = firstNode;
    this.inherited = inherited;
  }

  get nodeIds(): number[] {
    return Array.from({ length: this.#nodeCount }, (_, index) => this.firstNode + index);
  }

  all(): Topic[] {
    return [...this.#byName.values()];
  }

  findByName(name: string): Topic | undefined {
    return this.#byName.get(name);
  }

  findById(id: string): Topic | undefined {
    return this.#byId.get(id);
  }

  /** Finds a topic whose name is the same if `.` and `_` are treated as equal, as they are in Kafka's metrics. */
  findCollision(name: string): Topic | undefined {
    return this.#byMetricName.get(toMetricName(name));
  }

  logs(): PartitionLog[] {
    return this.all().flatMap(({ logs }) => logs);
  }

  /** Returns the topic's partitions, or an empty list if the topic does not exist. */
  partitions(topic: string): readonly PartitionLog[] {
    return this.#byName.get(topic)?.logs ?? [];
  }

  partition(topic: string, partition: number): PartitionLog | undefined {
    return this.#byName.get(topic)?.logs[partition];
  }

  create(name: string, partitions: number, setup: TopicSetup, now: Instant, replicas: number | null = null): Topic {
    const topic = { name, id: generateTopicId(++this.#createdCount, now), setup, replicas, logs: [] };
    this.#nodeCount = Math.max(this.#nodeCount, replicas ?? 1);
    this.#byName.set(name, topic);
    this.#byId.set(topic.id, topic);
    this.#byMetricName.set(toMetricName(name), topic);
    this.grow(topic, partitions, now);
    return topic;
  }

  grow({ name, setup, replicas, logs }: Topic, total: number, now: Instant): void {
    while (logs.length < total) {
      const log = new PartitionLog(name, logs.length, setup.config, now);
      if (replicas !== null) log.replicas = new ReplicaSet(log, this.nodeIds.slice(0, replicas), this.nodeStates, now);
      logs.push(log);
    }
  }

  reconfigure(topic: Topic, setup: TopicSetup): void {
    topic.setup = setup;
    for (const log of topic.logs) log.config = setup.config;
  }

  delete({ name, id, logs }: Topic): void {
    this.#byName.delete(name);
    this.#byId.delete(id);
    this.#byMetricName.delete(toMetricName(name));
    for (const log of logs) log.close();
  }
}

function toMetricName(name: string): string {
  return name.replaceAll('.', '_');
}

/**
 * Uses a counter instead of Kafka's random UUID, so that runs are deterministic. The time is included so that an id
 * cached from an earlier broker cannot match a different topic. The last of the 22 characters holds only two bits.
 */
function generateTopicId(topicNumber: number, now: Instant): string {
  const toTenDigits = (value: number) => Math.abs(Math.trunc(value)).toString(36).padStart(10, '0').slice(-10);
  return `T${toTenDigits(now)}${toTenDigits(topicNumber)}A`;
}
