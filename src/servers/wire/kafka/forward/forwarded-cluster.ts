import { assertDefined } from '../../../../common/base/assert.ts';
import { type Address, type Cluster, ConnectionLost, type GroupMember, type PortHost } from '../cluster.ts';
import { errorName } from '../codec/error-codes.ts';
import type { EmitChange } from './access-decision.ts';
import { addressText } from './broker-socket.ts';
import { Brokers } from './brokers.ts';
import { cleanUp } from './cleanup.ts';
import { discoverCluster } from './discovery.ts';
import type { ForwardingState } from './exchange.ts';
import { ForwardedConnection } from './forwarded-connection.ts';
import { GroupEvents } from './group-events.ts';
import { LogEvents } from './log-events.ts';
import { OwnedGroups } from './owned-groups.ts';
import { OwnedTopics } from './owned-topics.ts';
import { OwnedTransactions } from './owned-transactions.ts';

/**
 * Proxies a real Kafka cluster. Clients can access only the topics and groups that they created through the proxy, and
 * `close` deletes those. Throws `ClusterUnavailable`.
 */
export async function forwardedCluster(bootstrap: Address): Promise<Cluster> {
  const brokers = new Brokers(bootstrap);
  const inventory = await discoverCluster(brokers).catch((error: unknown) => {
    brokers.close();
    throw error;
  });
  let host: PortHost | null = null;
  let cleanup: ReturnType<typeof cleanUp> | null = null;
  const notify: EmitChange = (change) => host?.report({ kind: 'broker', event: { ...change, at: Date.now() } });
  const topics = new OwnedTopics(brokers, notify, inventory.topics);
  const groups = new OwnedGroups(brokers, topics, inventory.groups);
  const groupEvents = new GroupEvents(notify);
  const transactions = new OwnedTransactions(brokers, notify);
  const forwarding: ForwardingState = {
    brokers,
    topics,
    groups,
    transactions,
    groupEvents,
    logEvents: new LogEvents(notify),
    emit: notify,
  };
  brokers.onUnreachable = ({ address, message }) =>
    host?.report({ kind: 'cluster-unreachable', address: addressText(address), detail: message });
  return {
    attach(portHost) {
      host = portHost;
    },
    versions: brokers.versions,
    transactionVersion: inventory.transactionVersion,
    nodes: null,
    connect: (nodeId, disconnect) =>
      new ForwardedConnection(forwarding, assertDefined(host, 'the port'), nodeId, disconnect),
    topicName: (topicId) => topics.nameOf(topicId),
    members: () => groupEvents.members().filter(({ group }) => groups.owns(group)),
    expire: (member) => expire(forwarding, member),
    transactions: () => transactions.open,
    timeOut: async ({ transactionalId }) => void (await transactions.abort(transactionalId)),
    close() {
      cleanup ??= cleanUp(forwarding);
      return cleanup;
    },
  };
}

/** Sends LeaveGroup on the member's behalf. If the cluster is unreachable, the member stays in the group. */
async function expire(
  { brokers, groups, groupEvents }: ForwardingState,
  { group, memberId }: GroupMember,
): Promise<void> {
  if (!groups.memberIdsOf(group).includes(memberId)) return;
  try {
    const coordinator = await brokers.requestFromAny('FindCoordinator', { key: group });
    if (coordinator.errorCode !== 0) return;
    const reply = await brokers.request(coordinator, 'LeaveGroup', { groupId: group, members: [{ memberId }] });
    const memberErrorCode = reply.members[0]?.errorCode ?? 0;
    const error = errorName(reply.errorCode || memberErrorCode);
    if (error === null || error === 'UNKNOWN_MEMBER_ID') groupEvents.onRemove(group, memberId, 'session-timeout');
  } catch (error) {
    if (!(error instanceof ConnectionLost)) throw error;
  }
}
