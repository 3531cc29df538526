import type { NodeState } from '../../kafka/broker/replicas/replica-set.ts';
import type { WireRequest } from './codec/frames.ts';
import type { ApiName, Draft, ReplyBody } from './codec/messages.ts';
import type { PortEvent } from './port-event.ts';
import type { PortLimits } from './port-limits.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** The services that the Kafka port provides to its backing cluster. */
export interface PortHost {
  /** The bootstrap address. Connections to it have a null node id. */
  readonly address: Address;
  readonly limits: PortLimits;
  /** Returns the listener for one broker, opening it on first use. */
  listenerFor(nodeId: number): Promise<Address>;
  report(event: PortEvent): void;
}

export type AnyReply = Draft<ReplyBody<ApiName>>;

/** The cluster side of one client connection. Like a real broker, it receives one request at a time. */
export interface ClusterConnection {
  /**
   * Always returns a reply. For a Produce with acks=0, the reply may be empty and is not sent to the client. Rejects
   * with `ConnectionLost` to close the client's connection.
   */
  send(request: WireRequest): Promise<AnyReply>;
  /** Called when the client disconnects. A pending request does not need a reply. */
  close(): void;
}

export class ConnectionLost extends Error {}

export interface GroupMember {
  readonly group: string;
  readonly memberId: string;
  readonly clientId: string;
}

export interface OpenTransaction {
  readonly transactionalId: string;
  readonly clientId: string;
}

/** The nodes that hold replicas. */
export interface Nodes {
  ids(): readonly number[];
  set(node: number, state: NodeState): void;
  state(node: number): NodeState;
}

/** Which of the topics and groups created by the run were removed from a real cluster, and which remain. */
export interface CleanupResult {
  readonly removed: { readonly topics: readonly string[]; readonly groups: readonly string[] };
  readonly left: { readonly topics: readonly string[]; readonly groups: readonly string[] };
}

/** The backend of the Kafka port: the simulated broker or a real cluster. */
export interface Cluster {
  /** Called once, before the first connection. */
  attach(host: PortHost): void;
  /** The supported API versions. The port advertises them in ApiVersions and forwards no other versions. */
  readonly versions: ReadonlyMap<ApiName, { readonly min: number; readonly max: number }>;
  /**
   * The `transaction.version` feature level, which selects the clients' transaction protocol; 0 if the feature is
   * absent.
   */
  readonly transactionVersion: number;
  /** Null for a real cluster. */
  readonly nodes: Nodes | null;
  /**
   * Opens a connection. The cluster calls `disconnect` to close the client side if its own side closes between
   * requests.
   */
  connect(nodeId: number | null, disconnect: () => void, clientPort?: number): ClusterConnection;
  /** Resolves a topic id that appeared in an earlier reply. Returns null for any other id. */
  topicName(topicId: string): string | null;
  members(): readonly GroupMember[];
  /** Removes a member immediately, as a session timeout would. */
  expire(member: GroupMember): Promise<void>;
  /** Only the simulated broker can turn session timeouts off. */
  restartSessionTimers?(options: { readonly canExpire: boolean }): void;
  transactions(): readonly OpenTransaction[];
  /** Aborts a transaction immediately and fences its producer, as if `transaction.timeout.ms` had expired. */
  timeOut(transaction: OpenTransaction): Promise<void>;
  /** Cleans up within a few seconds. Resolves to null if there is nothing to clean up. */
  close(): Promise<CleanupResult | null>;
}
