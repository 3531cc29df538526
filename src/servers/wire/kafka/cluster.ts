import type { NodeState } from '../../kafka/broker/replicas/replica-set.js';
import type { WireRequest } from './codec/frames.js';
import type { ApiName, Draft, ReplyBody } from './codec/messages.js';
import type { PortEvent } from './port-event.js';
import type { PortLimits } from './port-limits.js';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** What the port does for the cluster behind it. */
export interface PortHost {
  /** The listener that clients are given. Its connections have the node id null. */
  readonly address: Address;
  readonly limits: PortLimits;
  /** The listener for one broker of the cluster, opened at the first call. */
  listenerFor(nodeId: number): Promise<Address>;
  report(event: PortEvent): void;
}

export type AnyReply = Draft<ReplyBody<ApiName>>;

/** The cluster's end of one client connection. It gets one request at a time, as a real broker reads them. */
export interface ClusterConnection {
  /**
   * A Produce with acks=0 gets a reply too, perhaps an empty one, which the port does not send. Rejects with
   * `ConnectionLost` to close the client's connection.
   */
  send(request: WireRequest): Promise<AnyReply>;
  /** The client has gone. A request that waits need not be answered. */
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

/** The nodes that hold replicas, numbered from 1. */
export interface Nodes {
  count(): number;
  set(node: number, state: NodeState): void;
  state(node: number): NodeState;
}

/** What a real cluster still has, or no longer has, of the things that the run created. */
export interface Cleanup {
  readonly removed: { readonly topics: readonly string[]; readonly groups: readonly string[] };
  readonly left: { readonly topics: readonly string[]; readonly groups: readonly string[] };
}

/** The Kafka behind the port: the simulated broker or a real cluster. */
export interface Cluster {
  /** Called once, before the first connection. */
  attach(host: PortHost): void;
  /** The versions that it takes. The port answers ApiVersions from them, and sends no other request. */
  readonly versions: ReadonlyMap<ApiName, { readonly min: number; readonly max: number }>;
  /** Its feature `transaction.version`, from which clients choose their protocol; 0 if it has none. */
  readonly transactionVersion: number;
  /** Null for a real cluster. */
  readonly nodes: Nodes | null;
  /** `hangUp` closes the client's connection, when the cluster's end closes between two requests. */
  connect(nodeId: number | null, hangUp: () => void): ClusterConnection;
  /** The name behind a topic id that a reply has given out; null for any other id. */
  topicName(topicId: string): string | null;
  members(): readonly GroupMember[];
  /** Removes a member at once, as the end of its session would. */
  expire(member: GroupMember): Promise<void>;
  /** Only the simulated broker can turn session timeouts off. */
  setSessionExpiry?(isOn: boolean): void;
  transactions(): readonly OpenTransaction[];
  /** Aborts a transaction at once and fences its producer, as the end of `transaction.timeout.ms` would. */
  timeOut(transaction: OpenTransaction): Promise<void>;
  /** Null if there is nothing to clean up. Ends within a few seconds. */
  close(): Promise<Cleanup | null>;
}
