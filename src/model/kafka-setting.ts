/** Why a Kafka setting, or one of its values, is not simulated. The messages are in `src/wording`. */
export type NotSimulated =
  | 'batch-of-one'
  | 'classic-protocol'
  | 'compaction'
  | 'default-only'
  | 'fetching'
  | 'network'
  | 'no-client-code'
  | 'no-deletion'
  | 'no-files'
  | 'no-influence'
  | 'no-size-limit'
  | 'of-topic'
  | 'one-cluster'
  | 'one-follower'
  | 'one-topic'
  | 'range-only'
  | 'repeatable'
  | 'round-robin'
  | 'said-by-group'
  | 'said-by-scenario'
  | 'share-groups'
  | 'transactions'
  | 'uncompressed';

/** Settings that contradict each other, by Kafka's rules. */
export type SettingConflict =
  | 'without-replicas'
  | 'heartbeat'
  | 'session-timeout'
  | 'idempotence-acks'
  | 'idempotence-retries'
  | 'idempotence-in-flight';
