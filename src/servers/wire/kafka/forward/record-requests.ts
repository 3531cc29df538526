import { batchBytes } from '../../../kafka/protocol/batch-size.js';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.js';
import { decodeBatches } from '../codec/batches.js';
import { BrokenBatch } from '../codec/codec-errors.js';
import { errorName, errorNumber } from '../codec/error-codes.js';
import { errorReply } from '../codec/error-reply.js';
import type { WireRequest } from '../codec/frames.js';
import type { Draft, ReplyBody, RequestBody } from '../codec/messages.js';
import { sendAllowed } from './access-decision.js';
import { type ForwardContext, type Handlers, reportForeignAccess, withProxyAddress } from './exchange.js';
import { byName } from './owned-topics.js';

type ProducedTopics = RequestBody<'Produce'>['topicData'];

/** The replica id of a consumer. Any other id would be treated as a follower, and could advance the high watermark. */
const consumerReplicaId = -1;
const produceById = 13;

export const recordRequests: Handlers<'Produce' | 'Fetch' | 'ListOffsets' | 'OffsetForLeaderEpoch' | 'DeleteRecords'> =
  {
    async Produce(request, exchange) {
      const { topicData } = request.body;
      const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(topicData));
      return sendAllowed(request, ['topicData', 'responses'], verdicts, (allowed) =>
        produce(request, exchange, allowed).catch((error: unknown) => {
          if (!(error instanceof BrokenBatch)) throw error;
          if (error.errorName === 'MESSAGE_TOO_LARGE') exchange.refuse({ reason: 'limit', limit: 'unpackedBytes' });
          else exchange.refuse({ reason: 'broken-batch', detail: error.message });
          const refused = { ...request, body: { ...request.body, topicData: allowed } };
          return errorReply<'Produce'>(refused, error.errorName, error.message);
        }),
      );
    },

    /** Declines fetch sessions, in which a request no longer names its partitions. */
    async Fetch(request, exchange) {
      const { body } = request;
      if (body.sessionEpoch > 0) return { errorCode: errorNumber('FETCH_SESSION_ID_NOT_FOUND') };
      const names = body.topics.map(({ topic, topicId }) => ({ name: topic, topicId }));
      const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(names));
      return sendAllowed(request, ['topics', 'responses'], verdicts, async (topics) => {
        const reply = await exchange.send({
          topics,
          replicaId: consumerReplicaId,
          replicaState: {},
          clusterId: null,
          sessionId: 0,
          sessionEpoch: -1,
          forgottenTopicsData: [],
        });
        const nodeEndpoints = await Promise.all(reply.nodeEndpoints.map((node) => withProxyAddress(exchange, node)));
        return { ...reply, sessionId: 0, nodeEndpoints };
      });
    },

    async ListOffsets(request, exchange) {
      const verdicts = await exchange.topics.authorize(request.body.topics.map(({ name }) => byName(name)));
      return sendAllowed(request, ['topics', 'topics'], reportForeignAccess(exchange, verdicts), (topics) =>
        exchange.send({ topics, replicaId: consumerReplicaId }),
      );
    },

    async OffsetForLeaderEpoch(request, exchange) {
      const verdicts = await exchange.topics.authorize(request.body.topics.map(({ topic }) => byName(topic)));
      return sendAllowed(request, ['topics', 'topics'], reportForeignAccess(exchange, verdicts), (topics) =>
        exchange.send({ topics, replicaId: consumerReplicaId }),
      );
    },

    async DeleteRecords(request, exchange) {
      const names = request.body.topics.map(({ name }) => byName(name));
      const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(names, 0));
      return sendAllowed(request, ['topics', 'topics'], verdicts, async (topics) => {
        const reply = await exchange.send({ topics });
        for (const { name, partitions } of reply.topics) {
          const topic = exchange.topics.find(byName(name));
          for (const { partitionIndex, lowWatermark, errorCode } of partitions)
            if (topic && errorCode === 0) exchange.logEvents.onRecordsDeleted(topic, partitionIndex, lowWatermark);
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
  exchange: ForwardContext<'Produce'>,
  allowed: ProducedTopics,
): Promise<Draft<ReplyBody<'Produce'>>> {
  const { clientId, version, body } = request;
  const { transactions } = exchange;
  const topicData = allowed.map((topic) => {
    const { name, topicId } = exchange.topics.find(topic) ?? topic;
    return { name, topicId, partitionData: topic.partitionData };
  });
  const batches = await decodeProducedBatches(topicData, exchange.host.limits.unpackedBytes);
  const id = body.transactionalId ?? '';
  const inTransaction = [...batches.values()].filter(({ isTransactional }) => isTransactional);
  const error = inTransaction
    .map(({ producerId }) => transactions.admit(id, producerId))
    .find((error) => error !== null);
  if (error) return errorReply<'Produce'>({ ...request, body: { ...body, topicData: allowed } }, error);
  const transactionalId = inTransaction.length > 0 ? transactions.addPrefix(id) : null;
  const isById = transactionalId === null && exchange.brokers.has('Produce', produceById);
  const sentVersion = isById ? Math.max(version, produceById) : version;
  const reply = await exchange.send({ topicData, transactionalId, acks: body.acks || 1 }, sentVersion);
  const sent = new Map(topicData.map((topic) => [sentVersion < produceById ? topic.name : topic.topicId, topic]));
  const responses = reply.responses.map((response) => {
    const { name, topicId } = sent.get(response.name || response.topicId) ?? response;
    for (const stored of response.partitionResponses) {
      const batch = batches.get(`${topicId} ${stored.index}`);
      if (!batch || stored.errorCode !== 0) continue;
      const transactionOf = () => (batch.isTransactional ? transactions.recordWrite(id) : undefined);
      exchange.logEvents.onProduce(clientId, { name, topicId }, stored, batch, transactionOf);
    }
    const partitionResponses = response.partitionResponses.map((stored) =>
      version < produceById && errorName(stored.errorCode) === 'UNKNOWN_TOPIC_ID'
        ? { ...stored, errorCode: errorNumber('UNKNOWN_TOPIC_OR_PARTITION') }
        : stored,
    );
    return { name, topicId, partitionResponses };
  });
  const nodeEndpoints = await Promise.all(reply.nodeEndpoints.map((node) => withProxyAddress(exchange, node)));
  return { ...reply, responses, nodeEndpoints };
}

/** Decodes the batches, keyed by topic id and partition. A broker accepts exactly one batch per partition. */
async function decodeProducedBatches(
  topics: ProducedTopics,
  maxUnpackedBytes: number,
): Promise<Map<string, RecordBatch>> {
  const batches = new Map<string, RecordBatch>();
  let room = maxUnpackedBytes;
  for (const { topicId, partitionData } of topics) {
    for (const { index, records } of partitionData) {
      for (const batch of await decodeBatches(records ?? new Uint8Array(), room)) {
        room -= batchBytes(batch);
        batches.set(`${topicId} ${index}`, batch);
      }
    }
  }
  return batches;
}
