import { setTimeout as sleep } from 'node:timers/promises';
import { type ErrorName, errorName, errorNumber } from '../codec/error-codes.ts';
import { type Draft, noUuid, type ReplyBody, type RequestBody } from '../codec/messages.ts';
import type { AccessDecision, EmitChange } from './access-decision.ts';
import type { Brokers } from './brokers.ts';
import { forwardLimits } from './forward-limits.ts';

/** A topic reference. As in Kafka, the id takes precedence unless it is `noUuid`. */
export interface TopicName {
  readonly name: string | null;
  readonly topicId: string;
}

export interface OwnedTopic {
  readonly name: string;
  readonly topicId: string;
  partitions: number;
  /** When the cluster last confirmed that this name has this id; -Infinity until it first does. */
  seenAt: number;
}

type TopicMetadata = ReplyBody<'Metadata'>['topics'][number];
type NewTopic = RequestBody<'CreateTopics'>['topics'][number];
type CreateTopicResult = Draft<ReplyBody<'CreateTopics'>['topics'][number]>;
type CreatePartitionsResult = Draft<ReplyBody<'CreatePartitions'>['results'][number]>;

const timeoutMs = forwardLimits.answerMilliseconds / 2;
const visibilityPoll = { attempts: 50, intervalMilliseconds: 20 };
const overLimitError = {
  errorCode: errorNumber('POLICY_VIOLATION'),
  errorMessage: `inbox-sim creates at most ${forwardLimits.partitions} partitions in a real cluster.`,
};
/** After these errors, it is unknown whether the cluster created the topic. */
const ambiguousErrors: readonly (ErrorName | null)[] = ['REQUEST_TIMED_OUT', 'UNKNOWN_SERVER_ERROR'];

/** In Kafka, two topic names collide if they differ only in `.` and `_`. */
const normalizeTopicName = (name: string) => name.replaceAll('.', '_');

export const byName = (name: string): TopicName => ({ name, topicId: noUuid });

/** Tracks which topics this run owns: those whose id the cluster returned in reply to our CreateTopics. */
export class OwnedTopics {
  readonly brokers: Brokers;
  readonly emit: EmitChange;
  /** The owned topics that still exist, keyed by id. */
  readonly #liveTopics = new Map<string, OwnedTopic>();
  readonly #byName = new Map<string, OwnedTopic>();
  /** The names of all topics that the run ever created, keyed by id. */
  readonly #createdNamesById = new Map<string, string>();
  /** The names of foreign topics, keyed by normalized name and by id. Entries never expire. */
  readonly #foreignNames = new Map<string, string>();
  /** Topics whose creation has an unknown outcome. */
  readonly #unconfirmedNames = new Set<string>();
  #lastOperation: Promise<unknown> = Promise.resolve();

  constructor(brokers: Brokers, emit: EmitChange, existingTopics: readonly TopicMetadata[]) {
    this.brokers = brokers;
    this.emit = emit;
    for (const topic of existingTopics) this.#recordMetadata(topic);
  }

  get liveTopics(): readonly Readonly<OwnedTopic>[] {
    return [...this.#liveTopics.values()];
  }

  get unconfirmedNames(): readonly string[] {
    return [...this.#unconfirmedNames];
  }

  nameOf(topicId: string): string | null {
    return this.#createdNamesById.get(topicId) ?? null;
  }

  /** Whether the run has ever created a topic with this name. */
  hasCreated(name: string): boolean {
    return [...this.#createdNamesById.values()].includes(name);
  }

  /** Returns the topic that the run most recently created with this name or id. */
  find({ name, topicId }: TopicName): Readonly<OwnedTopic> | undefined {
    return topicId === noUuid ? this.#byName.get(name ?? '') : this.#liveTopics.get(topicId);
  }

  /**
   * Checks whether a request may access these topics. Queries the cluster for those that are unknown or were last
   * confirmed more than `maxAgeMilliseconds` ago.
   */
  async authorize(
    topics: readonly TopicName[],
    { maxAgeMilliseconds = forwardLimits.ownershipCacheMilliseconds }: { maxAgeMilliseconds?: number } = {},
  ): Promise<AccessDecision[]> {
    const seenSince = performance.now() - maxAgeMilliseconds;
    const cachedDecisions = topics.map((topic) => this.#cachedDecision(topic, seenSince));
    if (cachedDecisions.every((decision) => decision !== undefined)) return cachedDecisions;
    return this.#serialize(async () => {
      const errors = await this.#lookUp(topics.filter((topic) => !this.#cachedDecision(topic, seenSince)));
      return topics.map((topic) => {
        const error = errors.get(topic.topicId === noUuid ? topic.name : topic.topicId) ?? 'LEADER_NOT_AVAILABLE';
        return this.#cachedDecision(topic, seenSince) ?? { error };
      });
    });
  }

  #cachedDecision(topic: TopicName, seenSince: number): AccessDecision | undefined {
    const { name, topicId } = topic;
    const isById = topicId !== noUuid;
    // This prefix marks Kafka's internal topics, which a cluster creates lazily.
    const internalName = !isById && name?.startsWith('__') ? name : undefined;
    const foreignKey = isById ? `id ${topicId}` : normalizeTopicName(name ?? '');
    const foreignName = this.#foreignNames.get(foreignKey) ?? internalName;
    if (foreignName !== undefined)
      return { error: 'TOPIC_AUTHORIZATION_FAILED', foreign: { what: 'topic', name: foreignName } };
    const ownedTopic = this.find(topic);
    if (ownedTopic && (isById || ownedTopic.seenAt >= seenSince)) return { error: null };
    if (isById) return this.#createdNamesById.has(topicId) ? { error: 'UNKNOWN_TOPIC_ID' } : undefined;
    return name ? undefined : { error: 'INVALID_TOPIC_EXCEPTION' };
  }

  /** Returns the errors by name or id. Kafka ignores the names in a request that has ids. */
  async #lookUp(topics: readonly TopicName[]): Promise<Map<string | null, ErrorName | null>> {
    const names = topics.filter(({ topicId }) => topicId === noUuid);
    const ids = topics.filter(({ topicId }) => topicId !== noUuid).map(({ topicId }) => ({ name: null, topicId }));
    const errors = new Map<string | null, ErrorName | null>();
    for (const requestedTopics of [names, ids].filter(({ length }) => length > 0)) {
      for (const topic of (await this.brokers.metadata(requestedTopics)).topics) {
        this.#recordMetadata(topic);
        errors.set(requestedTopics === ids ? topic.topicId : topic.name, errorName(topic.errorCode));
      }
    }
    return errors;
  }

  #recordMetadata({ name, topicId, errorCode, partitions }: TopicMetadata): void {
    const ownedTopic = this.#liveTopics.get(topicId);
    if (ownedTopic && name === ownedTopic.name) {
      ownedTopic.seenAt = performance.now();
      ownedTopic.partitions = Math.max(ownedTopic.partitions, partitions.length);
      return;
    }
    const exists = errorCode === 0 || topicId !== noUuid;
    if (name && exists && !this.#createdNamesById.has(topicId)) {
      this.#foreignNames.set(normalizeTopicName(name), name).set(`id ${topicId}`, name);
    }
  }

  /**
   * Creates topics. Pass only names that `authorize` did not find to be foreign. The cluster rejects a name that was
   * taken since then.
   */
  create(topics: readonly NewTopic[], validateOnly: boolean, clientId: string): Promise<CreateTopicResult[]> {
    return this.#serialize(async () => {
      const fitsLimit = this.#checkPartitionLimit(
        topics.map((topic) => Math.max(1, topic.numPartitions, topic.assignments.length)),
      );
      const refused = topics.filter((_, index) => !fitsLimit[index]).map(({ name }) => ({ name, ...overLimitError }));
      const requestedTopics = topics.filter((_, index) => fitsLimit[index]);
      if (requestedTopics.length === 0) return refused;
      const previouslyUnconfirmed = new Set(this.#unconfirmedNames);
      if (!validateOnly) for (const { name } of requestedTopics) this.#unconfirmedNames.add(name);
      const body = { topics: requestedTopics, validateOnly, timeoutMs };
      const reply = await this.brokers.request(this.brokers.controller, 'CreateTopics', body);
      const creationResults = validateOnly ? [] : reply.topics;
      for (const { name, topicId, errorCode, numPartitions } of creationResults) {
        const isCreated = errorCode === 0 && topicId !== noUuid;
        if (isCreated)
          this.#add({ name, topicId, partitions: Math.max(1, numPartitions), seenAt: -Infinity }, clientId);
        const isRefused = errorCode !== 0 && !ambiguousErrors.includes(errorName(errorCode));
        if (isCreated || (isRefused && !previouslyUnconfirmed.has(name))) this.#unconfirmedNames.delete(name);
      }
      await this.#waitUntilVisible(reply.topics);
      return [...reply.topics, ...refused];
    });
  }

  #add(topic: OwnedTopic, clientId: string): void {
    this.#liveTopics.set(topic.topicId, topic);
    this.#byName.set(topic.name, topic);
    this.#createdNamesById.set(topic.topicId, topic.name);
    this.emit({ kind: 'topic-created', clientId, topic: topic.name, partitions: topic.partitions });
  }

  /** Waits for new topics to appear in metadata. Brokers learn about them shortly after the controller replies. */
  async #waitUntilVisible(topics: readonly TopicName[]): Promise<void> {
    for (let attempt = 0; attempt < visibilityPoll.attempts; attempt++) {
      const unseenTopics = topics.filter(({ topicId }) => this.#liveTopics.get(topicId)?.seenAt === -Infinity);
      if (unseenTopics.length === 0) return;
      if (attempt > 0) await sleep(visibilityPoll.intervalMilliseconds);
      await this.#lookUp(unseenTopics.map(({ name }) => byName(name ?? '')));
    }
  }

  /** Returns, for each requested partition count, whether it fits within the limit. */
  #checkPartitionLimit(counts: readonly number[]): boolean[] {
    let remainingPartitions =
      forwardLimits.partitions - this.liveTopics.reduce((sum, { partitions }) => sum + partitions, 0);
    return counts.map((count) => {
      if (count > remainingPartitions) return false;
      remainingPartitions -= count;
      return true;
    });
  }

  /**
   * Adds partitions to topics that `authorize` just confirmed. `send` forwards the client's CreatePartitions for a
   * subset of them.
   */
  addPartitions<Topic extends { readonly name: string; readonly count: number }>(
    topics: readonly Topic[],
    validateOnly: boolean,
    send: (topics: readonly Topic[]) => Promise<ReplyBody<'CreatePartitions'>>,
  ): Promise<CreatePartitionsResult[]> {
    return this.#serialize(async () => {
      const countNewPartitions = ({ name, count }: Topic) =>
        Math.max(0, count - (this.#byName.get(name)?.partitions ?? 0));
      const fitsLimit = this.#checkPartitionLimit(topics.map(countNewPartitions));
      const { results } = await send(topics.filter((_, index) => fitsLimit[index]));
      const topicsToUpdate = validateOnly ? [] : topics;
      for (const { name, count } of topicsToUpdate) {
        const ownedTopic = this.#byName.get(name);
        if (!ownedTopic || !results.some((result) => result.name === name && result.errorCode === 0)) continue;
        this.emit({ kind: 'partitions-added', topic: name, from: ownedTopic.partitions, to: count });
        ownedTopic.partitions = count;
      }
      return [
        ...results,
        ...topics.filter((_, index) => !fitsLimit[index]).map(({ name }) => ({ name, ...overLimitError })),
      ];
    });
  }

  /** Deletes by id, so that it cannot delete a foreign topic with the same name. */
  delete(selectTopics: () => readonly TopicName[]): Promise<ReplyBody<'DeleteTopics'>['responses']> {
    return this.#serialize(async () => {
      const ids = new Set(selectTopics().flatMap((topic) => this.find(topic)?.topicId ?? []));
      if (ids.size === 0) return [];
      const topics = [...ids].map((topicId) => ({ topicId }));
      const { responses } = await this.brokers.request(this.brokers.controller, 'DeleteTopics', { topics, timeoutMs });
      for (const { topicId, errorCode } of responses) {
        const ownedTopic = this.#liveTopics.get(topicId);
        const isGone = errorCode === 0 || errorName(errorCode) === 'UNKNOWN_TOPIC_ID';
        if (!ownedTopic || !isGone) continue;
        this.#liveTopics.delete(topicId);
        if (this.#byName.get(ownedTopic.name) === ownedTopic) this.#byName.delete(ownedTopic.name);
      }
      return responses.map((response) => ({ ...response, name: this.nameOf(response.topicId) }));
    });
  }

  /** Runs operations one at a time. Otherwise a lookup could mistake a topic that we are creating for a foreign one. */
  #serialize<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#lastOperation.then(work);
    this.#lastOperation = result.catch(() => {});
    return result;
  }
}
