import { assertDefined } from '../../../../common/base/assert.ts';
import type { Broker } from '../../../kafka/broker/broker.ts';
import type { Api, Body, Reply, Respond } from '../../../kafka/protocol/api.ts';
import {
  type AnyReply,
  type Cluster,
  type ClusterConnection,
  ConnectionLost,
  type GroupMember,
  type Nodes,
  type OpenTransaction,
  type PortHost,
} from '../cluster.ts';
import type { WireRequest } from '../codec/frames.ts';
import { type ApiName, apiNames, apis } from '../codec/messages.ts';
import type { PortRejection } from '../port-event.ts';
import { consumerGroupDescribe, consumerGroupHeartbeat } from './consumer-groups.ts';
import { type Converter, type RequestContext, withErrorNumber } from './exchange.ts';
import { deleteGroups, describeGroups, joinGroup, leaveGroup, syncGroup } from './groups.ts';
import { deleteRecords, fetch, listOffsets, offsetForLeaderEpoch } from './logs.ts';
import { describeCluster, findCoordinator, metadata } from './nodes.ts';
import { offsetCommit, offsetFetch } from './offsets.ts';
import { produce } from './produce.ts';
import { RealTimeTicker } from './real-time.ts';
import { alterConfigs, createPartitions, createTopics, deleteTopics, describeConfigs } from './topics.ts';
import { addPartitionsToTxn, txnOffsetCommit } from './transactions.ts';

const converters: { readonly [A in ApiName]?: Converter<A> } = {
  AddOffsetsToTxn: async (body, { callBroker }) => withErrorNumber(await callBroker('AddOffsetsToTxn', body)),
  AddPartitionsToTxn: addPartitionsToTxn,
  AlterConfigs: (body, context) => alterConfigs('AlterConfigs', body, context),
  ConsumerGroupDescribe: consumerGroupDescribe,
  ConsumerGroupHeartbeat: consumerGroupHeartbeat,
  CreatePartitions: createPartitions,
  CreateTopics: createTopics,
  DeleteGroups: deleteGroups,
  DeleteRecords: deleteRecords,
  DeleteTopics: deleteTopics,
  DescribeCluster: describeCluster,
  DescribeConfigs: describeConfigs,
  DescribeGroups: describeGroups,
  EndTxn: async (body, { callBroker }) => withErrorNumber(await callBroker('EndTxn', body)),
  Fetch: fetch,
  FindCoordinator: findCoordinator,
  Heartbeat: async (body, { callBroker }) => withErrorNumber(await callBroker('Heartbeat', body)),
  IncrementalAlterConfigs: (body, context) => alterConfigs('IncrementalAlterConfigs', body, context),
  InitProducerId: async (body, { callBroker }) => withErrorNumber(await callBroker('InitProducerId', body)),
  JoinGroup: joinGroup,
  LeaveGroup: leaveGroup,
  ListGroups: (body, { callBroker }) => callBroker('ListGroups', body),
  ListOffsets: listOffsets,
  Metadata: metadata,
  OffsetCommit: offsetCommit,
  OffsetFetch: offsetFetch,
  OffsetForLeaderEpoch: offsetForLeaderEpoch,
  Produce: produce,
  SyncGroup: syncGroup,
  TxnOffsetCommit: txnOffsetCommit,
};

/**
 * Wraps the simulated broker as a `Cluster` that runs on the system clock. Events that the broker already queued are
 * also reported.
 */
export function simulatedCluster(broker: Broker): Cluster {
  return new SimulatedCluster(broker);
}

class SimulatedCluster implements Cluster {
  readonly versions = new Map(
    apiNames
      .filter((api) => api in converters)
      .map((api) => [api, { min: apis[api].acceptedMinVersion, max: apis[api].maxVersion }]),
  );
  readonly transactionVersion = 2;
  readonly nodes: Nodes = {
    ids: () => this.#broker.nodeIds,
    state: (node) => this.#broker.nodeState(node),
    set: (node, state) => this.#ticker.run((now) => this.#broker.setNode(node, state, now)),
  };
  readonly #broker: Broker;
  readonly #ticker: RealTimeTicker;
  #attachedHost: PortHost | undefined;
  #isClosed = false;
  /** Whether the broker hit its memory limit during the current request. */
  #hitMemoryLimit = false;

  constructor(broker: Broker) {
    this.#broker = broker;
    this.#ticker = new RealTimeTicker(broker, () => {
      for (const event of broker.takeEvents()) this.#host.report({ kind: 'broker', event });
    });
  }

  get #host(): PortHost {
    return assertDefined(this.#attachedHost, 'port of the cluster');
  }

  attach(host: PortHost): void {
    this.#attachedHost = host;
    this.#broker.limitMemory(host.limits.storedBytes, () => {
      this.#hitMemoryLimit = true;
    });
    this.#ticker.start();
  }

  connect(): ClusterConnection {
    let abandon = () => {};
    let isOpen = true;
    const callBroker = <A extends Api>(sender: WireRequest, api: A, body: Body<A>) =>
      new Promise<Reply<A>>((resolve) => {
        if (!isOpen || this.#isClosed) throw new ConnectionLost();
        abandon = () => this.#broker.abandon(resolve);
        this.#handle(sender, api, body, resolve);
      });
    return {
      send: (request) =>
        convert(request, {
          version: request.version,
          host: this.#host,
          topics: this.#broker,
          callBroker: (api, body) => callBroker(request, api, body),
          reportRejection: (rejection) => this.#reportRejection(request, rejection),
        }),
      close: () => {
        isOpen = false;
        abandon();
      },
    };
  }

  topicName(topicId: string): string | null {
    return this.#broker.topicName(topicId);
  }

  members(): readonly GroupMember[] {
    return this.#broker
      .groups()
      .flatMap(({ group, members }) => members.map(({ memberId, clientId }) => ({ group, memberId, clientId })));
  }

  restartSessionTimers({ canExpire }: { readonly canExpire: boolean }): void {
    this.#ticker.run((now) => this.#broker.setSessionExpiry(canExpire, now));
  }

  async expire({ group, memberId }: GroupMember): Promise<void> {
    this.#ticker.run((now) => this.#broker.expireMember(group, memberId, now));
  }

  transactions(): readonly OpenTransaction[] {
    return this.#broker.openTransactions();
  }

  async timeOut({ transactionalId }: OpenTransaction): Promise<void> {
    this.#ticker.run((now) => this.#broker.timeOutTransaction(transactionalId, now));
  }

  async close(): Promise<null> {
    this.#isClosed = true;
    this.#ticker.stop();
    return null;
  }

  /** `respond` resolves a promise, so the events are reported before anything sees the reply. */
  #handle<A extends Api>(sender: WireRequest, api: A, body: Body<A>, respond: Respond<A>): void {
    const { clientId, version: apiVersion } = sender;
    this.#hitMemoryLimit = false;
    this.#ticker.run((now) => this.#broker.handle({ api, apiVersion, clientId, now, body }, respond));
    if (this.#hitMemoryLimit) this.#reportRejection(sender, { reason: 'limit', limit: 'storedBytes' });
  }

  #reportRejection({ clientId }: WireRequest, rejection: PortRejection): void {
    this.#host.report({ kind: 'refused', clientId, rejection });
  }
}

function convert<A extends ApiName>(request: WireRequest<A>, context: RequestContext): Promise<AnyReply> {
  const converter: Converter<A> | undefined = converters[request.api];
  return assertDefined(converter, `converter of ${request.api}`)(request.body, context);
}
