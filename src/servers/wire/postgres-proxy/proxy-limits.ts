const MiB = 1024 * 1024;

/** The limits of the PostgreSQL port. docs/serve.md states them. */
export const proxyLimits = {
  /** The server may allow fewer. */
  connections: 500,
  /** One message in either direction, such as a statement or a row. */
  messageBytes: 128 * MiB,
  /** The time from connecting to the end of the startup message. */
  startupMilliseconds: 30_000,
} as const;

export type ProxyLimits = { readonly [Name in keyof typeof proxyLimits]: number };

/** What is reported of one commit. The commit itself may be of any size. */
export const reportLimits = {
  /** Later rows are left out. */
  rows: 10_000,
  /** A longer row is reported without its values, and so are the rows past `bytes`. */
  rowBytes: MiB,
  bytes: 32 * MiB,
} as const;
