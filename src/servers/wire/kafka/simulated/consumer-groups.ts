// Converters for the requests of the consumer group protocol, which name topics by their ids.

import type { TopicPattern } from '../../../kafka/protocol/consumer-group.ts';
import type { Assignment } from '../../../kafka/protocol/consumer-protocol.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { type Converter, type RequestContext, withErrorNumber } from './exchange.ts';
import { authorizedOperations } from './nodes.ts';

const consumerMemberType = 1;
/** Compiling a pattern takes memory and time in proportion to its length. */
const maxPatternLength = 10_000;

export const consumerGroupHeartbeat: Converter<'ConsumerGroupHeartbeat'> = async (body, context) => {
  const { groupId, subscribedTopicRegex: source } = body;
  const pattern = source === null ? null : await compilePattern(source);
  if (pattern instanceof Error)
    return { errorCode: errorNumber('INVALID_REGULAR_EXPRESSION'), errorMessage: pattern.message };
  const owned = body.topicPartitions?.map(
    ({ topicId, partitions }) => [context.topics.topicName(topicId) ?? topicId, partitions] as const,
  );
  const reply = await context.callBroker('ConsumerGroupHeartbeat', {
    ...body,
    subscribedTopicRegex: pattern,
    topicPartitions: owned ? new Map(owned) : null,
  });
  if (reply.errorCode === 'GROUP_ID_NOT_FOUND' && body.memberEpoch === 0)
    context.reportRejection({ reason: 'mixed-protocols', group: groupId, protocol: 'classic' });
  return { ...withErrorNumber(reply), assignment: reply.assignment && withTopicIds(reply.assignment, context) };
};

export const consumerGroupDescribe: Converter<'ConsumerGroupDescribe'> = async (body, context) => ({
  groups: (await context.callBroker('ConsumerGroupDescribe', body)).groups.map((group) => ({
    ...withErrorNumber(group),
    members: group.members.map((member) => ({
      ...member,
      clientHost: `/${context.host.address.host}`,
      assignment: withTopicIds(member.assignment, context),
      targetAssignment: withTopicIds(member.targetAssignment, context),
      memberType: consumerMemberType,
    })),
    authorizedOperations: authorizedOperations('group', body.includeAuthorizedOperations && !group.errorCode),
  })),
});

/** Kafka uses RE2/J, whose syntax differs from JavaScript's, and which matches in linear time. */
async function compilePattern(source: string): Promise<TopicPattern | Error> {
  if (source.length > maxPatternLength) return new Error(`The pattern has over ${maxPatternLength} characters.`);
  const { RE2JS, RE2JSException } = await import('re2js');
  try {
    const compiled = RE2JS.compile(source);
    return { source, matches: (topic) => compiled.matches(topic) };
  } catch (error) {
    if (error instanceof RE2JSException) return error;
    throw error;
  }
}

function withTopicIds(assignment: Assignment, { topics }: RequestContext) {
  const topicPartitions = [...assignment].flatMap(([topicName, partitions]) => {
    const topicId = topics.topicId(topicName);
    return topicId === null ? [] : { topicId, topicName, partitions };
  });
  return { topicPartitions };
}
