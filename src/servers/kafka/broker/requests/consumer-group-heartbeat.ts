// The one request with which a member of a consumer group joins, reconciles and leaves (rule G8).

import { partitionName } from '../../client/topic-partition.ts';
import type { BrokerErrorName } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { type ConsumerGroupHeartbeatRequest, SERVER_ASSIGNORS, specialEpochs } from '../../protocol/consumer-group.ts';
import { listPartitions, toAssignment } from '../../protocol/consumer-protocol.ts';
import type { BrokerState } from '../broker-state.ts';
import type { ConsumerGroup, ConsumerMember } from '../consumer-group/consumer-group.ts';
import { memoryOfMember, memoryOfSubscription, memoryOfText, overhead } from '../memory.ts';

type HeartbeatRequest = Request<'ConsumerGroupHeartbeat'>;
type HeartbeatReply = Reply<'ConsumerGroupHeartbeat'>;

export function consumerGroupHeartbeat(state: BrokerState, request: HeartbeatRequest): HeartbeatReply {
  const { coordinator } = state;
  const { body, now } = request;
  const rejection = findInvalidField(request) ?? findSenderError(state, body);
  if (rejection) return rejection;
  if (body.memberEpoch >= 0 && !reserveMemory(state, request))
    return reject('GROUP_MAX_SIZE_REACHED', 'The broker has reached its memory limit.');
  const group = coordinator.ensureConsumerGroup(body.groupId, now);
  const existing = group.members.get(body.memberId);
  if (existing && body.memberEpoch < 0) {
    if (body.memberEpoch === specialEpochs.staticLeave) coordinator.reconciler.leaveTemporarily(group, existing, now);
    else coordinator.reconciler.remove(group, existing, 'left', now);
    const { memberId, memberEpoch } = body;
    return { errorCode: null, errorMessage: null, memberId, memberEpoch, heartbeatIntervalMs: 0, assignment: null };
  }
  const summaryBefore = summarize(group, existing);
  const member = existing ?? addMember(state, group, request);
  const reply = updateMember(state, group, member, request);
  if (group.computeState() !== group.state || summarize(group, member) !== summaryBefore)
    coordinator.reconciler.publish(group, now);
  return reply;
}

/** The part of the group's view that one member's heartbeat can change. */
function summarize({ epoch }: ConsumerGroup, member: ConsumerMember | undefined): string {
  const held = member ? [...member.assigned, ...member.revoking] : [];
  return JSON.stringify([epoch, member?.memberId, held.map(partitionName).sort()]);
}

function addMember(
  { coordinator, config }: BrokerState,
  group: ConsumerGroup,
  { body, clientId, now }: HeartbeatRequest,
): ConsumerMember {
  const member: ConsumerMember = {
    memberId: body.memberId || coordinator.newMemberId(body.instanceId ?? clientId),
    clientId,
    instanceId: body.instanceId,
    sessionTimeout: config['group.consumer.session.timeout.ms'],
    rebalanceTimeout: body.rebalanceTimeoutMs,
    heartbeats: null,
    lastSeen: now,
    epoch: specialEpochs.join,
    previousEpoch: specialEpochs.join,
    topicNames: [],
    pattern: null,
    topics: [],
    assignor: null,
    target: [],
    assigned: [],
    revoking: [],
    revocationDeadline: null,
  };
  const replaced = group.staticMember(body.instanceId);
  if (replaced) coordinator.reconciler.replace(group, replaced, member, now);
  else coordinator.reconciler.add(group, member, now);
  return member;
}

function updateMember(
  { coordinator: { reconciler }, topics, config }: BrokerState,
  group: ConsumerGroup,
  member: ConsumerMember,
  { body, now }: HeartbeatRequest,
): HeartbeatReply {
  const { topics: previousTopics, assigned: previousAssigned } = member;
  const previousAssignor = group.assignor;
  member.lastSeen = Math.max(member.lastSeen, now);
  if (body.rebalanceTimeoutMs !== -1) member.rebalanceTimeout = body.rebalanceTimeoutMs;
  member.assignor = SERVER_ASSIGNORS.find((name) => name === body.serverAssignor) ?? member.assignor;
  member.topicNames = body.subscribedTopicNames ?? member.topicNames;
  member.pattern = body.subscribedTopicRegex ?? member.pattern;
  const matching = member.pattern?.source ? topics.all().filter(({ name }) => member.pattern?.matches(name)) : [];
  member.topics = [...new Set([...member.topicNames, ...matching.map(({ name }) => name)])].sort();
  const hasChanged = String(member.topics) !== String(previousTopics) || group.assignor !== previousAssignor;
  reconciler.updateTargets(group, topics, hasChanged, now);
  reconciler.reconcile(group, member, body.topicPartitions && listPartitions(body.topicPartitions), now);
  // A client sends every field when it joins, and after it has lost a reply.
  const isFull = body.rebalanceTimeoutMs !== -1 && hasSubscription(body) && body.topicPartitions !== null;
  const hasMoved = String(member.assigned.map(partitionName)) !== String(previousAssigned.map(partitionName));
  return {
    errorCode: null,
    errorMessage: null,
    memberId: member.memberId,
    memberEpoch: member.epoch,
    heartbeatIntervalMs: config['group.consumer.heartbeat.interval.ms'],
    assignment: isFull || hasMoved ? toAssignment(member.assigned) : null,
  };
}

function hasSubscription({ subscribedTopicNames, subscribedTopicRegex }: ConsumerGroupHeartbeatRequest): boolean {
  return subscribedTopicNames !== null || subscribedTopicRegex !== null;
}

function reject(errorCode: BrokerErrorName, errorMessage: string): HeartbeatReply {
  return { errorCode, errorMessage, memberId: null, memberEpoch: 0, heartbeatIntervalMs: 0, assignment: null };
}

/** From version 1 on, a client chooses its own member id (KIP-1082). Simulated clients leave that to the broker. */
function findInvalidField({ body, apiVersion = 0 }: HeartbeatRequest): HeartbeatReply | null {
  const { memberEpoch, topicPartitions, serverAssignor } = body;
  const invalid = (message: string) => reject('INVALID_REQUEST', message);
  const isJoin = memberEpoch === specialEpochs.join;
  if (body.memberId.trim() === '' && (apiVersion > 0 || !isJoin)) return invalid('The member id is empty.');
  if (body.groupId.trim() === '') return invalid('The group id is empty.');
  if (body.instanceId?.trim() === '') return invalid('The instance id is empty.');
  if (memberEpoch < specialEpochs.staticLeave) return invalid('The member epoch is invalid.');
  if (memberEpoch === specialEpochs.staticLeave && body.instanceId === null)
    return invalid('Only a static member can leave temporarily.');
  if (isJoin && (body.rebalanceTimeoutMs === -1 || !hasSubscription(body) || topicPartitions?.size !== 0))
    return invalid('A join needs a rebalance timeout, a subscription and an empty list of partitions.');
  if (serverAssignor === null || SERVER_ASSIGNORS.some((name) => name === serverAssignor)) return null;
  return reject('UNSUPPORTED_ASSIGNOR', `The supported assignors are: ${SERVER_ASSIGNORS.join(', ')}.`);
}

function findSenderError({ coordinator }: BrokerState, body: ConsumerGroupHeartbeatRequest): HeartbeatReply | null {
  const { memberId, instanceId, memberEpoch } = body;
  const group = coordinator.group(body.groupId);
  const isJoin = memberEpoch === specialEpochs.join;
  if (group?.type !== 'consumer') {
    if (!isJoin) return reject('GROUP_ID_NOT_FOUND', 'There is no such consumer group.');
    if (!group || group.state === 'Empty') return null;
    return reject(
      'GROUP_ID_NOT_FOUND',
      'The group has members with group.protocol=classic, and inbox-sim does not mix protocols.',
    );
  }
  if (isJoin) {
    const holder = group.staticMember(instanceId);
    const isTaken = holder && holder.epoch !== specialEpochs.staticLeave;
    return isTaken ? reject('UNRELEASED_INSTANCE_ID', 'Another member still has this instance id.') : null;
  }
  const memberError = group.validateMember({ memberId, groupInstanceId: instanceId });
  if (memberError) return reject(memberError, 'The group does not have this member.');
  const member = group.members.get(memberId);
  const isValid = memberEpoch < 0 || (member && isValidEpoch(member, body));
  return isValid ? null : reject('FENCED_MEMBER_EPOCH', 'The member must give up its partitions and rejoin.');
}

/** The previous epoch is valid too, if the member has only missed a reply and claims nothing that it has lost. */
function isValidEpoch(member: ConsumerMember, { memberEpoch, topicPartitions }: ConsumerGroupHeartbeatRequest) {
  if (memberEpoch === member.epoch) return true;
  if (memberEpoch > member.epoch || memberEpoch !== member.previousEpoch || !topicPartitions) return false;
  const assigned = new Set(member.assigned.map(partitionName));
  return listPartitions(topicPartitions).every((partition) => assigned.has(partitionName(partition)));
}

function reserveMemory({ coordinator, memory }: BrokerState, { body, clientId }: HeartbeatRequest): boolean {
  const { groupId, memberId, instanceId, subscribedTopicNames, subscribedTopicRegex } = body;
  const group = coordinator.group(groupId);
  const member = group?.type === 'consumer' ? group.members.get(memberId) : undefined;
  const subscriptionBytes = memoryOfSubscription({
    topicNames: subscribedTopicNames ?? member?.topicNames ?? [],
    pattern: subscribedTopicRegex ?? member?.pattern ?? null,
  });
  if (member) return memory.reserve(subscriptionBytes - memoryOfSubscription(member), 'groups');
  const newGroupBytes = group ? 0 : overhead.group + memoryOfText(groupId);
  return memory.reserve(
    subscriptionBytes + memoryOfMember([memberId, clientId, instanceId], []) + newGroupBytes,
    'groups',
  );
}
