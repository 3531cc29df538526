// Ownership checks shared by the requests that reference a group.

import type { ErrorName } from '../codec/error-codes.ts';
import type { ApiName, ReplyBody, RequestBody } from '../codec/messages.ts';
import type { AccessDecision } from './access-decision.ts';
import { type ForwardContext, reportForeignAccess } from './exchange.ts';
import type { OwnedGroups } from './owned-groups.ts';

export type AuthorizationContext = Pick<ForwardContext<ApiName>, 'groups' | 'topics' | 'refuse'>;
type Options = Parameters<OwnedGroups['authorize']>[2];
type Commit = RequestBody<'OffsetCommit' | 'TxnOffsetCommit'>;

/** Pass this as `ifAbsent` for a request that may name a group that does not exist yet. */
export const allowIfAbsent = null;

/** Checks the groups sequentially, so that a long list does not flood the cluster. */
export async function authorizeGroups(
  context: AuthorizationContext,
  names: readonly string[],
  ifAbsent: ErrorName | null,
  options?: Options,
) {
  const decisions: AccessDecision[] = [];
  for (const name of names) decisions.push(await context.groups.authorize(name, ifAbsent, options));
  return reportForeignAccess(context, decisions);
}

export async function checkGroupAccess(
  context: AuthorizationContext,
  group: string,
  ifAbsent: ErrorName | null,
  memberId = '',
) {
  const [decision] = await authorizeGroups(context, [group], ifAbsent, { memberId });
  return decision?.error ?? null;
}

/** The coordinator ignores the member id of a commit that has no generation. */
export function checkCommitAccess(
  context: AuthorizationContext,
  { groupId, memberId, generationIdOrMemberEpoch }: Commit,
) {
  return checkGroupAccess(context, groupId, allowIfAbsent, generationIdOrMemberEpoch < 0 ? '' : memberId);
}

/**
 * Returns the offsets that the cluster accepted. Also detects from the reply whether the member was removed from its
 * group.
 */
export function acceptedOffsets(
  { topics, groupEvents }: Pick<ForwardContext<ApiName>, 'topics' | 'groupEvents'>,
  body: Commit,
  reply: ReplyBody<'OffsetCommit' | 'TxnOffsetCommit'>,
) {
  const offsets = new Map(
    body.topics.flatMap(({ name, topicId, partitions }) =>
      partitions.map(
        (partition) => [`${name || topicId} ${partition.partitionIndex}`, partition.committedOffset] as const,
      ),
    ),
  );
  return reply.topics.flatMap((replyTopic) => {
    const topic = topics.find(replyTopic);
    return replyTopic.partitions.flatMap(({ partitionIndex: partition, errorCode }) => {
      const offset = offsets.get(`${replyTopic.name || replyTopic.topicId} ${partition}`);
      groupEvents.onReply(body, errorCode);
      if (!topic || offset === undefined || errorCode !== 0) return [];
      return [{ topic, partition, offset }];
    });
  });
}
