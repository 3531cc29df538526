import { maxStartupBytes } from '../postgres-framing/message-reader.ts';

/** The limits of the PostgreSQL port that an external handler connects to. */
export const wireLimits = {
  messageBytes: 16 * 1024 * 1024,
  /** The maximum message size before authentication. PostgreSQL has the same limit for the startup message. */
  startupBytes: maxStartupBytes,
  /** The authentication timeout. */
  startupMilliseconds: 60_000,
  /** PostgreSQL's default for `max_connections`. */
  connections: 100,
  /** Includes cancel requests and clients that have not authenticated. Further sockets close without a reply. */
  sockets: 300,
  /** Replies are buffered until Sync or Flush, or until they reach this size, as in PostgreSQL. */
  outputBytes: 8192,
} as const;
