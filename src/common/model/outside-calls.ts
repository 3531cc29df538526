/** What an isolated program tried to reach, other than the test servers. */
export interface OutsideCalls {
  /** The host names that it looked up. */
  readonly hosts: readonly string[];
  /** Whether it used an IP address of another machine. The kernel does not record which. */
  readonly hasRemoteAddress: boolean;
  /** Whether it connected to a loopback port without a listener. */
  readonly hasLocalPort: boolean;
}

/** Returns null if the program tried nothing. */
export function mergeOutsideCalls(one: OutsideCalls | null, other: OutsideCalls): OutsideCalls | null {
  const hosts = [...new Set([...(one?.hosts ?? []), ...other.hosts])].sort();
  const hasRemoteAddress = other.hasRemoteAddress || (one?.hasRemoteAddress ?? false);
  const hasLocalPort = other.hasLocalPort || (one?.hasLocalPort ?? false);
  return hosts.length > 0 || hasRemoteAddress || hasLocalPort ? { hosts, hasRemoteAddress, hasLocalPort } : null;
}
