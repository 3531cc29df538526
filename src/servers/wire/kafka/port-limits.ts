const MiB = 1024 * 1024;

/** The limits of the Kafka port. docs/serve.md states them. */
export const portLimits = {
  /** On all listeners together. A further connection is closed at once. */
  connections: 500,
  requestBytes: 16 * MiB,
  /** The requests that have arrived in part or wait for their reply, on all connections together. */
  bufferedBytes: 128 * MiB,
  /** The records of one request, after decompression. */
  unpackedBytes: 64 * MiB,
  /** The memory that the simulated broker's records, topics, groups and offsets may take. */
  storedBytes: 512 * MiB,
  /** The time from the first byte of a request to its last. */
  requestMilliseconds: 30_000,
} as const;

export type PortLimits = { readonly [Name in keyof typeof portLimits]: number };
