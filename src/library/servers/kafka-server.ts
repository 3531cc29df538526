import { pluralize } from '../../common/messages/pluralize.en.ts';
import { BrokerReader } from '../../serve/broker-reader.ts';
import { CaFile } from '../../serve/ca-file.ts';
import { checkChoice, checkFields, checkInteger, checkPort, checkString } from '../../serve/checks.ts';
import { ConsumerHistory } from '../../serve/consumer-history.ts';
import { DirectProducer } from '../../serve/direct-producer.ts';
import { FaultInjector } from '../../serve/fault-injector.ts';
import { checkTopicName, readCredentials, readKafkaContents } from '../../serve/kafka-options.ts';
import { openBackendPort, portOption } from '../../serve/listen.ts';
import { serve as words } from '../../serve/messages/serve.en.ts';
import { Monitor } from '../../serve/monitor.ts';
import { rejectionText } from '../../serve/report/port-narrator.ts';
import { readKafkaRule } from '../../serve/rule-argument.ts';
import type { KafkaOptions, KafkaServer } from '../../serve/server-types.ts';
import { createSimulatedBackend } from '../../serve/simulated-backend.ts';
import type { FaultRule, RequestSummary } from '../../servers/wire/kafka/faults/fault-rule.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';

export async function createKafkaServer(options: KafkaOptions): Promise<KafkaServer> {
  checkFields('options', options, ['topics', 'config', 'port', 'waitTimeout', 'username', 'password']);
  const credentials = readCredentials(options);
  const contents = readKafkaContents(options.topics, options.config);
  const monitor = new Monitor(options.waitTimeout);
  const backend = createSimulatedBackend(contents, words, () => {});
  const { broker, cluster } = backend;
  const history = new ConsumerHistory((topicId) => cluster.topicName(topicId));
  const reader = new BrokerReader(broker, history, Object.keys(options.topics ?? {}));

  function onEvent(event: PortEvent): void {
    if (event.kind === 'broker') reader.observe(event.event);
    else if (event.kind === 'fault') {
      history.recordFault(event);
      injector.recordFiring(event.rule);
    } else if (event.kind === 'bug') monitor.addBug(event.error);
    else if (event.kind === 'refused')
      monitor.addProblem(`A client was rejected: ${rejectionText(event.rejection, words, 'library')}`);
  }

  const listenOptions = { port: checkPort(options.port), portOption, words, credentials };
  const port = await openBackendPort(backend, listenOptions, onEvent, (request) => history.recordRequest(request));
  const injector: FaultInjector<FaultRule, RequestSummary> = new FaultInjector(port.faults, monitor, {
    describeRequest,
    describeServer: ({ operation, group, topic, partition }) => [
      ...(topic === undefined ? [] : reader.describeMissingPartition(topic, partition)),
      ...(['fetch', 'commit-offset', 'join', 'leave'].includes(operation) ? reader.describeGroups(group, topic) : []),
    ],
  });
  const producer = new DirectProducer(cluster, reader);
  const caFile = new CaFile(words);

  async function produce(topic: string, records: unknown) {
    monitor.assertOpen('produce');
    return producer.produce(topic, records);
  }

  async function close(): Promise<void> {
    monitor.close();
    await Promise.all([port.close(), caFile.close()]);
  }

  return {
    brokers: [`${port.address.host}:${port.address.port}`],
    ...credentials,
    async caFile() {
      monitor.assertOpen('caFile');
      return caFile.open();
    },
    inject: (rule) => injector.inject(readKafkaRule(rule)),
    produce: produce as KafkaServer['produce'],
    ...createQueries(reader, monitor),
    async expireMembers(group, filter = {}) {
      monitor.assertOpen('expireMembers');
      checkString('group', group);
      const { clientId } = checkFields('options', filter, ['clientId']);
      const members = cluster.members().filter((member) => member.group === group);
      if (members.length === 0) throw new RangeError(reader.describeGroups(group).join('\n'));
      if (clientId !== undefined)
        checkChoice('clientId', clientId, [...new Set(members.map((member) => member.clientId))]);
      for (const member of members)
        if (clientId === undefined || member.clientId === clientId) await cluster.expire(member);
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

type Queries = Pick<KafkaServer, 'records' | 'committedOffsets' | 'waitForRecords' | 'waitUntilCaughtUp'>;

function createQueries(reader: BrokerReader, monitor: Monitor): Queries {
  return {
    records(topic, options = {}) {
      const { encoding } = checkFields('options', options, ['encoding']);
      return reader.records(topic, checkEncoding(encoding));
    },
    committedOffsets: (group, topic) => reader.committedOffsets(checkString('group', group), topic),
    async waitForRecords(topic, count, options = {}) {
      checkTopicName('topic', topic);
      checkInteger('count', count, 1);
      const { timeout } = checkFields('options', options, ['encoding', 'timeout']);
      const encoding = checkEncoding(options.encoding);
      await monitor.wait({
        goal: `${pluralize(count, 'record')} in the topic "${topic}"`,
        timeout,
        isDone: () => reader.hasRecords(topic, count),
        describe: () => reader.describeRecords(topic),
      });
      return reader.records(topic, encoding);
    },
    async waitUntilCaughtUp(group, topic, options = {}) {
      checkString('group', group);
      checkTopicName('topic', topic);
      await monitor.wait({
        goal: `the group "${group}" to catch up on the topic "${topic}"`,
        timeout: checkFields('options', options, ['timeout']).timeout,
        isDone: () => reader.isCaughtUp(group, topic),
        describe: () => [...reader.describeMissingTopic(topic), ...reader.describeGroups(group, topic)],
      });
    },
  };
}

function checkEncoding(encoding: unknown = 'utf8'): BufferEncoding {
  return checkChoice('encoding', encoding, ['utf8', 'base64', 'hex'] as const);
}

function describeRequest({ operation, clientId, group, partitions }: RequestSummary): string {
  const details = group === null ? [] : [words.ofGroup(group)];
  for (const { topic, partition, offset } of partitions) {
    const partitionText = `${topic} partition ${partition}`;
    details.push(offset === null ? partitionText : `offset ${offset} of ${partitionText}`);
  }
  return words.request(operation, clientId, details.join(', '));
}
