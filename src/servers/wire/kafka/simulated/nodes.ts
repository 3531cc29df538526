// The first node is the coordinator for everything, and the leader of unreplicated topics. Every node answers every
// request, and stopped nodes are still listed, so clients never lose a connection.

import { errorNumber } from '../codec/error-codes.ts';
import { coordinatorTypes, noUuid } from '../codec/messages.ts';
import { type Converter, type RequestContext, withErrorNumber } from './exchange.ts';

const clusterId = 'inbox-sim-kafka-brokeQ';
const endpointTypes = { broker: 1, controller: 2 };

/** The codes of Kafka's `AclOperation`. */
const aclOperations = {
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
};

/** Bit masks of the operations allowed without ACLs, which is all operations for each resource type (`AclEntry`). */
const operations = {
  topic: toBitMask('read', 'write', 'create', 'delete', 'alter', 'describe', 'describeConfigs', 'alterConfigs'),
  group: toBitMask('read', 'delete', 'describe', 'describeConfigs', 'alterConfigs'),
  cluster: toBitMask(
    'create',
    'alter',
    'describe',
    'clusterAction',
    'describeConfigs',
    'alterConfigs',
    'idempotentWrite',
  ),
};

function toBitMask(...names: (keyof typeof aclOperations)[]): number {
  return names.reduce((bits, name) => bits | (1 << aclOperations[name]), 0);
}

export function authorizedOperations(resource: keyof typeof operations, isRequested: boolean): number | undefined {
  return isRequested ? operations[resource] : undefined;
}

export const metadata: Converter<'Metadata'> = async (body, context) => {
  const { version } = context;
  const nodeId = context.topics.firstNode;
  // Null requests all topics, and so does an empty list in version 0.
  const requestedTopics = version === 0 && body.topics?.length === 0 ? null : body.topics;
  const { names, unknownIds } = resolveTopicNames(requestedTopics ?? [], context);
  const { topics } = await context.callBroker('Metadata', {
    topics: requestedTopics && names.map((name) => ({ name })),
    allowAutoTopicCreation: body.allowAutoTopicCreation,
  });
  const knownTopics = topics.map((topic) => ({
    ...withErrorNumber(topic),
    topicId: topic.topicId ?? noUuid,
    partitions: topic.partitions.map((partition) => ({
      leaderId: nodeId,
      replicaNodes: [nodeId],
      isrNodes: [nodeId],
      ...withErrorNumber({ errorCode: null, ...partition }),
    })),
    topicAuthorizedOperations: authorizedOperations('topic', body.includeTopicAuthorizedOperations),
  }));
  const unknownTopics = unknownIds.map((topicId) => ({
    errorCode: errorNumber('UNKNOWN_TOPIC_ID'),
    name: null,
    topicId,
  }));
  return {
    brokers: await listNodes(context),
    clusterId,
    controllerId: nodeId,
    topics: [...unknownTopics, ...knownTopics],
    clusterAuthorizedOperations: authorizedOperations('cluster', body.includeClusterAuthorizedOperations),
  };
};

/**
 * Lists the nodes. Each needs its own address: kafkajs treats nodes with the same address as one, and drops records.
 */
function listNodes({ topics, host }: RequestContext) {
  const addressOf = (nodeId: number) => (nodeId === topics.firstNode ? host.address : host.listenerFor(nodeId));
  return Promise.all(topics.nodeIds.map(async (nodeId) => ({ nodeId, ...(await addressOf(nodeId)) })));
}

/** If a request has any id, Kafka ignores its names (`KafkaApis.handleTopicMetadataRequest`). */
function resolveTopicNames(
  requestedTopics: readonly { name: string | null; topicId: string }[],
  { topics }: RequestContext,
) {
  const ids = [...new Set(requestedTopics.map(({ topicId }) => topicId))].filter((id) => id !== noUuid);
  const names =
    ids.length > 0 ? ids.flatMap((id) => topics.topicName(id) ?? []) : requestedTopics.map(({ name }) => name ?? '');
  return { names, unknownIds: ids.filter((id) => topics.topicName(id) === null) };
}

export const findCoordinator: Converter<'FindCoordinator'> = async ({ keyType, coordinatorKeys }, { host, topics }) => {
  const coordinator =
    keyType === coordinatorTypes.group || keyType === coordinatorTypes.transaction
      ? { errorCode: 0, errorMessage: null, nodeId: topics.firstNode, ...host.address }
      : {
          errorCode: errorNumber('INVALID_REQUEST'),
          errorMessage: 'only groups and transactions have a coordinator',
          nodeId: -1,
          port: -1,
        };
  return { ...coordinator, coordinators: coordinatorKeys.map((key) => ({ key, ...coordinator })) };
};

export const describeCluster: Converter<'DescribeCluster'> = async (body, context) => {
  if (body.endpointType !== endpointTypes.broker) {
    const error =
      body.endpointType === endpointTypes.controller ? 'MISMATCHED_ENDPOINT_TYPE' : 'UNSUPPORTED_ENDPOINT_TYPE';
    return { errorCode: errorNumber(error), errorMessage: 'this port belongs to a broker' };
  }
  return {
    clusterId,
    controllerId: context.topics.firstNode,
    brokers: (await listNodes(context)).map(({ nodeId: brokerId, ...address }) => ({ brokerId, ...address })),
    clusterAuthorizedOperations: authorizedOperations('cluster', body.includeClusterAuthorizedOperations),
  };
};
