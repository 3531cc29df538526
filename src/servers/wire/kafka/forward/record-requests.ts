import { batchBytes } from '../../../kafka/protocol/batch-size.ts';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.ts';
import { decodeBatches } from '../codec/batches.ts';
import { BrokenBatch } from '../codec/codec-errors.ts';
import { errorName, errorNumber } from '../codec/error-codes.ts';
import { errorReply } from '../codec/error-reply.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { Draft, ReplyBody, RequestBody } from '../codec/messages.ts';
import { sendAllowed } from './access-decision.ts';
import { type ForwardContext, type Handlers, reportForeignAccess, withProxyAddress } from './exchange.ts';
import { byName } from './owned-topics.ts';

type ProducedTopics = RequestBody<'Produce'>['topicData'];

/** The replica id of a consumer. Any other id would be treated as a follower, and could advance the high watermark. */
const consumerReplicaId = -1;
const produceByIdVersion = 13;

export const recordRequests: Handlers<'Produce' | 'Fetch' | 'ListOffsets' | 'OffsetForLeaderEpoch' | 'DeleteRecords'> =
  {
    async Produce(request, context) {
      const { topicData } = request.body;
      const decisions = reportForeignAccess(context, await context.topics.authorize(topicData));
      return sendAllowed(request, { list: 'topicData', replyList: 'responses' }, decisions, (allowed) =>
        produce(request, context, allowed).catch((error: unknown) => {
          if (!(error instanceof BrokenBatch)) throw error;
          if (error.errorName === 'MESSAGE_TOO_LARGE') context.refuse({ reason: 'limit', limit: 'unpackedBytes' });
          else context.refuse({ reason: 'broken-batch', detail: error.message });
          const refused = { ...request, body: { ...request.body, topicData: allowed } };
          return errorReply<'Produce'>(refused, error.errorName, error.message);
        }),
      );
    },

    /** Declines fetch sessions, in which a request no longer names its partitions. */
    async Fetch(request, context) {
      const { body } = request;
      if (body.sessionEpoch > 0) return { errorCode: errorNumber('FETCH_SESSION_ID_NOT_FOUND') };
      const names = body.topics.map(({ topic, topicId }) => ({ name: topic, topicId }));
      const decisions = reportForeignAccess(context, await context.topics.authorize(names));
      return sendAllowed(request, { list: 'topics', replyList: 'responses' }, decisions, async (topics) => {
        const reply = await context.send({
          topics,
          replicaId: consumerReplicaId,
          replicaState: {},
          clusterId: null,
          sessionId: 0,
          sessionEpoch: -1,
          forgottenTopicsData: [],
        });
        const nodeEndpoints = await Promise.all(reply.nodeEndpoints.map((node) => withProxyAddress(context, node)));
        return { ...reply, sessionId: 0, nodeEndpoints };
      });
    },

    async ListOffsets(request, context) {
      const decisions = await context.topics.authorize(request.body.topics.map(({ name }) => byName(name)));
      return sendAllowed(
        request,
        { list: 'topics', replyList: 'topics' },
        reportForeignAccess(context, decisions),
        (topics) => context.send({ topics, replicaId: consumerReplicaId }),
      );
    },

    async OffsetForLeaderEpoch(request, context) {
      const decisions = await context.topics.authorize(request.body.topics.map(({ topic }) => byName(topic)));
      return sendAllowed(
        request,
        { list: 'topics', replyList: 'topics' },
        reportForeignAccess(context, decisions),
        (topics) => context.send({ topics, replicaId: consumerReplicaId }),
      );
    },

    async DeleteRecords(request, context) {
      const names = request.body.topics.map(({ name }) => byName(name));
      const decisions = reportForeignAccess(context, await context.topics.authorize(names, { maxAgeMilliseconds: 0 }));
      return sendAllowed(request, { list: 'topics', replyList: 'topics' }, decisions, async (topics) => {
        const reply = await context.send({ topics });
        for (const { name, partitions } of reply.topics) {
          const topic = context.topics.find(byName(name));
          for (const { partitionIndex, lowWatermark, errorCode } of partitions)
            if (topic && errorCode === 0) context.logEvents.onRecordsDeleted(topic, partitionIndex, lowWatermark);
        }
        return reply;
      });
    },
  };

/**
 * Forwards a Produce using topic ids if the cluster supports them, regardless of the client's version. A transactional
 * request keeps its version, which selects the transaction protocol. Requests a reply even with acks=0, because only
 * the reply contains the offset.
 */
async function produce(
  request: WireRequest<'Produce'>,
  context: ForwardContext<'Produce'>,
  allowed: ProducedTopics,
): Promise<Draft<ReplyBody<'Produce'>>> {
  const { clientId, version, body } = request;
  const { transactions } = context;
  const topicData = allowed.map((topic) => {
    const { name, topicId } = context.topics.find(topic) ?? topic;
    return { name, topicId, partitionData: topic.partitionData };
  });
  const batches = await decodeProducedBatches(topicData, context.host.limits.unpackedBytes);
  const unprefixedId = body.transactionalId ?? '';
  const transactionalBatches = [...batches.values()].filter(({ isTransactional }) => isTransactional);
  const error = transactionalBatches
    .map(({ producerId }) => transactions.admit(unprefixedId, producerId))
    .find((error) => error !== null);
  if (error) return errorReply<'Produce'>({ ...request, body: { ...body, topicData: allowed } }, error);
  const transactionalId = transactionalBatches.length > 0 ? transactions.addPrefix(unprefixedId) : null;
  const isById = transactionalId === null && context.brokers.supportsVersion('Produce', produceByIdVersion);
  const sentVersion = isById ? Math.max(version, produceByIdVersion) : version;
  const acks = body.acks === 0 ? 1 : body.acks;
  const reply = await context.send({ topicData, transactionalId, acks }, sentVersion);
  const sentTopics = new Map(
    topicData.map((topic) => [sentVersion < produceByIdVersion ? topic.name : topic.topicId, topic]),
  );
  const responses = reply.responses.map((response) => {
    const { name, topicId } = sentTopics.get(response.name || response.topicId) ?? response;
    for (const partitionResponse of response.partitionResponses) {
      const batch = batches.get(`${topicId} ${partitionResponse.index}`);
      if (!batch || partitionResponse.errorCode !== 0) continue;
      const recordInTransaction = () => (batch.isTransactional ? transactions.recordWrite(unprefixedId) : undefined);
      context.logEvents.onProduce(clientId, { name, topicId }, partitionResponse, batch, recordInTransaction);
    }
    const partitionResponses = response.partitionResponses.map((partitionResponse) =>
      version < produceByIdVersion && errorName(partitionResponse.errorCode) === 'UNKNOWN_TOPIC_ID'
        ? { ...partitionResponse, errorCode: errorNumber('UNKNOWN_TOPIC_OR_PARTITION') }
        : partitionResponse,
    );
    return { name, topicId, partitionResponses };
  });
  const nodeEndpoints = await Promise.all(reply.nodeEndpoints.map((node) => withProxyAddress(context, node)));
  return { ...reply, responses, nodeEndpoints };
}

/** Decodes the batches, keyed by topic id and partition. A broker accepts exactly one batch per partition. */
async function decodeProducedBatches(
  topics: ProducedTopics,
  maxUnpackedBytes: number,
): Promise<Map<string, RecordBatch>> {
  const batches = new Map<string, RecordBatch>();
  let remainingBytes = maxUnpackedBytes;
  for (const { topicId, partitionData } of topics) {
    for (const { index, records } of partitionData) {
      for (const batch of await decodeBatches(records ?? new Uint8Array(), remainingBytes)) {
        remainingBytes -= batchBytes(batch);
        batches.set(`${topicId} ${index}`, batch);
      }
    }
  }
  return batches;
}
