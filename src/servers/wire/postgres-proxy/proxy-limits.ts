const MiB = 1024 * 1024;

/** The limits of the PostgreSQL proxy, as documented in docs/reference/servers/serve.md. */
export const proxyLimits = {
  /** The server may allow fewer. */
  connections: 500,
  /** The size of one message in either direction, such as a statement or a row. */
  messageBytes: 128 * MiB,
  /** The time from connecting to the end of the startup message. */
  startupMilliseconds: 30_000,
} as const;

export type ProxyLimits = { readonly [Name in keyof typeof proxyLimits]: number };

/** Limits on how much of a commit is reported. The commit itself can be any size. */
export const reportLimits = {
  /** Additional rows are omitted. */
  rows: 10_000,
  /** A larger row is reported without its values, as are all rows after the total reaches `bytes`. */
  rowBytes: MiB,
  bytes: 32 * MiB,
} as const;
