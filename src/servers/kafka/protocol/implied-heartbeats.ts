import type { Instant } from '../../../common/base/time.ts';
import type { HeartbeatRequest } from './heartbeat.ts';

/** One heartbeat at `since` and one after each further `interval` milliseconds. */
export interface HeartbeatSchedule {
  readonly since: Instant;
  readonly interval: number;
}

/**
 * The only request that real Kafka does not have. It replaces a member's regular heartbeats, so that a month of virtual
 * time does not need a million requests. Its reply is what a heartbeat would get now. With the consumer group
 * protocol, REBALANCE_IN_PROGRESS means that a heartbeat may change something.
 */
export interface ImpliedHeartbeatsRequest extends HeartbeatRequest {
  /** Null stops the heartbeats. Without this field nothing changes. */
  readonly schedule?: HeartbeatSchedule | null;
}
