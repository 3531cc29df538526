import { maxStartupBytes } from '../postgres-framing/message-reader.js';

/** The limits of the port that an own program connects to. */
export const wireLimits = {
  messageBytes: 16 * 1024 * 1024,
  /** A message before authentication. PostgreSQL has the same limit for the startup message. */
  startupBytes: maxStartupBytes,
  /** Time to authenticate. */
  startupMilliseconds: 60_000,
  /** PostgreSQL's default for `max_connections`. */
  connections: 100,
  /** Includes cancel requests and clients that have not authenticated. Further sockets close without a reply. */
  sockets: 300,
  /** Replies wait for Sync or Flush until they reach this size, as in PostgreSQL. */
  outputBytes: 8192,
} as const;
