import { KafkaError } from '../../programs/ports.ts';
import type { BranchSpec } from '../../scenario/scenario.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import type { ClientResult } from '../operations/pending-operation.ts';
import type { ServerCall } from '../operations/server-call.ts';

/** What poll throws if a partition has no usable position, and `auto.offset.reset` is `none`. */
const positionErrors = ['NoOffsetForPartitionException', 'OffsetOutOfRangeException', 'LogTruncationException'];

/**
 * A poll loop does not catch what poll throws, except for a missing position if the application goes on to seek. An
 * entry has its own loop.
 */
export function endsPollLoop(
  { name }: ServerCall,
  result: ClientResult,
  spec: ProcessSpec,
  { steps }: BranchSpec,
): boolean {
  if (name !== 'fetch' || result.kind !== 'error' || spec.module?.isEntry) return false;
  const lacksPosition = result.error instanceof KafkaError && positionErrors.includes(result.error.code);
  return !lacksPosition || !steps.some((step) => step.action === 'seek' && step.actor === spec.name);
}
