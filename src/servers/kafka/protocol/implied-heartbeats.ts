import type { Instant } from '../../../common/base/time.js';
import type { HeartbeatRequest } from './heartbeat.js';

/** One heartbeat at `since` and one after each further `interval` milliseconds. */
export interface HeartbeatSchedule {
  readonly since: Instant;
  readonly interval: number;
}

/**
 * The one request that Kafka does not have. It stands for a member's regular heartbeats, so that a virtual month does
 * not take a million requests. The reply is the one that a heartbeat would get now.
 */
export interface ImpliedHeartbeatsRequest extends HeartbeatRequest {
  /** Null stops the heartbeats. Without this field nothing changes. */
  readonly schedule?: HeartbeatSchedule | null;
}
