/** A fault that keeps a consumer from reading the input's record in `topic`. */
export type ConsumerFault = FetchFault | RetentionFault;

/** Fails the fetch that would deliver the record. */
export interface FetchFault {
  readonly kind: 'fetch';
  readonly input: number;
  readonly topic: string;
  /** The broker's error, or null if the connection closes instead. */
  readonly code: 'NOT_LEADER_OR_FOLLOWER' | null;
}

/** Stops the service, moves the log start past the committed offset, sends the record, and starts the service. */
export interface RetentionFault {
  readonly kind: 'retention';
  readonly input: number;
  readonly topic: string;
  /** If set, retention empties this topic instead, just as the starting service begins to read it. */
  readonly startupTopic?: string;
}

export const isConsumerFault = (fault: { readonly kind: string } | undefined): fault is ConsumerFault =>
  fault?.kind === 'fetch' || fault?.kind === 'retention';

/** How the Java client, librdkafka, kafkajs and the Go clients describe OFFSET_OUT_OF_RANGE. */
export const outOfRangePattern = /out.?of.?range|(?:outside|not within) the range/i;
