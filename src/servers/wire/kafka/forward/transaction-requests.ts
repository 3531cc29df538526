import { type ErrorName, errorName } from '../codec/error-codes.ts';
import { errorReply } from '../codec/error-reply.ts';
import type { WireRequest } from '../codec/frames.ts';
import type { Draft, ReplyBody } from '../codec/messages.ts';
import { sendAllowed } from './access-decision.ts';
import { type ForwardContext, type Handlers, reportForeignAccess, withProxyAddress } from './exchange.ts';
import { acceptedOffsets, allowIfAbsent, checkCommitAccess, checkGroupAccess } from './group-guard.ts';
import { byName } from './owned-topics.ts';

/** Before this version, a FindCoordinator has a single key. */
export const batchedCoordinatorVersion = 4;

/** If the producer's epoch is current, these errors mean that the coordinator aborted the transaction. */
const timeoutErrors: readonly (ErrorName | null)[] = ['INVALID_PRODUCER_EPOCH', 'INVALID_TXN_STATE', 'PRODUCER_FENCED'];

export const transactionRequests: Handlers<
  'InitProducerId' | 'AddPartitionsToTxn' | 'AddOffsetsToTxn' | 'TxnOffsetCommit' | 'EndTxn'
> = {
  async InitProducerId(request, { transactions, send }) {
    const { transactionalId, producerId } = request.body;
    if (transactionalId === null) return send();
    const error = transactions.register(transactionalId, request.clientId);
    if (error) return errorReply<'InitProducerId'>(request, error);
    const reply = await send({ transactionalId: transactions.addPrefix(transactionalId) });
    const isNewSession = producerId === -1;
    transactions.onInitialized(transactionalId, request.clientId, isNewSession, reply);
    return reply;
  },

  /** As in Kafka, if one topic is rejected, none is added. */
  async AddPartitionsToTxn(request, context) {
    const { transactions, topics, send } = context;
    const {
      v3AndBelowTransactionalId: id,
      v3AndBelowProducerId: producerId,
      v3AndBelowTopics: requestedTopics,
    } = request.body;
    const decisions = reportForeignAccess(
      context,
      await topics.authorize(requestedTopics.map(({ name }) => byName(name))),
    );
    if (decisions.some(({ error }) => error !== null)) {
      const results = requestedTopics.flatMap((topic, index) => {
        const singleTopicRequest = { ...request, body: { ...request.body, v3AndBelowTopics: [topic] } };
        const error = decisions[index]?.error ?? 'OPERATION_NOT_ATTEMPTED';
        return errorReply<'AddPartitionsToTxn'>(singleTopicRequest, error).resultsByTopicV3AndBelow ?? [];
      });
      return { resultsByTopicV3AndBelow: results };
    }
    const error = transactions.admit(id, producerId);
    if (error) return errorReply<'AddPartitionsToTxn'>(request, error);
    return send({ v3AndBelowTransactionalId: transactions.addPrefix(id) });
  },

  async AddOffsetsToTxn(request, context) {
    const { transactionalId, producerId, groupId } = request.body;
    const error =
      (await checkGroupAccess(context, groupId, allowIfAbsent)) ??
      context.transactions.admit(transactionalId, producerId);
    if (error) return errorReply<'AddOffsetsToTxn'>(request, error);
    return context.send({ transactionalId: context.transactions.addPrefix(transactionalId) });
  },

  async TxnOffsetCommit(request, context) {
    const { transactions, groups, groupEvents, emit } = context;
    const { clientId, body } = request;
    const { transactionalId: id, groupId: group } = body;
    const decisions = reportForeignAccess(context, await context.topics.authorize(body.topics));
    const error = (await checkCommitAccess(context, body)) ?? transactions.admit(id, body.producerId);
    if (error) return errorReply<'TxnOffsetCommit'>(request, error);
    return sendAllowed(request, { list: 'topics', replyList: 'topics' }, decisions, async (topics) => {
      const reply = await groups.commit(group, () =>
        context.send({ topics, transactionalId: transactions.addPrefix(id) }),
      );
      for (const { topic, partition, offset } of acceptedOffsets(context, body, reply)) {
        const name = transactions.recordWrite(id, {
          key: JSON.stringify([group, topic.topicId, partition]),
          callback: (transaction) => groupEvents.onCommit(clientId, group, topic, partition, offset, transaction),
        });
        if (name) emit({ kind: 'offset-sent', clientId, group, topic: topic.name, partition, offset, ...name });
      }
      return reply;
    });
  },

  async EndTxn(request, { transactions, send }) {
    const { body } = request;
    const { transactionalId: id } = body;
    const rejection = transactions.admit(id, body.producerId);
    if (rejection) return errorReply<'EndTxn'>(request, rejection);
    const reply = await send({ transactionalId: transactions.addPrefix(id) });
    const { errorCode, producerId, producerEpoch } = reply;
    if (!transactions.isCurrent(id, body)) return reply;
    if (errorCode === 0) transactions.onEnded(id, body.committed ? 'commit' : 'abort', 'producer');
    else if (timeoutErrors.includes(errorName(errorCode))) transactions.onEnded(id, 'abort', 'timeout');
    if (errorCode === 0 && producerId >= 0) transactions.updateIdentity(id, { producerId, producerEpoch });
    return reply;
  },
};

export async function findTransactionCoordinator(
  request: WireRequest<'FindCoordinator'>,
  context: ForwardContext<'FindCoordinator'>,
): Promise<Draft<ReplyBody<'FindCoordinator'>>> {
  const { transactions } = context;
  const { key, coordinatorKeys } = request.body;
  const isBatched = request.version >= batchedCoordinatorVersion;
  const transactionalIds = isBatched ? coordinatorKeys : [key];
  if (!transactionalIds.every((id) => transactions.isValid(id)))
    return errorReply<'FindCoordinator'>(request, 'INVALID_REQUEST');
  if (!isBatched) return withProxyAddress(context, await context.send({ key: transactions.addPrefix(key) }));
  const reply = await context.send({ coordinatorKeys: coordinatorKeys.map((id) => transactions.addPrefix(id)) });
  const nodes = reply.coordinators.map((node) =>
    withProxyAddress(context, { ...node, key: transactions.stripPrefix(node.key) }),
  );
  return { ...reply, coordinators: await Promise.all(nodes) };
}
