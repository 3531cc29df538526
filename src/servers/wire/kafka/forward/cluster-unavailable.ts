/**
 * - `unreachable`: a broker refuses connections or does not respond.
 * - `tls`, `sasl`: the listener requires TLS or SASL.
 * - `not-kafka`: another program listens at that address.
 * - `too-old`: the cluster does not support topic ids, which need Kafka 3.1.
 * - `cannot-list`: the cluster rejects requests to list its topics or groups.
 */
export type UnavailableReason = 'unreachable' | 'tls' | 'sasl' | 'not-kafka' | 'too-old' | 'cannot-list';

/** The cluster cannot be proxied. */
export class ClusterUnavailable extends Error {
  readonly reason: UnavailableReason;
  /** The failing broker as HOST:PORT. It may differ from the broker that the user specified. */
  readonly address: string;
  /** Node's error message, or the request name and Kafka's error. Not localized. */
  readonly detail: string;
  override readonly name = 'ClusterUnavailable';

  constructor(reason: UnavailableReason, address: string, detail: string) {
    super(`${address}: ${reason}: ${detail}`);
    this.reason = reason;
    this.address = address;
    this.detail = detail;
  }
}
