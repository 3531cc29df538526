import type { Feature } from './client.js';

export interface Library {
  readonly compressions: readonly string[];
  readonly isIdempotent: boolean;
  /** From a real broker too. */
  readonly readsEmptyAsNull?: true;
  /**
   * What the program prints when `serve` refuses a feature: the library gives up (`failed`, `stopped`), tries on
   * (`warning`), or does without the feature (`record`). A feature that the library lacks is left out.
   */
  readonly refusals: { readonly [Name in Feature]?: RegExp };
}

const compressions = ['gzip', 'snappy', 'lz4', 'zstd'];

const java = {
  tls: /^failed .*SSL handshake failed/,
  sasl: /^failed .*SASL mechanism 'PLAIN' not enabled in the server/,
  transactions: /^failed .*Transactional Id authorization failed/,
};

export const libraries = {
  'kafka-clients': {
    compressions,
    isIdempotent: true,
    refusals: { ...java, 'consumer-protocol': /^stopped .*Set group\.protocol=classic/ },
  },
  'spring-kafka': {
    compressions,
    isIdempotent: true,
    refusals: { ...java, 'consumer-protocol': /^warning .*Set group\.protocol=classic/ },
  },
  'franz-go': {
    compressions,
    isIdempotent: true,
    refusals: {
      tls: /^warning .*tls: handshake failure/,
      sasl: /^warning .*UNSUPPORTED_SASL_MECHANISM/,
      transactions: /^failed .*TRANSACTIONAL_ID_AUTHORIZATION_FAILED/,
      'consumer-protocol': /^record 0 /,
    },
  },
  'kafka-go': {
    compressions,
    isIdempotent: false,
    readsEmptyAsNull: true,
    refusals: { tls: /^failed .*tls: handshake failure/, sasl: /^failed .*Unsupported SASL Mechanism/ },
  },
  sarama: {
    compressions,
    isIdempotent: true,
    refusals: {
      tls: /^failed .*tls: handshake failure/,
      sasl: /^failed .*has run out of available brokers/,
      transactions: /^failed .*Transactional ID authorization failed/,
    },
  },
  'confluent-kafka': {
    compressions,
    isIdempotent: true,
    refusals: {
      tls: /^warning .*alert handshake failure/,
      sasl: /^warning .*Unsupported SASL mechanism/,
      transactions: /^failed .*inbox-sim has no transactions/,
      'consumer-protocol': /^stopped .*ConsumerGroupHeartbeat fatal error/,
    },
  },
  aiokafka: {
    compressions,
    isIdempotent: true,
    refusals: {
      tls: /^failed .*Unable to bootstrap/,
      sasl: /^failed .*Unable to bootstrap/,
      transactions: /^failed TransactionalIdAuthorizationFailed/,
    },
  },
  kafkajs: {
    compressions: ['gzip'],
    isIdempotent: true,
    refusals: {
      tls: /^failed .*alert handshake failure/,
      sasl: /^failed The broker does not support the requested SASL mechanism/,
      transactions: /^failed Failed to find group coordinator/,
    },
  },
  platformatic: {
    // Its zstd needs Node 22.
    compressions: ['gzip', 'snappy', 'lz4'],
    isIdempotent: true,
    refusals: {
      tls: /^failed .*alert handshake failure/,
      sasl: /^failed .*SASL mechanism/,
      transactions: /^failed .*Transactional Id authorization failed/,
      'consumer-protocol': /^stopped .*ConsumerGroupHeartbeat.*not supported/,
    },
  },
} satisfies Record<string, Library>;
