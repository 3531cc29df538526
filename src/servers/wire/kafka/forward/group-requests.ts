import { errorNumber } from '../codec/error-codes.ts';
import { errorReply } from '../codec/error-reply.ts';
import { coordinatorTypes, noUuid, type RequestBody } from '../codec/messages.ts';
import { sendAllowed } from './access-decision.ts';
import { type Handlers, reportForeignAccess, withProxyAddress } from './exchange.ts';
import {
  type AuthorizationContext,
  acceptedOffsets,
  allowIfAbsent,
  authorizeGroups,
  checkCommitAccess,
  checkGroupAccess,
} from './group-guard.ts';
import { batchedCoordinatorVersion, findTransactionCoordinator } from './transaction-requests.ts';

/** Before this version, an OffsetFetch asks about one group. */
const batchedOffsetFetchVersion = 8;

export const groupRequests: Handlers<
  | 'FindCoordinator'
  | 'ConsumerGroupHeartbeat'
  | 'ConsumerGroupDescribe'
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
  async FindCoordinator(request, context) {
    const { key, keyType, coordinatorKeys } = request.body;
    if (keyType === coordinatorTypes.transaction) return findTransactionCoordinator(request, context);
    if (keyType !== coordinatorTypes.group) return errorReply<'FindCoordinator'>(request, 'INVALID_REQUEST');
    if (request.version < batchedCoordinatorVersion) {
      const error = await checkGroupAccess(context, key, allowIfAbsent);
      return error ? errorReply<'FindCoordinator'>(request, error) : withProxyAddress(context, await context.send());
    }
    const decisions = await authorizeGroups(context, coordinatorKeys, allowIfAbsent);
    return sendAllowed(
      request,
      { list: 'coordinatorKeys', replyList: 'coordinators' },
      decisions,
      async (coordinatorKeys) => {
        const reply = await context.send({ coordinatorKeys });
        return {
          ...reply,
          coordinators: await Promise.all(reply.coordinators.map((node) => withProxyAddress(context, node))),
        };
      },
    );
  },

  // The guards and the cleanup know only the classic protocol.
  async ConsumerGroupHeartbeat(request, { refuse }) {
    refuse({ reason: 'consumer-protocol' });
    const message = 'inbox-sim supports only group.protocol=classic with --kafka';
    return errorReply<'ConsumerGroupHeartbeat'>(request, 'UNSUPPORTED_VERSION', message);
  },

  // A client then asks with DescribeGroups, as it does for any classic group.
  async ConsumerGroupDescribe(request) {
    return errorReply<'ConsumerGroupDescribe'>(request, 'GROUP_ID_NOT_FOUND');
  },

  async JoinGroup(request, context) {
    const { groupId, memberId } = request.body;
    const error = await checkGroupAccess(context, groupId, allowIfAbsent, memberId);
    if (error) return errorReply<'JoinGroup'>(request, error);
    const reply = await context.groups.join(groupId, { clientId: request.clientId, memberId }, () => context.send());
    context.groupEvents.onJoin(request, reply);
    return reply;
  },

  async SyncGroup(request, context) {
    const error = await checkGroupAccess(context, request.body.groupId, 'UNKNOWN_MEMBER_ID', request.body.memberId);
    if (error) return errorReply<'SyncGroup'>(request, error);
    const reply = await context.send();
    context.groupEvents.onSync(request.body, reply);
    return reply;
  },

  async Heartbeat(request, context) {
    const error = await checkGroupAccess(context, request.body.groupId, 'UNKNOWN_MEMBER_ID', request.body.memberId);
    if (error) return errorReply<'Heartbeat'>(request, error);
    const reply = await context.send();
    context.groupEvents.onReply(request.body, reply.errorCode);
    return reply;
  },

  async LeaveGroup(request, context) {
    const error = await checkGroupAccess(context, request.body.groupId, 'UNKNOWN_MEMBER_ID');
    if (error) return errorReply<'LeaveGroup'>(request, error);
    const reply = await context.send();
    context.groupEvents.onLeave(request, reply);
    return reply;
  },

  async OffsetCommit(request, context) {
    const { groupId, topics } = request.body;
    const decisions = reportForeignAccess(context, await context.topics.authorize(topics));
    const error = await checkCommitAccess(context, request.body);
    if (error) return errorReply<'OffsetCommit'>(request, error);
    return sendAllowed(request, { list: 'topics', replyList: 'topics' }, decisions, async (topics) => {
      const reply = await context.groups.commit(groupId, () => context.send({ topics }));
      for (const { topic, partition, offset } of acceptedOffsets(context, request.body, reply))
        context.groupEvents.onCommit(request.clientId, groupId, topic, partition, offset);
      return reply;
    });
  },

  async OffsetFetch(request, context) {
    const { groupId, topics, groups } = request.body;
    if (request.version < batchedOffsetFetchVersion) {
      const error = await checkGroupAccess(context, groupId, allowIfAbsent);
      if (error) return errorReply<'OffsetFetch'>(request, error);
      const { allowed, refused } = await splitTopics(context, topics);
      const reply = await context.send({ topics: allowed });
      return { ...reply, topics: [...reply.topics, ...refused] };
    }
    const names = groups.map((group) => group.groupId);
    return sendAllowed(
      request,
      { list: 'groups', replyList: 'groups' },
      await authorizeGroups(context, names, allowIfAbsent),
      async (groups) => {
        const parts = await Promise.all(
          groups.map(async (group) => ({ group, ...(await splitTopics(context, group.topics)) })),
        );
        const reply = await context.send({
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

  async ListGroups(_request, context) {
    const reply = await context.send();
    return { ...reply, groups: reply.groups.filter(({ groupId }) => context.groups.owns(groupId)) };
  },

  async DescribeGroups(request, context) {
    const decisions = await authorizeGroups(context, request.body.groups, allowIfAbsent);
    return sendAllowed(request, { list: 'groups', replyList: 'groups' }, decisions, (groups) =>
      context.send({ groups }),
    );
  },

  async DeleteGroups(request, context) {
    const decisions = await authorizeGroups(context, request.body.groupsNames, 'GROUP_ID_NOT_FOUND', {
      maxAgeMilliseconds: 0,
    });
    return sendAllowed(request, { list: 'groupsNames', replyList: 'results' }, decisions, async (groupsNames) => {
      const reply = await context.send({ groupsNames });
      for (const { groupId } of reply.results.filter(({ errorCode }) => errorCode === 0)) {
        context.groups.forget(groupId);
        context.groupEvents.onDelete(groupId);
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
  context: AuthorizationContext,
  topics: readonly Topic[] | null,
) {
  const topicsWithIds = (topics ?? []).map((topic) => ({ topicId: noUuid, ...topic }));
  const decisions = reportForeignAccess(context, await context.topics.authorize(topicsWithIds));
  const errors = decisions.map(({ error }) => (error === 'UNKNOWN_TOPIC_OR_PARTITION' ? null : error));
  const refused = topicsWithIds.flatMap(({ name, topicId, partitionIndexes }, index) => {
    const errorCode = errorNumber(errors[index] ?? null);
    const partitions = partitionIndexes.map((partitionIndex) => ({ partitionIndex, committedOffset: -1, errorCode }));
    return errorCode === 0 ? [] : [{ name, topicId, partitions }];
  });
  return { allowed: topics?.filter((_, index) => errors[index] === null) ?? null, refused };
}
