import { type BrokerConfig, brokerSettings } from '../../config/broker-config.ts';
import { defaultBatchBytes, describeSetup } from '../../config/topic-setup.ts';
import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { configSources, configTypes, type DescribedSetting, resourceTypes } from '../../protocol/describe-configs.ts';
import { topicNamePattern } from '../../protocol/topic-name.ts';
import type { BrokerState } from '../broker-state.ts';
import { distinct } from './distinct.ts';

const maxInt32 = 2 ** 31 - 1;

/** Describes all settings of a topic, or the simulated settings of the broker (rule T2, `ConfigHelper`). */
export function describeConfigs(state: BrokerState, { body }: Request<'DescribeConfigs'>): Reply<'DescribeConfigs'> {
  const resources = distinct(body.resources, ({ resourceType, resourceName }) => `${resourceType} ${resourceName}`);
  const results = resources.map(({ entry: { resourceType, resourceName, configurationKeys } }) => {
    const resource = { resourceType, resourceName };
    const failure = (errorCode: ErrorCode, errorMessage: string) => ({
      ...resource,
      errorCode,
      errorMessage,
      configs: [],
    });
    const keys = new Set(configurationKeys);
    const success = (settings: readonly DescribedSetting[]) => {
      const configs = settings.filter(({ name }) => keys.size === 0 || keys.has(name));
      return { ...resource, errorCode: null, errorMessage: null, configs };
    };
    if (resourceType === resourceTypes.broker) {
      // An empty name requests the dynamic cluster-wide defaults.
      if (resourceName === '') return success([]);
      const isNodeId = state.topics.nodeIds.map(String).includes(resourceName);
      return isNodeId
        ? success(describeBroker({ ...state.config, 'node.id': Number(resourceName) }))
        : failure('INVALID_REQUEST', 'there is no such broker');
    }
    if (resourceType !== resourceTypes.topic)
      return failure('INVALID_REQUEST', 'only topics and the broker have settings');
    if (!topicNamePattern.test(resourceName)) return failure('INVALID_TOPIC_EXCEPTION', 'no topic can have this name');
    const topic = state.topics.findByName(resourceName);
    return topic
      ? success(describeSetup(topic.setup))
      : failure('UNKNOWN_TOPIC_OR_PARTITION', 'there is no such topic');
  });
  return { results };
}

function describeBroker(config: BrokerConfig): DescribedSetting[] {
  const settings = Object.entries(brokerSettings.simulated).map(([name, setting]) => {
    const isLong = setting.type !== 'bool' && setting.max > maxInt32;
    const numberType = isLong ? configTypes.long : configTypes.int;
    const configType = setting.type === 'bool' ? configTypes.boolean : numberType;
    return { ...describeValue(name, config[name as keyof typeof config], setting.default), readOnly: true, configType };
  });
  const batchBytes = describeValue('message.max.bytes', defaultBatchBytes, defaultBatchBytes);
  return [...settings, { ...batchBytes, readOnly: false, configType: configTypes.int }];
}

function describeValue(name: string, value: number | boolean, defaultValue: number | boolean) {
  const defaultEntry = { name, value: String(defaultValue), source: configSources.default };
  const effective =
    value === defaultValue ? defaultEntry : { name, value: String(value), source: configSources.brokerFile };
  const synonyms = effective === defaultEntry ? [defaultEntry] : [effective, defaultEntry];
  return { name, value: effective.value, configSource: effective.source, synonyms };
}
