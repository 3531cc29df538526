import { type ErrorName, errorName, errorNumber } from '../codec/error-codes.ts';
import type { WireRequest } from '../codec/frames.ts';
import { noUuid, type ReplyBody, type RequestBody } from '../codec/messages.ts';
import { type AccessDecision, sendAllowed } from './access-decision.ts';
import { internalVersions } from './brokers.ts';
import { type ForwardContext, type Handlers, reportForeignAccess, withProxyAddress } from './exchange.ts';
import { byName, type TopicName } from './owned-topics.ts';

const topicResourceType = 2;
const groupResourceType = 32;
const metadataWithIdsVersion = 10;

const isTopicAbsent = ({ error }: AccessDecision) => error === 'UNKNOWN_TOPIC_OR_PARTITION';

export const adminRequests: Handlers<
  | 'Metadata'
  | 'DescribeCluster'
  | 'CreateTopics'
  | 'CreatePartitions'
  | 'DeleteTopics'
  | 'DescribeConfigs'
  | 'AlterConfigs'
  | 'IncrementalAlterConfigs'
> = {
  async Metadata(request, context) {
    const { version, body } = request;
    const wantsAll = body.topics === null || (version === 0 && body.topics.length === 0);
    const requestedTopics = wantsAll ? context.topics.liveTopics : (body.topics ?? []);
    const decisions = reportForeignAccess(context, await createOnFirstUse(request, context, requestedTopics));
    const allowed = requestedTopics
      .filter((_, index) => !decisions[index]?.error)
      .flatMap((topic) => context.topics.find(topic) ?? []);
    const reply = await context.send(
      { topics: allowed.map(({ name }) => ({ name })), allowAutoTopicCreation: false },
      version < metadataWithIdsVersion ? internalVersions.Metadata.min : version,
    );
    // Someone else may have created a topic with the same name since the last check.
    const checkedTopics = reply.topics.map((topic) =>
      topic.topicId === noUuid || context.topics.nameOf(topic.topicId) !== null
        ? topic
        : { name: topic.name, errorCode: errorNumber('TOPIC_AUTHORIZATION_FAILED') },
    );
    const refused = requestedTopics.flatMap(({ name, topicId }, index) => {
      const error = decisions[index]?.error;
      return error ? [{ name, topicId, errorCode: errorNumber(error) }] : [];
    });
    return {
      ...reply,
      brokers: await Promise.all(reply.brokers.map((node) => withProxyAddress(context, node))),
      topics: wantsAll
        ? checkedTopics.filter((topic) => 'topicId' in topic && topic.topicId !== noUuid)
        : [...checkedTopics, ...refused],
    };
  },

  async DescribeCluster(_request, context) {
    const reply = await context.send();
    const nodes = reply.brokers.map((broker) => withProxyAddress(context, { ...broker, nodeId: broker.brokerId }));
    return { ...reply, brokers: await Promise.all(nodes) };
  },

  async CreateTopics(request, context) {
    const { clientId, body } = request;
    const decisions = reportForeignAccess(
      context,
      await context.topics.authorize(body.topics.map(({ name }) => byName(name))),
    );
    const allowed = decisions.map((decision) => (isTopicAbsent(decision) ? { error: null } : decision));
    return sendAllowed(request, { list: 'topics', replyList: 'topics' }, allowed, async (topics) => ({
      topics: await context.topics.create(topics, body.validateOnly, clientId),
    }));
  },

  async CreatePartitions(request, context) {
    const { topics, validateOnly } = request.body;
    const names = topics.map(({ name }) => byName(name));
    const decisions = reportForeignAccess(context, await context.topics.authorize(names, { maxAgeMilliseconds: 0 }));
    return sendAllowed(request, { list: 'topics', replyList: 'results' }, decisions, async (allowed) => ({
      results: await context.topics.addPartitions(allowed, validateOnly, (topics) => context.send({ topics })),
    }));
  },

  async DeleteTopics(request, context) {
    const topics = [...request.body.topics, ...request.body.topicNames.map(byName)];
    const decisions = reportForeignAccess(context, await context.topics.authorize(topics, { maxAgeMilliseconds: 0 }));
    const requestWithMergedTopics = { ...request, body: { ...request.body, topics, topicNames: [] } };
    return sendAllowed<'DeleteTopics', 'topics'>(
      requestWithMergedTopics,
      { list: 'topics', replyList: 'responses' },
      decisions,
      async (allowed) => {
        const responses = await context.topics.delete(() => allowed);
        for (const { name, errorCode } of responses)
          if (name && errorCode === 0) context.emit({ kind: 'topic-deleted', clientId: request.clientId, topic: name });
        return { responses };
      },
    );
  },

  /** Requests for broker configs are rejected, because those contain the cluster's real addresses. */
  async DescribeConfigs(request, context) {
    const decisions: AccessDecision[] = [];
    for (const { resourceType, resourceName } of request.body.resources) {
      if (resourceType === topicResourceType)
        decisions.push(...(await context.topics.authorize([byName(resourceName)])));
      else if (resourceType === groupResourceType)
        decisions.push(await context.groups.authorize(resourceName, 'GROUP_ID_NOT_FOUND'));
      else decisions.push({ error: 'CLUSTER_AUTHORIZATION_FAILED' });
    }
    return sendAllowed(
      request,
      { list: 'resources', replyList: 'results' },
      reportForeignAccess(context, decisions),
      (resources) => context.send({ resources }),
    );
  },

  async AlterConfigs(request, context) {
    const decisions = await authorizeChanges(request.body.resources, context);
    return sendAllowed(request, { list: 'resources', replyList: 'responses' }, decisions, async (resources) =>
      reportChanges(await context.send({ resources }), request, context),
    );
  },

  async IncrementalAlterConfigs(request, context) {
    const decisions = await authorizeChanges(request.body.resources, context);
    return sendAllowed(request, { list: 'resources', replyList: 'responses' }, decisions, async (resources) =>
      reportChanges(await context.send({ resources }), request, context),
    );
  },
};

type AlterApi = 'AlterConfigs' | 'IncrementalAlterConfigs';

/** Only the settings of the run's own topics may change. */
async function authorizeChanges(
  resources: RequestBody<AlterApi>['resources'],
  context: Pick<ForwardContext<AlterApi>, 'topics' | 'refuse'>,
): Promise<readonly AccessDecision[]> {
  const decisions: AccessDecision[] = [];
  for (const { resourceType, resourceName } of resources) {
    if (resourceType === topicResourceType)
      decisions.push(...(await context.topics.authorize([byName(resourceName)], { maxAgeMilliseconds: 0 })));
    else {
      context.refuse({ reason: 'other-settings' });
      decisions.push({ error: 'CLUSTER_AUTHORIZATION_FAILED' });
    }
  }
  return reportForeignAccess(context, decisions);
}

function reportChanges(
  reply: ReplyBody<AlterApi>,
  { clientId, body }: WireRequest<AlterApi>,
  { emit }: Pick<ForwardContext<AlterApi>, 'emit'>,
): ReplyBody<AlterApi> {
  for (const { resourceName: topic, errorCode } of body.validateOnly ? [] : reply.responses)
    if (errorCode === 0) emit({ kind: 'topic-altered', clientId, topic, settings: null });
  return reply;
}

/** Auto-creates topics explicitly. If the cluster auto-created them, we could not prove that this run owns them. */
async function createOnFirstUse(
  { clientId, body }: WireRequest<'Metadata'>,
  { topics }: ForwardContext<'Metadata'>,
  requestedTopics: readonly TopicName[],
): Promise<readonly AccessDecision[]> {
  const decisions = await topics.authorize(requestedTopics);
  const absentNames = new Set<string>();
  for (const [index, { name }] of requestedTopics.entries()) {
    if (name && isTopicAbsent(decisions[index] as AccessDecision)) absentNames.add(name);
  }
  if (!body.allowAutoTopicCreation || absentNames.size === 0) return decisions;
  const defaults = { numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] };
  const newTopics = [...absentNames].map((name) => ({ name, ...defaults }));
  const validateOnly = false;
  const results = await topics.create(newTopics, validateOnly, clientId);
  const errors = new Map(results.map(({ name, errorCode = 0 }) => [name ?? null, errorName(errorCode)]));
  return (await topics.authorize(requestedTopics)).map((decision, index) => {
    if (!isTopicAbsent(decision)) return decision;
    const name = requestedTopics[index]?.name ?? null;
    return { error: errorForMetadata(errors.get(name) ?? null) };
  });
}

/** Maps a topic creation result to a Metadata error. LEADER_NOT_AVAILABLE makes the client retry. */
function errorForMetadata(creationError: ErrorName | null): ErrorName {
  return creationError === null || creationError === 'TOPIC_ALREADY_EXISTS' ? 'LEADER_NOT_AVAILABLE' : creationError;
}
