// Ownership checks shared by the requests that reference a group.

import type { ErrorName } from '../codec/error-codes.js';
import type { ApiName, ReplyBody, RequestBody } from '../codec/messages.js';
import type { AccessDecision } from './access-decision.js';
import { type ForwardContext, reportForeignAccess } from './exchange.js';
import type { OwnedGroups } from './owned-groups.js';

export type AuthorizationContext = Pick<ForwardContext<ApiName>, 'groups' | 'topics' | 'refuse'>;
type Options = Parameters<OwnedGroups['authorize']>[2];
type Commit = RequestBody<'OffsetCommit' | 'TxnOffsetCommit'>;

/** Checks the groups sequentially, so that a long list does not flood the cluster. */
export async function authorizeGroups(
  exchange: AuthorizationContext,
  names: readonly string[],
  ifAbsent: ErrorName | null,
  options?: Options,
) {
  const verdicts: AccessDecision[] = [];
  for (const name of names) verdicts.push(await exchange.groups.authorize(name, ifAbsent, options));
  return reportForeignAccess(exchange, verdicts);
}

export async function errorFor(
  exchange: AuthorizationContext,
  group: string,
  ifAbsent: ErrorName | null,
  memberId = '',
) {
  const [verdict] = await authorizeGroups(exchange, [group], ifAbsent, { memberId });
  return verdict?.error ?? null;
}

/** The coordinator ignores the member id of a commit that has no generation. */
export function commitError(exchange: AuthorizationContext, { groupId, memberId, generationIdOrMemberEpoch }: Commit) {
  return errorFor(exchange, groupId, null, generationIdOrMemberEpoch < 0 ? '' : memberId);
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
  return reply.topics.flatMap((answered) => {
    const topic = topics.find(answered);
    return answered.partitions.flatMap(({ partitionIndex: partition, errorCode }) => {
      const offset = offsets.get(`${answered.name || answered.topicId} ${partition}`);
      groupEvents.onReply(body, errorCode);
      return topic && offset !== undefined && errorCode === 0 ? { topic, partition, offset } : [];
    });
  });
}
