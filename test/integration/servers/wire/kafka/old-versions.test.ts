import { expect, onTestFinished, test } from 'vitest';
import { Broker } from '../../../../../src/servers/kafka/broker/broker.ts';
import { openKafkaPort } from '../../../../../src/servers/wire/kafka/port.ts';
import { simulatedCluster } from '../../../../../src/servers/wire/kafka/simulated/simulated-cluster.ts';
import { rawClient } from '../../../../support/kafka/scripted-cluster.ts';

const header = '00000007 0001 63';
const topicList = '00000001 0001 74';
/** Two partitions, one replica, no assignments, no settings, and a timeout of 0. */
const newTopic = `${topicList} 00000002 0001 00000000 00000000 00000000`;
const toBytes = (hex: string) => Buffer.from(hex.replaceAll(' ', ''), 'hex');

test('the broker answers the versions of CreateTopics and DeleteTopics that Kafka 4 removed', async () => {
  const cluster = simulatedCluster(new Broker({}, Date.now()));
  const port = await openKafkaPort({ port: 0, cluster, onEvent: () => {} });
  onTestFinished(async () => void (await port.close()));
  const client = await rawClient(port.address);
  const exchanges = [
    ['creates', `0013 0000 ${header} ${newTopic}`, '0000'],
    ['already exists', `0013 0000 ${header} ${newTopic}`, '0024'],
    ['deletes', `0014 0000 ${header} ${topicList} 00000000`, '0000'],
    ['only validates', `0013 0001 ${header} ${newTopic} 01`, '0000 ffff'],
    ['is unknown', `0014 0000 ${header} ${topicList} 00000000`, '0003'],
  ] as const;
  for (const [name, request, result] of exchanges) {
    const bytes = toBytes(request);
    client.socket.write(Buffer.concat([Buffer.of(0, 0, 0, bytes.length), bytes]));
    expect(await client.frame(), name).toEqual(toBytes(`00000007 ${topicList} ${result}`));
  }
});
