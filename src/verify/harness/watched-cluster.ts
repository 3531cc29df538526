import { setTimeout as sleep } from 'node:timers/promises';
import { brokerSettings } from '../../servers/kafka/config/broker-config.ts';
import { consumerProtocolType, decodeSubscribedTopics } from '../../servers/kafka/protocol/consumer-protocol.ts';
import type { AnyReply, Cluster, ClusterConnection } from '../../servers/wire/kafka/cluster.ts';
import type { WireRequest } from '../../servers/wire/kafka/codec/frames.ts';
import type { Draft, ReplyBody } from '../../servers/wire/kafka/codec/messages.ts';
import { findFirstError } from '../../servers/wire/kafka/faults/broker-side.ts';
import type { RequestSummary } from '../../servers/wire/kafka/faults/fault-rule.ts';
import { summarizeFetch, summarizeRequest } from '../../servers/wire/kafka/faults/request-summary.ts';
import { internalClientId } from '../../servers/wire/kafka/internal-client.ts';
import type { SideEffect } from '../model/schedule.ts';
import type { FetchedRange } from '../model/timeline.ts';
import { timing } from '../model/timing.ts';
import type { KafkaView } from './kafka-view.ts';

const readUncommitted = 0;

export type LagRule = (topic: string, partition: number) => boolean;
type FetchReply = Draft<ReplyBody<'Fetch'>>;

export interface ClusterWatcher {
  readonly view: KafkaView;
  /** Resolves when the service may produce and fetch. */
  waitUntilAllowed(api: 'Produce' | 'Fetch'): Promise<void>;
  /** The broker gets a fetch of the topic only after this resolves. */
  beforeFetch(topic: string): Promise<void> | undefined;
  lagRule(): LagRule | null;
  maxFetchBytes(): number | null;
  onRequest(api: string, clientPort?: number): void;
  /** Called before a consumer joins its group. Some clients never retry a topic that is missing at that point. */
  onSubscribe(topics: readonly string[]): Promise<void>;
  onFetched(range: FetchedRange): void;
  onSideEffect(effect: SideEffect, clientPort?: number): void;
  onProduceError(topic: string, error: string): void;
}

/** Returns the side effects that a Kafka request has if it succeeds. */
export function requestSideEffects(
  { operation, clientId, group, partitions }: RequestSummary,
  view: KafkaView,
): SideEffect[] {
  if (clientId === internalClientId) return [];
  const topicsOf = (selected: typeof partitions) => [...new Set(selected.map(({ topic }) => topic))];
  if (operation === 'produce') return topicsOf(partitions).map((topic) => ({ kind: 'produce', topic }));
  if (operation === 'send-offsets' || operation === 'commit-transaction') return [{ kind: operation }];
  if (operation !== 'commit-offset' || group === null) return [];
  return topicsOf(partitions.filter((partition) => view.advancesOffset(group, partition))).map((topic) => ({
    kind: 'offset-commit',
    group,
    topic,
  }));
}

/** What a request that joins a group, or changes a subscription, says. A static member has no `sessionTimeout`. */
function readSubscription({ api, body }: WireRequest) {
  if (api === 'JoinGroup') {
    const protocols = body.protocolType === consumerProtocolType ? body.protocols : [];
    const topics = protocols.flatMap(({ metadata }) => decodeSubscribedTopics(metadata) ?? []);
    return { group: body.groupId, topics, sessionTimeout: body.groupInstanceId ? null : body.sessionTimeoutMs };
  }
  if (api !== 'ConsumerGroupHeartbeat') return null;
  const isDynamicJoin = body.memberEpoch === 0 && !body.instanceId;
  const sessionTimeout = isDynamicJoin ? brokerSettings.simulated['group.consumer.session.timeout.ms'].default : null;
  return { group: body.groupId, topics: body.subscribedTopicNames ?? [], sessionTimeout };
}

/** Wraps a cluster so that the service's requests are reported to the watcher. */
export function watchedCluster(cluster: Cluster, watcher: ClusterWatcher): Cluster {
  const topicName = (id: string) => cluster.topicName(id);

  function withoutLagging(reply: FetchReply, isLagging: LagRule): FetchReply {
    const responses = reply.responses?.map((response) => {
      const topic = response.topic || (topicName(response.topicId ?? '') ?? '');
      const partitions = response.partitions?.map((data) =>
        isLagging(topic, data.partitionIndex ?? 0) ? { ...data, records: new Uint8Array() } : data,
      );
      return { ...response, partitions: partitions ?? [] };
    });
    return { ...reply, responses: responses ?? [] };
  }

  async function fetch(connection: ClusterConnection, request: WireRequest<'Fetch'>): Promise<AnyReply> {
    const positions = request.body.topics.flatMap(({ topic, topicId, partitions }) =>
      partitions.map(({ partition, fetchOffset: offset }) => ({
        topic: topic || (topicName(topicId) ?? ''),
        partition,
        offset,
      })),
    );
    for (const position of positions) {
      watcher.view.recordFetchOffset(position.topic, position.partition, position.offset);
      watcher.view.positions.onFetch(connection, request.clientId ?? '', position);
    }
    await watcher.waitUntilAllowed('Fetch');
    for (const { topic, topicId } of request.body.topics)
      await watcher.beforeFetch(topic || (topicName(topicId) ?? ''));
    const maxWaitMs = Math.min(request.body.maxWaitMs, timing.fetchWait);
    const maxBytes = Math.min(request.body.maxBytes, watcher.maxFetchBytes() ?? Number.POSITIVE_INFINITY);
    const fullReply = await connection.send({ ...request, body: { ...request.body, maxWaitMs, maxBytes } });
    const isLagging = watcher.lagRule();
    const reply = isLagging ? withoutLagging(fullReply as FetchReply, isLagging) : (fullReply as FetchReply);
    const summary = summarizeFetch(request, reply, topicName);
    // The broker answers at once while it has the withheld records.
    if (isLagging && !summary) await sleep(maxWaitMs);
    for (const { topic, partition, offset } of summary?.partitions ?? []) {
      const position = positions.find((other) => other.topic === topic && other.partition === partition);
      const range = { topic, partition, start: position?.offset ?? 0, offset: offset ?? 0 };
      watcher.onFetched(range);
      watcher.view.positions.onDelivery(connection, range);
    }
    if (request.body.isolationLevel === readUncommitted)
      for (const partition of summary?.partitions ?? []) watcher.view.recordDirtyRead(partition);
    return reply;
  }

  async function send(connection: ClusterConnection, request: WireRequest, clientPort?: number): Promise<AnyReply> {
    if (request.clientId === internalClientId) return connection.send(request);
    watcher.onRequest(request.api, clientPort);
    if (request.api === 'Fetch') return fetch(connection, request);
    if (request.api === 'Metadata')
      for (const { name } of request.body.topics ?? []) watcher.view.topicRequests.onMetadata(name ?? '');
    if (request.api === 'CreateTopics')
      for (const { name } of request.body.topics) watcher.view.topicRequests.onCreate(name);
    if (request.api === 'Metadata' && request.body.topics === null) watcher.view.listsTopics = true;
    if (request.api === 'ListOffsets')
      for (const { name } of request.body.topics) watcher.view.inspectedTopics.add(name);
    if (request.api === 'Produce') await watcher.waitUntilAllowed('Produce');
    const subscription = readSubscription(request);
    if (subscription?.topics.length) await watcher.onSubscribe(subscription.topics);
    if (subscription?.sessionTimeout) watcher.view.sessionTimeouts.set(subscription.group, subscription.sessionTimeout);
    const summary = summarizeRequest(request, topicName);
    const sideEffects = summary ? requestSideEffects(summary, watcher.view) : [];
    if (request.api === 'Produce' && request.body.acks === 0)
      for (const { topic } of summary?.partitions ?? []) watcher.view.topicsWithoutAcks.add(topic);
    const reply = await connection.send(request);
    const error = sideEffects.length > 0 ? findFirstError(reply) : null;
    for (const effect of sideEffects) {
      if (error === null) watcher.onSideEffect(effect, clientPort);
      else if (effect.kind === 'produce') watcher.onProduceError(effect.topic, error);
    }
    return reply;
  }

  return {
    versions: cluster.versions,
    transactionVersion: cluster.transactionVersion,
    nodes: cluster.nodes,
    transactions: () => cluster.transactions(),
    timeOut: (transaction) => cluster.timeOut(transaction),
    topicName,
    attach: (host) => cluster.attach(host),
    members: () => cluster.members(),
    expire: (member) => cluster.expire(member),
    close: () => cluster.close(),
    connect(nodeId, hangUp, clientPort) {
      const connection = cluster.connect(nodeId, hangUp);
      const close = () => {
        watcher.view.positions.onClose(connection);
        return connection.close();
      };
      return { send: (request) => send(connection, request, clientPort), close };
    },
  };
}
