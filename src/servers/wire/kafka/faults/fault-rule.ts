import type { KafkaOperation, TransactionOperation } from '../../../../common/model/names.ts';
import type { LogRecord } from '../../../../common/model/record.ts';
import type { ArmedFaults, WireFault, WireRule } from '../../armed-faults.ts';
import type { ErrorName } from '../codec/error-codes.ts';

export type PortOperation = KafkaOperation | TransactionOperation;

/** Fails the partitions of a produce that match the rule. The broker gets the others. */
interface PartitionError {
  readonly kind: 'partition-error';
  readonly code: ErrorName;
}

export type LinkFault = WireFault<ErrorName> | PartitionError;

/** Injects a fault into the first request that matches all the specified conditions. */
export interface FaultRule extends WireRule<RequestSummary> {
  readonly operation: PortOperation;
  readonly fault: LinkFault;
  readonly clientId?: string;
  /** Applies to `commit-offset`, `send-offsets`, `join` and `leave`. */
  readonly group?: string;
  /** `topic` and `partition` apply to `produce`, `fetch`, `commit-offset` and `send-offsets`. */
  readonly topic?: string;
  readonly partition?: number;
  /** Matches a commit of a higher offset, or a fetch that returns a record with a higher offset. */
  readonly pastOffset?: number;
  /** Set if `shouldInject` needs the `records` of a produce, which takes time to decode. */
  readonly readsRecords?: true;
  /** Limits a `partition-error` to the partitions that hold such a record. It needs `readsRecords`. */
  refusesRecord?(record: LogRecord): boolean;
}

/** A version-independent description of a request. */
export interface RequestSummary {
  readonly operation: PortOperation;
  readonly clientId: string;
  readonly group: string | null;
  /** `offset` is the offset to commit or the last offset fetched; null for a produce. */
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly offset: number | null;
  }[];
  readonly records?: readonly LogRecord[];
}

export type KafkaFaults = ArmedFaults<FaultRule, RequestSummary>;

const isUnsetOrEqual = <Value>(expected: Value | undefined, actual: Value) =>
  expected === undefined || expected === actual;

export function matchesRule(rule: FaultRule, request: RequestSummary): boolean {
  if (rule.operation !== request.operation) return false;
  if (!isUnsetOrEqual(rule.clientId, request.clientId) || !isUnsetOrEqual<string | null>(rule.group, request.group))
    return false;
  if (rule.topic === undefined && rule.partition === undefined && rule.pastOffset === undefined) return true;
  return request.partitions.some((partition) => matchesPartition(rule, partition));
}

export function matchesPartition(
  rule: FaultRule,
  { topic, partition, offset }: RequestSummary['partitions'][number],
): boolean {
  const isPast = rule.pastOffset === undefined || (offset !== null && offset > rule.pastOffset);
  return isUnsetOrEqual(rule.topic, topic) && isUnsetOrEqual(rule.partition, partition) && isPast;
}
