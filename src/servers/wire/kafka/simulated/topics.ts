// Converters for topic administration requests.

import type { AlterConfigsRequest } from '../../../kafka/protocol/alter-configs.ts';
import { resourceTypes } from '../../../kafka/protocol/describe-configs.ts';
import { noUuid } from '../codec/messages.ts';
import { type Converter, type RequestContext, withErrorNumber } from './exchange.ts';

export const createTopics: Converter<'CreateTopics'> = async (body, { callBroker, reportRejection }) => {
  const { topics } = await callBroker('CreateTopics', body);
  for (const { name, notSimulated } of topics)
    if (notSimulated !== null) reportRejection({ reason: 'topic-setting', topic: name, setting: notSimulated });
  return {
    topics: topics.map((topic) => ({
      ...withErrorNumber(topic),
      topicId: topic.topicId ?? noUuid,
    })),
  };
};

export const deleteTopics: Converter<'DeleteTopics'> = async ({ topics, topicNames }, { callBroker }) => {
  const { responses } = await callBroker('DeleteTopics', {
    topics: [
      ...topicNames.map((name) => ({ name, topicId: null })),
      ...topics.map(({ name, topicId }) => ({ name, topicId: topicId === noUuid ? null : topicId })),
    ],
  });
  return {
    responses: responses.map((response) => ({ ...withErrorNumber(response), topicId: response.topicId ?? noUuid })),
  };
};

export const createPartitions: Converter<'CreatePartitions'> = async (body, { callBroker }) => ({
  results: (await callBroker('CreatePartitions', body)).results.map(withErrorNumber),
});

export async function alterConfigs(
  api: 'AlterConfigs' | 'IncrementalAlterConfigs',
  body: AlterConfigsRequest,
  { callBroker, reportRejection }: RequestContext,
) {
  const { responses } = await callBroker(api, body);
  for (const { resourceType, resourceName: topic, notSimulated } of responses) {
    if (resourceType !== resourceTypes.topic) reportRejection({ reason: 'other-settings' });
    if (notSimulated !== null) reportRejection({ reason: 'topic-setting', topic, setting: notSimulated });
  }
  return { responses: responses.map(withErrorNumber) };
}

export const describeConfigs: Converter<'DescribeConfigs'> = async (body, { callBroker }) => ({
  results: (await callBroker('DescribeConfigs', body)).results.map((result) => ({
    ...withErrorNumber(result),
    configs: result.configs.map((config) => ({
      ...config,
      synonyms: body.includeSynonyms ? config.synonyms : [],
      documentation: null,
    })),
  })),
});
