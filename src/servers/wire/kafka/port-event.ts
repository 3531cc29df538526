import type { BrokerEvent } from '../../kafka/broker/broker-event.ts';
import type { TlsRejection } from '../tls/tls-rejection.ts';
import type { FaultRule, RequestSummary } from './faults/fault-rule.ts';
import type { PortLimits } from './port-limits.ts';
import type { SaslRejection } from './sasl/mechanism.ts';

/** Why the port or its backing cluster rejected a client. */
export type PortRejection =
  | TlsRejection
  | SaslRejection
  | { readonly reason: 'streams-protocol' | 'share-groups' }
  /** Only the simulated cluster supports the consumer group protocol. */
  | { readonly reason: 'consumer-protocol' }
  /** The group's members use `protocol`, and the client uses the other one. */
  | { readonly reason: 'mixed-protocols'; readonly group: string; readonly protocol: 'classic' | 'consumer' }
  /** The client uses another protocol, such as HTTP. */
  | { readonly reason: 'not-kafka' }
  | { readonly reason: 'unsupported-request'; readonly api: string; readonly version: number }
  | { readonly reason: 'unsupported-api'; readonly api: string }
  /** The client wants to change the settings of a broker, a group or anything else that is not a topic. */
  | { readonly reason: 'other-settings' }
  /** `detail` is in English. */
  | { readonly reason: 'broken-request' | 'broken-batch'; readonly detail: string }
  | { readonly reason: 'limit'; readonly limit: keyof PortLimits }
  /** A topic would get a setting that the simulated broker does not support. */
  | { readonly reason: 'topic-setting'; readonly topic: string; readonly setting: string }
  /** The request references a topic or group in the real cluster that this run did not create. */
  | { readonly reason: 'foreign'; readonly what: 'topic' | 'group'; readonly name: string };

/** What the broker did with a request that had a fault injected. The fault kind determines what the client sees. */
export type BrokerOutcome =
  | { readonly did: 'nothing' }
  | { readonly did: 'applied' }
  /** It stored the partitions that a `partition-error` left to it. */
  | { readonly did: 'partly' }
  | { readonly did: 'refused'; readonly error: string };

interface FaultContext {
  readonly rule: FaultRule;
  readonly request: RequestSummary;
}

export type PortEvent =
  | { readonly kind: 'broker'; readonly event: BrokerEvent }
  /** `clientId` is null if the client has not sent it yet. */
  | { readonly kind: 'refused'; readonly clientId: string | null; readonly rejection: PortRejection }
  | ({ readonly kind: 'fault'; readonly broker: BrokerOutcome } & FaultContext)
  /**
   * A held request reached the broker, or a held reply was released. The client may have disconnected in the meantime.
   */
  | ({ readonly kind: 'released'; readonly broker: BrokerOutcome; readonly clientWaits: boolean } & FaultContext)
  /** A connection to the real cluster failed. `detail` is Node's error message. */
  | { readonly kind: 'cluster-unreachable'; readonly address: string; readonly detail: string }
  /** An internal error in inbox-sim closed one connection. */
  | { readonly kind: 'bug'; readonly error: unknown };
