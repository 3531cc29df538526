import type { Interview } from './interview.ts';

type Api = 'AlterConfigs' | 'IncrementalAlterConfigs';

const operations = ['set', 'delete', 'append', 'subtract'];
const topicSource = 1;

/** Each change is `OPERATION NAME=VALUE`. Without `=`, the value is null. */
function resource(resourceName: string, changes: readonly string[], resourceType = 2) {
  const configs = changes.map((change) => {
    const [, operation = '', name, value = null] = /^(\w+) ([^=]+)(?:=(.*))?$/.exec(change) ?? [];
    return { name, value, configOperation: operations.indexOf(operation) };
  });
  return { resourceType, resourceName, configs };
}

const incrementalChanges = [
  ['set retention.ms=100000', 'set segment.ms= 5000 '],
  ['delete segment.ms', 'delete flush.ms'],
  ['append cleanup.policy=compact'],
  ['append cleanup.policy=compact,delete'],
  ['subtract cleanup.policy=delete'],
  ['subtract cleanup.policy=compact'],
  ['delete cleanup.policy'],
  ['subtract cleanup.policy=compact'],
  ['append cleanup.policy=none'],
  ['append leader.replication.throttled.replicas=0:1'],
  ['append retention.ms=1'],
  ['subtract bogus=1'],
  ['delete bogus'],
  ['set retention.ms=1', 'set bogus=1'],
  ['set retention.ms=soon'],
  ['set retention.ms'],
  ['append cleanup.policy'],
  ['set retention.ms=1', 'delete retention.ms'],
  ['set max.compaction.lag.ms=10'],
  ['set min.compaction.lag.ms=11'],
  [],
];

const replacements = [
  ['set segment.ms=7000', 'set compression.type=lz4'],
  ['set retention.ms=1', 'set bogus=1'],
  ['set retention.ms=-2'],
  ['set retention.ms'],
  ['set retention.ms=1', 'set retention.ms=2'],
  [],
];

export async function configs(broker: Interview): Promise<void> {
  await broker.createTopic('altered', 1);
  const alter = async (api: Api, what: string, resources: object[], validateOnly = false) => {
    const { responses } = await broker.send(api, { resources, validateOnly });
    const { results } = await broker.send('DescribeConfigs', {
      resources: [{ resourceType: 2, resourceName: 'altered', configurationKeys: null }],
    });
    const own = results[0]?.configs.filter(({ configSource }) => configSource === topicSource);
    await broker.note(`${api}, ${what}`, { responses, after: own?.map(({ name, value }) => `${name}=${value}`) });
  };
  const changesByApi = { IncrementalAlterConfigs: incrementalChanges, AlterConfigs: replacements };
  for (const api of ['IncrementalAlterConfigs', 'AlterConfigs'] as const) {
    for (const [index, changes] of changesByApi[api].entries())
      await alter(api, `${index + 1} "${changes.join('; ')}"`, [resource('altered', changes)]);
    const valid = resource('altered', ['set flush.ms=1']);
    await alter(api, 'only validated', [valid], true);
    // Kafka never answers such an AlterConfigs.
    if (api !== 'AlterConfigs') await alter(api, 'named twice', [valid, valid]);
    await alter(api, 'beside unknown topics', [resource('none', []), resource('a b', []), resource('', []), valid]);
    await alter(api, 'an unknown kind of resource', [resource('altered', [], 1)]);
    await broker.askInAll('a change', api, { resources: [valid] });
  }
  await unknownSetting(broker);
}

/** Applications and their tests match this text. */
async function unknownSetting(broker: Interview): Promise<void> {
  const bogus = resource('altered', ['set bogus=1']);
  const { topics } = await broker.send('CreateTopics', {
    topics: [{ name: 'bogus', numPartitions: 1, replicationFactor: 1, configs: bogus.configs }],
  });
  await broker.note('CreateTopics, the message for an unknown setting', topics[0]?.errorMessage);
  for (const api of ['IncrementalAlterConfigs', 'AlterConfigs'] as const) {
    const { responses } = await broker.send(api, { resources: [bogus] });
    await broker.note(`${api}, the message for an unknown setting`, responses[0]?.errorMessage);
  }
}
