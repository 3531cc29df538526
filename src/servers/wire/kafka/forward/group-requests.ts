import { errorNumber } from '../codec/error-codes.js';
import { errorReply } from '../codec/error-reply.js';
import { coordinatorTypes, noUuid, type RequestBody } from '../codec/messages.js';
import { sendAllowed } from './access-decision.js';
import { type Handlers, reportForeignAccess, withProxyAddress } from './exchange.js';
import { type AuthorizationContext, acceptedOffsets, authorizeGroups, commitError, errorFor } from './group-guard.js';
import { findTransactionCoordinator } from './transaction-requests.js';

export const groupRequests: Handlers<
  | 'FindCoordinator'
  | 'JoinGroup'
  | 'SyncGroup'
  | 'Heartbeat'
  | 'LeaveGroup'
  | 'OffsetCommit'
  | 'OffsetFetch'
  | 'ListGroups'
  | 'DescribeGroups'
  | 'DeleteGroups'
> = {
  async FindCoordinator(request, exchange) {
    const { key, keyType, coordinatorKeys } = request.body;
    if (keyType === coordinatorTypes.transaction) return findTransactionCoordinator(request, exchange);
    if (keyType !== coordinatorTypes.group) return errorReply<'FindCoordinator'>(request, 'INVALID_REQUEST');
    if (request.version < 4) {
      const error = await errorFor(exchange, key, null);
      return error ? errorReply<'FindCoordinator'>(request, error) : withProxyAddress(exchange, await exchange.send());
    }
    const verdicts = await authorizeGroups(exchange, coordinatorKeys, null);
    return sendAllowed(request, ['coordinatorKeys', 'coordinators'], verdicts, async (coordinatorKeys) => {
      const reply = await exchange.send({ coordinatorKeys });
      return {
        ...reply,
        coordinators: await Promise.all(reply.coordinators.map((node) => withProxyAddress(exchange, node))),
      };
    });
  },

  async JoinGroup(request, exchange) {
    const { groupId, memberId } = request.body;
    const error = await errorFor(exchange, groupId, null, memberId);
    if (error) return errorReply<'JoinGroup'>(request, error);
    const reply = await exchange.groups.join(groupId, { clientId: request.clientId, memberId }, () => exchange.send());
    exchange.groupEvents.onJoin(request, reply);
    return reply;
  },

  async SyncGroup(request, exchange) {
    const error = await errorFor(exchange, request.body.groupId, 'UNKNOWN_MEMBER_ID', request.body.memberId);
    if (error) return errorReply<'SyncGroup'>(request, error);
    const reply = await exchange.send();
    exchange.groupEvents.onSync(request.body, reply);
    return reply;
  },

  async Heartbeat(request, exchange) {
    const error = await errorFor(exchange, request.body.groupId, 'UNKNOWN_MEMBER_ID', request.body.memberId);
    if (error) return errorReply<'Heartbeat'>(request, error);
    const reply = await exchange.send();
    exchange.groupEvents.onReply(request.body, reply.errorCode);
    return reply;
  },

  async LeaveGroup(request, exchange) {
    const error = await errorFor(exchange, request.body.groupId, 'UNKNOWN_MEMBER_ID');
    if (error) return errorReply<'LeaveGroup'>(request, error);
    const reply = await exchange.send();
    exchange.groupEvents.onLeave(request, reply);
    return reply;
  },

  async OffsetCommit(request, exchange) {
    const { groupId, topics } = request.body;
    const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(topics));
    const error = await commitError(exchange, request.body);
    if (error) return errorReply<'OffsetCommit'>(request, error);
    return sendAllowed(request, ['topics', 'topics'], verdicts, async (topics) => {
      const reply = await exchange.groups.commit(groupId, () => exchange.send({ topics }));
      for (const { topic, partition, offset } of acceptedOffsets(exchange, request.body, reply))
        exchange.groupEvents.committed(request.clientId, groupId, topic, partition, offset);
      return reply;
    });
  },

  async OffsetFetch(request, exchange) {
    const { groupId, topics, groups } = request.body;
    if (request.version < 8) {
      const error = await errorFor(exchange, groupId, null);
      if (error) return errorReply<'OffsetFetch'>(request, error);
      const { allowed, refused } = await splitTopics(exchange, topics);
      const reply = await exchange.send({ topics: allowed });
      return { ...reply, topics: [...reply.topics, ...refused] };
    }
    const names = groups.map((group) => group.groupId);
    return sendAllowed(request, ['groups', 'groups'], await authorizeGroups(exchange, names, null), async (groups) => {
      const parts = await Promise.all(
        groups.map(async (group) => ({ group, ...(await splitTopics(exchange, group.topics)) })),
      );
      const reply = await exchange.send({ groups: parts.map(({ group, allowed }) => ({ ...group, topics: allowed })) });
      const refused = new Map(parts.map(({ group, refused }) => [group.groupId, refused]));
      const whole = reply.groups.map((group) => ({
        ...group,
        topics: [...group.topics, ...(refused.get(group.groupId) ?? [])],
      }));
      return { ...reply, groups: whole };
    });
  },

  async ListGroups(_request, exchange) {
    const reply = await exchange.send();
    return { ...reply, groups: reply.groups.filter(({ groupId }) => exchange.groups.has(groupId)) };
  },

  async DescribeGroups(request, exchange) {
    const verdicts = await authorizeGroups(exchange, request.body.groups, null);
    return sendAllowed(request, ['groups', 'groups'], verdicts, (groups) => exchange.send({ groups }));
  },

  async DeleteGroups(request, exchange) {
    const verdicts = await authorizeGroups(exchange, request.body.groupsNames, 'GROUP_ID_NOT_FOUND', { trust: 0 });
    return sendAllowed(request, ['groupsNames', 'results'], verdicts, async (groupsNames) => {
      const reply = await exchange.send({ groupsNames });
      for (const { groupId } of reply.results.filter(({ errorCode }) => errorCode === 0)) {
        exchange.groups.forget(groupId);
        exchange.groupEvents.onDelete(groupId);
      }
      return reply;
    });
  },
};

/**
 * Splits the topics of an OffsetFetch into allowed and denied. Nonexistent topics are forwarded, because a broker
 * accepts them.
 */
async function splitTopics<Topic extends NonNullable<RequestBody<'OffsetFetch'>['topics']>[number]>(
  exchange: AuthorizationContext,
  topics: readonly Topic[] | null,
) {
  const named = (topics ?? []).map((topic) => ({ topicId: noUuid, ...topic }));
  const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(named));
  const errors = verdicts.map(({ error }) => (error === 'UNKNOWN_TOPIC_OR_PARTITION' ? null : error));
  const refused = named.flatMap(({ name, topicId, partitionIndexes }, index) => {
    const errorCode = errorNumber(errors[index] ?? null);
    const partitions = partitionIndexes.map((partitionIndex) => ({ partitionIndex, committedOffset: -1, errorCode }));
    return errorCode === 0 ? [] : [{ name, topicId, partitions }];
  });
  return { allowed: topics?.filter((_, index) => errors[index] === null) ?? null, refused };
}
