const MiB = 1024 * 1024;

/** The limits of the Kafka port, as documented in docs/reference/servers/serve.md. */
export const portLimits = {
  /** The total across all listeners. Additional connections are closed immediately. */
  connections: 500,
  requestBytes: 16 * MiB,
  /** The total size of partially received and unanswered requests across all connections. */
  bufferedBytes: 128 * MiB,
  /** The decompressed size of the records in one request. */
  unpackedBytes: 64 * MiB,
  /** The memory limit for the simulated broker's records, topics, groups and offsets. */
  storedBytes: 512 * MiB,
  /** The time from the first byte of a request to its last. */
  requestMilliseconds: 30_000,
} as const;

export type PortLimits = { readonly [Name in keyof typeof portLimits]: number };
