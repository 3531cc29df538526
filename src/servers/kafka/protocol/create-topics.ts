import type { ErrorCode } from '../errors.ts';
import type { DescribedSetting } from './describe-configs.ts';

export interface NewTopic {
  readonly name: string;
  /** -1 to use the broker's default, or if `assignments` is set. The same applies to `replicationFactor`. */
  readonly numPartitions: number;
  readonly replicationFactor: number;
  readonly assignments: readonly { readonly partitionIndex: number; readonly brokerIds?: readonly number[] }[];
  readonly configs: readonly { readonly name: string; readonly value: string | null }[];
}

export interface CreateTopicsRequest {
  readonly topics: readonly NewTopic[];
  readonly validateOnly: boolean;
}

export interface CreatedTopic {
  readonly name: string;
  /** Null unless the topic has been created. */
  readonly topicId: string | null;
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  /** Not a Kafka field. Names a setting that Kafka would accept but the simulated broker rejects. */
  readonly notSimulated: string | null;
  /** This field and `replicationFactor` are -1 after an error. */
  readonly numPartitions: number;
  readonly replicationFactor: number;
  readonly configs: readonly DescribedSetting[];
}

export interface CreateTopicsReply {
  readonly topics: readonly CreatedTopic[];
}
