// Helpers and the commands of the input use a second port of the same Kafka. What they do there counts as verify's
// own: a record is input, a group is none of the service's, and no fault or kill reaches them.

import type { Address, AnyReply, Cluster, PortHost } from '../../servers/wire/kafka/cluster.js';
import { ownClientId } from '../../servers/wire/kafka/own-client.js';
import { type KafkaPort, openKafkaPort } from '../../servers/wire/kafka/port.js';
import type { PortEvent } from '../../servers/wire/kafka/port-event.js';

/** The requests whose replies name brokers. */
const namesBrokers: readonly string[] = ['Metadata', 'FindCoordinator', 'DescribeCluster'];

/** `cluster` stands behind the service's port at `main`, which also reports its events and closes it. */
export function openClientPort(
  cluster: Cluster,
  main: Address,
  onEvent: (event: PortEvent) => void,
): Promise<KafkaPort> {
  let own: PortHost | null = null;

  async function redirected(part: object): Promise<object> {
    const { port, nodeId, brokerId, brokers, coordinators } = part as Record<string, unknown>;
    const node = nodeId ?? brokerId;
    const isBroker = typeof node === 'number' && typeof port === 'number' && port > 0;
    return {
      ...part,
      ...(isBroker && (port === main.port ? own?.address : await own?.listenerFor(node))),
      ...(Array.isArray(brokers) && { brokers: await Promise.all(brokers.map(redirected)) }),
      ...(Array.isArray(coordinators) && { coordinators: await Promise.all(coordinators.map(redirected)) }),
    };
  }

  const asOwnClient: Cluster = {
    versions: cluster.versions,
    transactionVersion: cluster.transactionVersion,
    nodes: null,
    attach: (host) => {
      own = host;
    },
    topicName: (id) => cluster.topicName(id),
    members: () => [],
    transactions: () => [],
    expire: async () => {},
    timeOut: async () => {},
    close: async () => null,
    connect(nodeId, hangUp) {
      const connection = cluster.connect(nodeId, hangUp);
      return {
        close: () => connection.close(),
        async send(request) {
          const reply = await connection.send({ ...request, clientId: ownClientId });
          return namesBrokers.includes(request.api) ? ((await redirected(reply)) as AnyReply) : reply;
        },
      };
    },
  };
  return openKafkaPort({ port: 0, cluster: asOwnClient, onEvent });
}
