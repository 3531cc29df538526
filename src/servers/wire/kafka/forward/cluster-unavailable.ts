/**
 * - `unreachable`: a broker takes no connection or does not answer.
 * - `tls`, `sasl`: the listener wants them.
 * - `not-kafka`: another program listens there.
 * - `too-old`: the cluster cannot name topics by id, as Kafka can since 3.1.
 * - `cannot-list`: the cluster refuses to list its topics or groups.
 */
export type UnavailableReason = 'unreachable' | 'tls' | 'sasl' | 'not-kafka' | 'too-old' | 'cannot-list';

/** The port cannot be put before this cluster. */
export class ClusterUnavailable extends Error {
  override readonly name = 'ClusterUnavailable';

  constructor(
    readonly reason: UnavailableReason,
    /** As HOST:PORT. It may be another broker than the one that the user has named. */
    readonly address: string,
    /** In English: Node's message, or the request and Kafka's error. */
    readonly detail: string,
  ) {
    super(`${address}: ${reason}: ${detail}`);
  }
}
