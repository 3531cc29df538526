/** Why a Kafka setting, or one of its values, is not simulated. The messages are in `src/output/wording`. */
export type NotSimulatedReason =
  | 'batch-of-one'
  | 'classic-protocol'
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
  | 'one-topic'
  | 'repeatable'
  | 'round-robin'
  | 'said-by-group'
  | 'said-by-scenario'
  | 'share-groups'
  | 'uncompressed';

/** Settings that contradict each other, by Kafka's rules. */
export type SettingConflict =
  | 'without-replicas'
  | 'heartbeat'
  | 'session-timeout'
  | 'transactions-idempotence'
  | 'idempotence-acks'
  | 'idempotence-retries'
  | 'idempotence-in-flight';
