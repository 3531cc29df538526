import {
  findUnsimulatedSetting,
  readListSetting,
  requestedSetup,
  splitList,
  type TopicSetup,
} from '../../config/topic-setup.ts';
import { type ErrorCode, KafkaRejection } from '../../errors.ts';
import {
  type AlterConfigsReply,
  type AlterConfigsRequest,
  type AlteredResource,
  configOperations,
  type SettingChange,
} from '../../protocol/alter-configs.ts';
import type { Request } from '../../protocol/api.ts';
import { type Resource, resourceTypes } from '../../protocol/describe-configs.ts';
import { topicNamePattern } from '../../protocol/topic-name.ts';
import type { BrokerState } from '../broker-state.ts';
import { memoryMessage, memoryOfEmptyTopic } from '../memory.ts';
import { changeReplicas } from '../replicas/replication.ts';
import type { Topic } from '../topics.ts';
import { distinct } from './distinct.ts';

type AlterRequest = Request<'AlterConfigs' | 'IncrementalAlterConfigs'>;
type ResourceChanges = AlterConfigsRequest['resources'][number];

const resourceKey = ({ resourceType, resourceName }: Resource) => `${resourceType} ${resourceName}`;

/** Changes the settings of topics (rule T5, `ConfigAdminManager`, `ConfigurationControlManager`). */
export function alterConfigs(state: BrokerState, request: AlterRequest): AlterConfigsReply {
  const { resources } = request.body;
  const repeatedKeys = new Set(
    distinct(resources, resourceKey).flatMap(({ entry, isRepeated }) => (isRepeated ? resourceKey(entry) : [])),
  );
  const responses = resources.map((resource) => {
    if (repeatedKeys.has(resourceKey(resource)))
      return toResponse(resource, 'INVALID_REQUEST', 'the request names the resource twice');
    try {
      return alter(state, request, resource);
    } catch (error) {
      if (error instanceof KafkaRejection) return toResponse(resource, error.code as ErrorCode, error.message);
      throw error;
    }
  });
  // `min.insync.replicas` moves the high watermark, and `unclean.leader.election.enable` may give a partition a leader.
  changeReplicas(state, (replicas) => replicas.applyNodeStates(request.now), request.now);
  return { responses };
}

function alter(state: BrokerState, request: AlterRequest, resource: ResourceChanges): AlteredResource {
  const { api, body, clientId, now } = request;
  const { configs: changes } = resource;
  checkChanges(changes);
  const topic = findTopic(state, resource);
  const setup =
    api === 'AlterConfigs' ? requestedSetup(changes, topic.setup.inherited) : applyChanges(topic.setup, changes);
  const notSimulated = findUnsimulatedSetting(setup);
  if (notSimulated !== null) {
    const message = `the simulated broker does not support ${notSimulated}=${setup.explicitSettings.get(notSimulated)}`;
    return { ...toResponse(resource, 'INVALID_CONFIG', message), notSimulated };
  }
  if (body.validateOnly) return toResponse(resource);
  const addedBytes = memoryOfEmptyTopic(topic.name, setup) - memoryOfEmptyTopic(topic.name, topic.setup);
  // A full broker must still accept a shorter retention, so this may use the share of the groups.
  if (!state.memory.reserve(addedBytes, 'groups')) throw new KafkaRejection('POLICY_VIOLATION', memoryMessage);
  state.topics.reconfigure(topic, setup);
  const settings = Object.fromEntries(setup.explicitSettings);
  state.emit({ kind: 'topic-altered', clientId, topic: topic.name, settings }, now);
  return toResponse(resource);
}

function checkChanges(changes: readonly SettingChange[]): void {
  if (new Set(changes.map(({ name }) => name)).size < changes.length)
    throw new KafkaRejection('INVALID_REQUEST', 'the request names a setting twice');
  if (changes.some(({ value, configOperation }) => value === null && configOperation !== configOperations.delete))
    throw new KafkaRejection('INVALID_REQUEST', 'a setting has no value');
}

function findTopic({ topics }: BrokerState, { resourceType, resourceName: name }: Resource): Topic {
  if (resourceType !== resourceTypes.topic || name === '')
    throw new KafkaRejection('INVALID_REQUEST', 'the simulated broker changes only the settings of a topic');
  if (!topicNamePattern.test(name)) throw new KafkaRejection('INVALID_TOPIC_EXCEPTION', 'no topic can have this name');
  const topic = topics.findByName(name);
  if (!topic) throw new KafkaRejection('UNKNOWN_TOPIC_OR_PARTITION', `The topic '${name}' does not exist.`);
  return topic;
}

function applyChanges(setup: TopicSetup, changes: readonly SettingChange[]): TopicSetup {
  const changedNames = new Set(changes.map(({ name }) => name));
  const keptSettings = [...setup.explicitSettings].filter(([name]) => !changedNames.has(name));
  const newSettings = changes
    .filter(({ configOperation }) => configOperation !== configOperations.delete)
    .map((change) => ({ name: change.name, value: computeValue(setup, change) }));
  return requestedSetup(newSettings, setup.inherited, keptSettings);
}

function computeValue(setup: TopicSetup, { name, value, configOperation }: SettingChange): string | null {
  if (configOperation === configOperations.set) return value;
  const isAppend = configOperation === configOperations.append;
  if (!isAppend && configOperation !== configOperations.subtract)
    throw new KafkaRejection('INVALID_REQUEST', `there is no operation ${configOperation}`);
  const items = readListSetting(setup, name);
  if (items === null) throw new KafkaRejection('INVALID_CONFIG', 'only a list setting allows APPEND and SUBTRACT');
  const given = new Set(splitList(value ?? ''));
  const result = isAppend ? [...new Set([...items, ...given])] : items.filter((item) => !given.has(item));
  return result.join(',');
}

function toResponse(
  { resourceType, resourceName }: Resource,
  errorCode: ErrorCode = null,
  errorMessage: string | null = null,
): AlteredResource {
  return { resourceType, resourceName, errorCode, errorMessage, notSimulated: null };
}
