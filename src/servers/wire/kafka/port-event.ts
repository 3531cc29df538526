import type { BrokerEvent } from '../../kafka/broker/broker-event.js';
import type { FaultRule, RequestMeaning } from './faults/fault-rule.js';
import type { PortLimits } from './port-limits.js';

/** Why the port, or the cluster behind it, has turned a client away. */
export type Refusal =
  | { readonly reason: 'tls' | 'sasl' | 'consumer-protocol' | 'share-groups' }
  /** The first bytes are those of another protocol, such as HTTP. */
  | { readonly reason: 'not-kafka' }
  | { readonly reason: 'unsupported-request'; readonly api: string; readonly version: number }
  /** `detail` is in English. */
  | { readonly reason: 'broken-request' | 'broken-batch'; readonly detail: string }
  | { readonly reason: 'limit'; readonly limit: keyof PortLimits }
  /** A setting of a new topic that the simulated broker would not follow. */
  | { readonly reason: 'topic-setting'; readonly topic: string; readonly setting: string }
  /** The request names something that the run has not created in the real cluster. */
  | { readonly reason: 'foreign'; readonly what: 'topic' | 'group'; readonly name: string };

/** What the broker has done with a request that met a fault. The fault's kind says what the client knows. */
export type BrokerSide =
  | { readonly did: 'nothing' }
  | { readonly did: 'applied' }
  | { readonly did: 'refused'; readonly error: string };

interface FaultOn {
  readonly rule: FaultRule;
  readonly request: RequestMeaning;
}

export type PortEvent =
  | { readonly kind: 'broker'; readonly event: BrokerEvent }
  /** `clientId` is null if no request has told it. */
  | { readonly kind: 'refused'; readonly clientId: string | null; readonly refusal: Refusal }
  | ({ readonly kind: 'fault'; readonly broker: BrokerSide } & FaultOn)
  /** A held request has reached the broker, or a held reply goes on. The client may have hung up meanwhile. */
  | ({ readonly kind: 'released'; readonly broker: BrokerSide; readonly clientWaits: boolean } & FaultOn)
  /** A connection to the real cluster has failed. `detail` is Node's message. */
  | { readonly kind: 'cluster-unreachable'; readonly address: string; readonly detail: string }
  /** A bug in inbox-sim has ended one connection. */
  | { readonly kind: 'bug'; readonly error: unknown };
