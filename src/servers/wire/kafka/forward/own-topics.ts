import { setTimeout as sleep } from 'node:timers/promises';
import { type ErrorName, errorName, errorNumber } from '../codec/error-codes.js';
import { type Draft, noUuid, type ReplyBody, type RequestBody } from '../codec/messages.js';
import type { Brokers } from './brokers.js';
import { forwardLimits } from './forward-limits.js';
import type { Tell, Verdict } from './verdict.js';

/** A topic reference. As in Kafka, the id takes precedence unless it is `noUuid`. */
export interface TopicName {
  readonly name: string | null;
  readonly topicId: string;
}

export interface OwnTopic {
  readonly name: string;
  readonly topicId: string;
  partitions: number;
  /** When the cluster last confirmed that this name has this id. */
  seenAt: number;
}

type Listed = ReplyBody<'Metadata'>['topics'][number];
type NewTopic = RequestBody<'CreateTopics'>['topics'][number];
type Created = Draft<ReplyBody<'CreateTopics'>['topics'][number]>;
type Grown = Draft<ReplyBody<'CreatePartitions'>['results'][number]>;

const timeoutMs = forwardLimits.answerMilliseconds / 2;
const overLimit = {
  errorCode: errorNumber('POLICY_VIOLATION'),
  errorMessage: `inbox-sim creates at most ${forwardLimits.partitions} partitions in a real cluster.`,
};
/** After these errors, it is unknown whether the cluster created the topic. */
const undecided: readonly (ErrorName | null)[] = ['REQUEST_TIMED_OUT', 'UNKNOWN_SERVER_ERROR'];

/** In Kafka, two topic names collide if they differ only in `.` and `_`. */
const unified = (name: string) => name.replaceAll('.', '_');

export const byName = (name: string): TopicName => ({ name, topicId: noUuid });

/** Tracks which topics this run owns: those whose id the cluster returned in reply to our CreateTopics. */
export class OwnTopics {
  /** The owned topics that still exist, keyed by id. */
  readonly #live = new Map<string, OwnTopic>();
  readonly #byName = new Map<string, OwnTopic>();
  /** The names of all topics that the run ever created, keyed by id. */
  readonly #created = new Map<string, string>();
  /** The names of foreign topics, keyed by normalized name and by id. Entries never expire. */
  readonly #foreign = new Map<string, string>();
  /** Topics whose creation has an unknown outcome. */
  readonly #doubtful = new Set<string>();
  #last: Promise<unknown> = Promise.resolve();

  constructor(
    readonly brokers: Brokers,
    readonly tell: Tell,
    before: readonly Listed[],
  ) {
    for (const topic of before) this.#learn(topic);
  }

  get live(): readonly Readonly<OwnTopic>[] {
    return [...this.#live.values()];
  }

  get doubtful(): readonly string[] {
    return [...this.#doubtful];
  }

  nameOf(topicId: string): string | null {
    return this.#created.get(topicId) ?? null;
  }

  /** Whether the run has ever created a topic with this name. */
  hasCreated(name: string): boolean {
    return [...this.#created.values()].includes(name);
  }

  /** Returns the topic that the run most recently created with this name or id. */
  find({ name, topicId }: TopicName): Readonly<OwnTopic> | undefined {
    return topicId === noUuid ? this.#byName.get(name ?? '') : this.#live.get(topicId);
  }

  /**
   * Checks whether a request may access these topics. Queries the cluster for those that are unknown or were last
   * confirmed more than `maxAge` milliseconds ago.
   */
  async judge(topics: readonly TopicName[], trust: number = forwardLimits.trustMilliseconds): Promise<Verdict[]> {
    const now = performance.now();
    const known = topics.map((topic) => this.#known(topic, now - trust));
    if (known.every((verdict) => verdict !== undefined)) return known;
    return this.#inTurn(async () => {
      const errors = await this.#lookUp(topics.filter((topic) => !this.#known(topic, now - trust)));
      return topics.map((topic) => {
        const error = errors.get(topic.topicId === noUuid ? topic.name : topic.topicId) ?? 'LEADER_NOT_AVAILABLE';
        return this.#known(topic, now - trust) ?? { error };
      });
    });
  }

  #known(topic: TopicName, seenSince: number): Verdict | undefined {
    const { name, topicId } = topic;
    const isById = topicId !== noUuid;
    // This prefix marks Kafka's internal topics, which a cluster creates lazily.
    const internal = !isById && name?.startsWith('__') ? name : undefined;
    const foreign = this.#foreign.get(isById ? `id ${topicId}` : unified(name ?? '')) ?? internal;
    if (foreign !== undefined)
      return { error: 'TOPIC_AUTHORIZATION_FAILED', foreign: { what: 'topic', name: foreign } };
    const own = this.find(topic);
    if (own && (isById || own.seenAt >= seenSince)) return { error: null };
    if (isById) return this.#created.has(topicId) ? { error: 'UNKNOWN_TOPIC_ID' } : undefined;
    return name ? undefined : { error: 'INVALID_TOPIC_EXCEPTION' };
  }

  /** Returns the errors by name or id. Kafka ignores the names in a request that has ids. */
  async #lookUp(topics: readonly TopicName[]): Promise<Map<string | null, ErrorName | null>> {
    const names = topics.filter(({ topicId }) => topicId === noUuid);
    const ids = topics.filter(({ topicId }) => topicId !== noUuid).map(({ topicId }) => ({ name: null, topicId }));
    const errors = new Map<string | null, ErrorName | null>();
    for (const asked of [names, ids].filter(({ length }) => length > 0)) {
      for (const topic of (await this.brokers.metadata(asked)).topics) {
        this.#learn(topic);
        errors.set(asked === ids ? topic.topicId : topic.name, errorName(topic.errorCode));
      }
    }
    return errors;
  }

  #learn({ name, topicId, errorCode, partitions }: Listed): void {
    const own = this.#live.get(topicId);
    if (own && name === own.name) {
      own.seenAt = performance.now();
      own.partitions = Math.max(own.partitions, partitions.length);
    } else if (name && !this.#created.has(topicId) && (errorCode === 0 || topicId !== noUuid)) {
      this.#foreign.set(unified(name), name).set(`id ${topicId}`, name);
    }
  }

  /**
   * Creates topics. Pass only names that `authorize` did not find to be foreign. The cluster rejects a name that was
   * taken since then.
   */
  create(topics: readonly NewTopic[], validateOnly: boolean, clientId: string): Promise<Created[]> {
    return this.#inTurn(async () => {
      const fits = this.#fitting(topics.map((topic) => Math.max(1, topic.numPartitions, topic.assignments.length)));
      const refused = topics.filter((_, index) => !fits[index]).map(({ name }) => ({ name, ...overLimit }));
      const asked = topics.filter((_, index) => fits[index]);
      if (asked.length === 0) return refused;
      const wereDoubtful = new Set(this.#doubtful);
      if (!validateOnly) for (const { name } of asked) this.#doubtful.add(name);
      const body = { topics: asked, validateOnly, timeoutMs };
      const reply = await this.brokers.ask(this.brokers.controller, 'CreateTopics', body);
      for (const { name, topicId, errorCode, numPartitions } of validateOnly ? [] : reply.topics) {
        const isCreated = errorCode === 0 && topicId !== noUuid;
        if (isCreated)
          this.#add({ name, topicId, partitions: Math.max(1, numPartitions), seenAt: -Infinity }, clientId);
        const isRefused = errorCode !== 0 && !undecided.includes(errorName(errorCode));
        if (isCreated || (isRefused && !wereDoubtful.has(name))) this.#doubtful.delete(name);
      }
      await this.#waitToSee(reply.topics);
      return [...reply.topics, ...refused];
    });
  }

  #add(topic: OwnTopic, clientId: string): void {
    this.#live.set(topic.topicId, topic);
    this.#byName.set(topic.name, topic);
    this.#created.set(topic.topicId, topic.name);
    this.tell({ kind: 'topic-created', clientId, topic: topic.name, partitions: topic.partitions });
  }

  /** Waits for new topics to appear in metadata. Brokers learn about them shortly after the controller replies. */
  async #waitToSee(topics: readonly TopicName[]): Promise<void> {
    for (let attempt = 0; attempt < 50; attempt++) {
      const unseen = topics.filter(({ topicId }) => this.#live.get(topicId)?.seenAt === -Infinity);
      if (unseen.length === 0) return;
      if (attempt > 0) await sleep(20);
      await this.#lookUp(unseen.map(({ name }) => byName(name ?? '')));
    }
  }

  /** Returns, for each requested partition count, whether it fits within the limit. */
  #fitting(counts: readonly number[]): boolean[] {
    let room = forwardLimits.partitions - this.live.reduce((sum, { partitions }) => sum + partitions, 0);
    return counts.map((count) => {
      if (count > room) return false;
      room -= count;
      return true;
    });
  }

  /**
   * Adds partitions to topics that `authorize` just confirmed. `send` forwards the client's CreatePartitions for a
   * subset of them.
   */
  grow<Topic extends { readonly name: string; readonly count: number }>(
    topics: readonly Topic[],
    validateOnly: boolean,
    send: (topics: readonly Topic[]) => Promise<ReplyBody<'CreatePartitions'>>,
  ): Promise<Grown[]> {
    return this.#inTurn(async () => {
      const added = ({ name, count }: Topic) => Math.max(0, count - (this.#byName.get(name)?.partitions ?? 0));
      const fits = this.#fitting(topics.map(added));
      const { results } = await send(topics.filter((_, index) => fits[index]));
      for (const { name, count } of validateOnly ? [] : topics) {
        const own = this.#byName.get(name);
        if (!own || !results.some((result) => result.name === name && result.errorCode === 0)) continue;
        this.tell({ kind: 'partitions-added', topic: name, from: own.partitions, to: count });
        own.partitions = count;
      }
      return [...results, ...topics.filter((_, index) => !fits[index]).map(({ name }) => ({ name, ...overLimit }))];
    });
  }

  /** Deletes by id, so that it cannot delete a foreign topic with the same name. */
  delete(pick: () => readonly TopicName[]): Promise<ReplyBody<'DeleteTopics'>['responses']> {
    return this.#inTurn(async () => {
      const ids = new Set(pick().flatMap((topic) => this.find(topic)?.topicId ?? []));
      if (ids.size === 0) return [];
      const topics = [...ids].map((topicId) => ({ topicId }));
      const { responses } = await this.brokers.ask(this.brokers.controller, 'DeleteTopics', { topics, timeoutMs });
      for (const { topicId, errorCode } of responses) {
        const own = this.#live.get(topicId);
        if (!own || (errorCode !== 0 && errorName(errorCode) !== 'UNKNOWN_TOPIC_ID')) continue;
        this.#live.delete(topicId);
        if (this.#byName.get(own.name) === own) this.#byName.delete(own.name);
      }
      return responses.map((response) => ({ ...response, name: this.nameOf(response.topicId) }));
    });
  }

  /** Runs operations one at a time. Otherwise a lookup could mistake a topic that we are creating for a foreign one. */
  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(work);
    this.#last = result.catch(() => {});
    return result;
  }
}
