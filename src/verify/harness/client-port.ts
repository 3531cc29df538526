// Helper processes and input commands connect to the same Kafka cluster through a second port. Their traffic is
// attributed to verify, not to the service: their records count as input, their groups are not tracked, and faults and
// kills do not affect them.

import type { Address, AnyReply, Cluster, PortHost } from '../../servers/wire/kafka/cluster.ts';
import { internalClientId } from '../../servers/wire/kafka/internal-client.ts';
import { type KafkaPort, openKafkaPort, type PortOptions } from '../../servers/wire/kafka/port.ts';

const apisWithBrokerAddresses: readonly string[] = ['Metadata', 'FindCoordinator', 'DescribeCluster'];

/**
 * Opens the second port. The service's port at `serviceAddress` owns `cluster`: it reports the cluster's events
 * and closes it.
 */
export function openClientPort(
  cluster: Cluster,
  serviceAddress: Address,
  options: Pick<PortOptions, 'onEvent' | 'credentials'>,
): Promise<KafkaPort> {
  let portHost: PortHost | null = null;

  async function rewriteAddresses(part: object): Promise<object> {
    const { port, nodeId, brokerId, brokers, coordinators } = part as Record<string, unknown>;
    const node = nodeId ?? brokerId;
    const isBroker = typeof node === 'number' && typeof port === 'number' && port > 0;
    const rewritten: Record<string, unknown> = { ...part };
    if (isBroker) {
      const address = port === serviceAddress.port ? portHost?.address : await portHost?.listenerFor(node);
      Object.assign(rewritten, address);
    }
    if (Array.isArray(brokers)) rewritten.brokers = await Promise.all(brokers.map(rewriteAddresses));
    if (Array.isArray(coordinators)) rewritten.coordinators = await Promise.all(coordinators.map(rewriteAddresses));
    return rewritten;
  }

  const internalView: Cluster = {
    versions: cluster.versions,
    transactionVersion: cluster.transactionVersion,
    nodes: null,
    attach: (host) => {
      portHost = host;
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
          const reply = await connection.send({ ...request, clientId: internalClientId });
          return apisWithBrokerAddresses.includes(request.api) ? ((await rewriteAddresses(reply)) as AnyReply) : reply;
        },
      };
    },
  };
  return openKafkaPort({ port: 0, cluster: internalView, ...options });
}
