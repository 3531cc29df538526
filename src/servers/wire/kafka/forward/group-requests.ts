import { errorNumber } from '../codec/error-codes.js';
import { errorReply } from '../codec/error-reply.js';
import { coordinatorTypes, noUuid, type RequestBody } from '../codec/messages.js';
import { sendAllowed } from './access-decision.js';
import { type Handlers, reportForeignAccess, withProxyAddress } from './exchange.js';
import {
  type AuthorizationContext,
  acceptedOffsets,
  allowIfAbsent,
  authorizeGroups,
  checkCommitAccess,
  checkGroupAccess,
} from './group-guard.js';
import { batchedCoordinatorVersion, findTransactionCoordinator } from './transaction-requests.js';

/** Before this version, an OffsetFetch asks about one group. */
const batchedOffsetFetchVersion = 8;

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
    if (request.version < batchedCoordinatorVersion) {
      const error = await checkGroupAccess(exchange, key, allowIfAbsent);
      return error ? errorReply<'FindCoordinator'>(request, error) : withProxyAddress(exchange, await exchange.send());
    }
    const decisions = await authorizeGroups(exchange, coordinatorKeys, allowIfAbsent);
    return sendAllowed(
      request,
      { list: 'coordinatorKeys', replyList: 'coordinators' },
      decisions,
      async (coordinatorKeys) => {
        const reply = await exchange.send({ coordinatorKeys });
        return {
          ...reply,
          coordinators: await Promise.all(reply.coordinators.map((node) => withProxyAddress(exchange, node))),
        };
      },
    );
  },

  async JoinGroup(request, exchange) {
    const { groupId, memberId } = request.body;
    const error = await checkGroupAccess(exchange, groupId, allowIfAbsent, memberId);
    if (error) return errorReply<'JoinGroup'>(request, error);
    const reply = await exchange.groups.join(groupId, { clientId: request.clientId, memberId }, () => exchange.send());
    exchange.groupEvents.onJoin(request, reply);
    return reply;
  },

  async SyncGroup(request, exchange) {
    const error = await checkGroupAccess(exchange, request.body.groupId, 'UNKNOWN_MEMBER_ID', request.body.memberId);
    if (error) return errorReply<'SyncGroup'>(request, error);
    const reply = await exchange.send();
    exchange.groupEvents.onSync(request.body, reply);
    return reply;
  },

  async Heartbeat(request, exchange) {
    const error = await checkGroupAccess(exchange, request.body.groupId, 'UNKNOWN_MEMBER_ID', request.body.memberId);
    if (error) return errorReply<'Heartbeat'>(request, error);
    const reply = await exchange.send();
    exchange.groupEvents.onReply(request.body, reply.errorCode);
    return reply;
  },

  async LeaveGroup(request, exchange) {
    const error = await checkGroupAccess(exchange, request.body.groupId, 'UNKNOWN_MEMBER_ID');
    if (error) return errorReply<'LeaveGroup'>(request, error);
    const reply = await exchange.send();
    exchange.groupEvents.onLeave(request, reply);
    return reply;
  },

  async OffsetCommit(request, exchange) {
    const { groupId, topics } = request.body;
    const decisions = reportForeignAccess(exchange, await exchange.topics.authorize(topics));
    const error = await checkCommitAccess(exchange, request.body);
    if (error) return errorReply<'OffsetCommit'>(request, error);
    return sendAllowed(request, { list: 'topics', replyList: 'topics' }, decisions, async (topics) => {
      const reply = await exchange.groups.commit(groupId, () => exchange.send({ topics }));
      for (const { topic, partition, offset } of acceptedOffsets(exchange, request.body, reply))
        exchange.groupEvents.onCommit(request.clientId, groupId, topic, partition, offset);
      return reply;
    });
  },

  async OffsetFetch(request, exchange) {
    const { groupId, topics, groups } = request.body;
    if (request.version < batchedOffsetFetchVersion) {
      const error = await checkGroupAccess(exchange, groupId, allowIfAbsent);
      if (error) return errorReply<'OffsetFetch'>(request, error);
      const { allowed, refused } = await splitTopics(exchange, topics);
      const reply = await exchange.send({ topics: allowed });
      return { ...reply, topics: [...reply.topics, ...refused] };
    }
    const names = groups.map((group) => group.groupId);
    return sendAllowed(
      request,
      { list: 'groups', replyList: 'groups' },
      await authorizeGroups(exchange, names, allowIfAbsent),
      async (groups) => {
        const parts = await Promise.all(
          groups.map(async (group) => ({ group, ...(await splitTopics(exchange, group.topics)) })),
        );
        const reply = await exchange.send({
          groups: parts.map(({ group, allowed }) => ({ ...group, topics: allowed })),
        });
        const refused = new Map(parts.map(({ group, refused }) => [group.groupId, refused]));
        const groupsWithErrors = reply.groups.map((group) => ({
          ...group,
          topics: [...group.topics, ...(refused.get(group.groupId) ?? [])],
        }));
        return { ...reply, groups: groupsWithErrors };
      },
    );
  },

  async ListGroups(_request, exchange) {
    const reply = await exchange.send();
    return { ...reply, groups: reply.groups.filter(({ groupId }) => exchange.groups.owns(groupId)) };
  },

  async DescribeGroups(request, exchange) {
    const decisions = await authorizeGroups(exchange, request.body.groups, allowIfAbsent);
    return sendAllowed(request, { list: 'groups', replyList: 'groups' }, decisions, (groups) =>
      exchange.send({ groups }),
    );
  },

  async DeleteGroups(request, exchange) {
    const decisions = await authorizeGroups(exchange, request.body.groupsNames, 'GROUP_ID_NOT_FOUND', {
      maxAgeMilliseconds: 0,
    });
    return sendAllowed(request, { list: 'groupsNames', replyList: 'results' }, decisions, async (groupsNames) => {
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
  const topicsWithIds = (topics ?? []).map((topic) => ({ topicId: noUuid, ...topic }));
  const decisions = reportForeignAccess(exchange, await exchange.topics.authorize(topicsWithIds));
  const errors = decisions.map(({ error }) => (error === 'UNKNOWN_TOPIC_OR_PARTITION' ? null : error));
  const refused = topicsWithIds.flatMap(({ name, topicId, partitionIndexes }, index) => {
    const errorCode = errorNumber(errors[index] ?? null);
    const partitions = partitionIndexes.map((partitionIndex) => ({ partitionIndex, committedOffset: -1, errorCode }));
    return errorCode === 0 ? [] : [{ name, topicId, partitions }];
  });
  return { allowed: topics?.filter((_, index) => errors[index] === null) ?? null, refused };
}
