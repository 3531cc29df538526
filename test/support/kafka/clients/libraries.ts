import type { Refused } from './client.ts';

export interface Library {
  readonly compressions: readonly string[];
  readonly isIdempotent: boolean;
  readonly lacksTransactions?: true;
  /** The response when a fenced producer commits. If it is set, the program supports all transaction commands. */
  readonly fenced?: RegExp;
  /** This also happens with a real broker. */
  readonly readsEmptyAsNull?: true;
  /**
   * What the program prints when `serve` rejects a feature, which for `consumer-protocol` takes `--kafka`: the library gives up (`failed`, `stopped`), keeps retrying
   * (`warning`), or continues without the feature (`record`). Features that the library lacks are omitted.
   */
  readonly rejections: { readonly [Name in Refused]?: RegExp };
}

const compressions = ['gzip', 'snappy', 'lz4', 'zstd'];

const java = {
  tls: /^failed .*SSL handshake failed/,
};

export const libraries = {
  'kafka-clients': {
    fenced: /^failed .*ProducerFencedException/,
    compressions,
    isIdempotent: true,
    rejections: { ...java, 'consumer-protocol': /^stopped .*Set group\.protocol=classic/ },
  },
  'spring-kafka': {
    compressions,
    isIdempotent: true,
    rejections: { ...java, 'consumer-protocol': /^warning .*Set group\.protocol=classic/ },
  },
  'franz-go': {
    fenced: /^failed .*PRODUCER_FENCED/,
    compressions,
    isIdempotent: true,
    rejections: {
      tls: /^warning .*unknown authority/,
      'consumer-protocol': /^record 0 /,
    },
  },
  'kafka-go': {
    lacksTransactions: true,
    compressions,
    isIdempotent: false,
    readsEmptyAsNull: true,
    rejections: { tls: /^failed .*unknown authority/ },
  },
  sarama: {
    compressions,
    isIdempotent: true,
    rejections: {
      tls: /^failed .*unknown authority/,
    },
  },
  'confluent-kafka': {
    fenced: /^failed .*_FENCED/,
    compressions,
    isIdempotent: true,
    rejections: {
      tls: /^warning .*certificate verify failed/,
      'consumer-protocol': /^stopped .*ConsumerGroupHeartbeat fatal error/,
    },
  },
  aiokafka: {
    compressions,
    isIdempotent: true,
    rejections: {
      tls: /^failed .*Unable to bootstrap/,
    },
  },
  kafkajs: {
    compressions: ['gzip'],
    isIdempotent: true,
    rejections: {
      tls: /^failed .*unable to verify/,
    },
  },
  platformatic: {
    // Its zstd needs Node 22.
    compressions: ['gzip', 'snappy', 'lz4'],
    isIdempotent: true,
    rejections: {
      tls: /^failed .*unable to verify/,
      'consumer-protocol': /^stopped .*ConsumerGroupHeartbeat.*not supported/,
    },
  },
} satisfies Record<string, Library>;
