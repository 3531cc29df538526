import { type ErrorName, errorName, errorNumber } from '../codec/error-codes.js';
import type { WireRequest } from '../codec/frames.js';
import { noUuid } from '../codec/messages.js';
import { type AccessDecision, sendAllowed } from './access-decision.js';
import { internalVersions } from './brokers.js';
import { type ForwardContext, type Handlers, reportForeignAccess, withProxyAddress } from './exchange.js';
import { byName, type TopicName } from './owned-topics.js';

const topicResource = 2;
const groupResource = 32;
const metadataWithIds = 10;

const isAbsent = ({ error }: AccessDecision) => error === 'UNKNOWN_TOPIC_OR_PARTITION';

export const adminRequests: Handlers<
  'Metadata' | 'DescribeCluster' | 'CreateTopics' | 'CreatePartitions' | 'DeleteTopics' | 'DescribeConfigs'
> = {
  async Metadata(request, exchange) {
    const { version, body } = request;
    const wantsAll = body.topics === null || (version === 0 && body.topics.length === 0);
    const asked = wantsAll ? exchange.topics.live : (body.topics ?? []);
    const verdicts = reportForeignAccess(exchange, await createOnFirstUse(request, exchange, asked));
    const allowed = asked.flatMap((topic, index) =>
      verdicts[index]?.error ? [] : (exchange.topics.find(topic) ?? []),
    );
    const reply = await exchange.send(
      { topics: allowed.map(({ name }) => ({ name })), allowAutoTopicCreation: false },
      version < metadataWithIds ? internalVersions.Metadata.min : version,
    );
    // Someone else may have created a topic with the same name since the last check.
    const own = reply.topics.map((topic) =>
      topic.topicId === noUuid || exchange.topics.nameOf(topic.topicId) !== null
        ? topic
        : { name: topic.name, errorCode: errorNumber('TOPIC_AUTHORIZATION_FAILED') },
    );
    const refused = asked.flatMap(({ name, topicId }, index) => {
      const error = verdicts[index]?.error;
      return error ? [{ name, topicId, errorCode: errorNumber(error) }] : [];
    });
    return {
      ...reply,
      brokers: await Promise.all(reply.brokers.map((node) => withProxyAddress(exchange, node))),
      topics: wantsAll ? own.filter((topic) => 'topicId' in topic && topic.topicId !== noUuid) : [...own, ...refused],
    };
  },

  async DescribeCluster(_request, exchange) {
    const reply = await exchange.send();
    const nodes = reply.brokers.map((broker) => withProxyAddress(exchange, { ...broker, nodeId: broker.brokerId }));
    return { ...reply, brokers: await Promise.all(nodes) };
  },

  async CreateTopics(request, exchange) {
    const { clientId, body } = request;
    const verdicts = reportForeignAccess(
      exchange,
      await exchange.topics.authorize(body.topics.map(({ name }) => byName(name))),
    );
    const allowed = verdicts.map((verdict) => (isAbsent(verdict) ? { error: null } : verdict));
    return sendAllowed(request, ['topics', 'topics'], allowed, async (topics) => ({
      topics: await exchange.topics.create(topics, body.validateOnly, clientId),
    }));
  },

  async CreatePartitions(request, exchange) {
    const { topics, validateOnly } = request.body;
    const names = topics.map(({ name }) => byName(name));
    const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(names, 0));
    return sendAllowed(request, ['topics', 'results'], verdicts, async (allowed) => ({
      results: await exchange.topics.addPartitions(allowed, validateOnly, (topics) => exchange.send({ topics })),
    }));
  },

  async DeleteTopics(request, exchange) {
    const topics = [...request.body.topics, ...request.body.topicNames.map(byName)];
    const verdicts = reportForeignAccess(exchange, await exchange.topics.authorize(topics, 0));
    const inOneList = { ...request, body: { ...request.body, topics, topicNames: [] } };
    return sendAllowed<'DeleteTopics', 'topics'>(inOneList, ['topics', 'responses'], verdicts, async (allowed) => {
      const responses = await exchange.topics.delete(() => allowed);
      for (const { name, errorCode } of responses)
        if (name && errorCode === 0) exchange.emit({ kind: 'topic-deleted', clientId: request.clientId, topic: name });
      return { responses };
    });
  },

  /** Requests for broker configs are rejected, because those contain the cluster's real addresses. */
  async DescribeConfigs(request, exchange) {
    const verdicts: AccessDecision[] = [];
    for (const { resourceType, resourceName } of request.body.resources) {
      if (resourceType === topicResource) verdicts.push(...(await exchange.topics.authorize([byName(resourceName)])));
      else if (resourceType === groupResource)
        verdicts.push(await exchange.groups.authorize(resourceName, 'GROUP_ID_NOT_FOUND'));
      else verdicts.push({ error: 'CLUSTER_AUTHORIZATION_FAILED' });
    }
    return sendAllowed(request, ['resources', 'results'], reportForeignAccess(exchange, verdicts), (resources) =>
      exchange.send({ resources }),
    );
  },
};

/** Auto-creates topics explicitly. If the cluster auto-created them, we could not prove that this run owns them. */
async function createOnFirstUse(
  { clientId, body }: WireRequest<'Metadata'>,
  { topics }: ForwardContext<'Metadata'>,
  asked: readonly TopicName[],
): Promise<readonly AccessDecision[]> {
  const verdicts = await topics.authorize(asked);
  const absent = new Set(
    asked.flatMap(({ name }, index) => (name && isAbsent(verdicts[index] as AccessDecision) ? name : [])),
  );
  if (!body.allowAutoTopicCreation || absent.size === 0) return verdicts;
  const defaults = { numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] };
  const created = await topics.create(
    [...absent].map((name) => ({ name, ...defaults })),
    false,
    clientId,
  );
  const errors = new Map(created.map(({ name, errorCode = 0 }) => [name ?? null, errorName(errorCode)]));
  return (await topics.authorize(asked)).map((verdict, index) =>
    isAbsent(verdict) ? { error: errorForMetadata(errors.get(asked[index]?.name ?? null) ?? null) } : verdict,
  );
}

/** Maps a topic creation result to a Metadata error. LEADER_NOT_AVAILABLE makes the client retry. */
function errorForMetadata(creationError: ErrorName | null): ErrorName {
  return creationError === null || creationError === 'TOPIC_ALREADY_EXISTS' ? 'LEADER_NOT_AVAILABLE' : creationError;
}
