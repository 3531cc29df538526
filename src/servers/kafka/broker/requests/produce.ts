import type { Instant } from '../../../../common/base/time.ts';
import type { TopicSetup } from '../../config/topic-setup.ts';
import { type ErrorCode, injectedMessage, KafkaRejection } from '../../errors.ts';
import type { Request, Respond } from '../../protocol/api.ts';
import { batchBytes } from '../../protocol/batch-size.ts';
import type { ProducedPartition } from '../../protocol/produce.ts';
import type { BatchRecord, RecordBatch } from '../../protocol/record-batch.ts';
import type { BrokerState } from '../broker-state.ts';
import { memoryMessage, memoryOfText, overhead } from '../memory.ts';
import { checkFirstSequence, verifyBatch } from '../transactions/admission.ts';

/** `acks=all` on the wire. */
const allReplicas = -1;

/** Returns the current reply for one partition, which is REQUEST_TIMED_OUT while replication is pending. */
type CurrentReply = () => ProducedPartition;

/** Appends a batch to each partition. With acks=all the reply waits for the follower, up to `timeoutMs` (rule P3). */
export function produce(state: BrokerState, request: Request<'Produce'>, respond: Respond<'Produce'>): void {
  const { body, now } = request;
  const topics = body.topicData.map(({ name, partitionData }) => ({
    name,
    replies: partitionData.map(({ index, records }) => append(state, request, name, index, records)),
  }));
  const isReady = () =>
    topics.every(({ replies }) => replies.every((reply) => reply().errorCode !== 'REQUEST_TIMED_OUT'));
  const responses = () =>
    topics.map(({ name, replies }) => ({ name, partitionResponses: replies.map((reply) => reply()) }));
  const logs = body.topicData.flatMap(({ name, partitionData }) =>
    partitionData.flatMap(({ index }) => state.topics.partition(name, index) ?? []),
  );
  state.replies.wait(
    {
      sender: respond,
      deadline: now + body.timeoutMs,
      logs,
      isReady,
      respond: (repliedAt) => respond({ responses: responses() }, repliedAt),
    },
    now,
  );
}

function append(
  state: BrokerState,
  request: Request<'Produce'>,
  topic: string,
  index: number,
  [batch, ...otherBatches]: readonly RecordBatch[],
): CurrentReply {
  const { topics, outages, memory, emit } = state;
  const { body, clientId, now } = request;
  const { acks } = body;
  const failure = (errorCode: ErrorCode, errorMessage: string | null = null, logStartOffset = -1): CurrentReply => {
    return () => ({ index, errorCode, baseOffset: -1, logAppendTimeMs: -1, logStartOffset, errorMessage });
  };
  const { logs, setup } = topics.findByName(topic) ?? {};
  const log = logs?.[index];
  if (!log || !setup) return failure('UNKNOWN_TOPIC_OR_PARTITION');
  if (acks !== 0 && acks !== 1 && acks !== allReplicas) return failure('INVALID_REQUIRED_ACKS');
  if (!batch || otherBatches.length > 0) return failure('INVALID_RECORD', 'a partition takes one batch');
  if (log.isOffline) return failure('NOT_LEADER_OR_FOLLOWER');
  // Only the batches of real clients have a size limit (rule P10).
  const size = batch.encoded?.bytes.length ?? 0;
  if (size > setup.maxBatchBytes)
    return failure('MESSAGE_TOO_LARGE', `a batch of ${size} bytes exceeds max.message.bytes=${setup.maxBatchBytes}`);
  if (!hasValidOffsets(batch))
    return failure('INVALID_RECORD', 'the records of a batch are numbered from 0', log.start);
  const injectedError = outages.findInjectedError(topic, index, batch);
  if (injectedError) return failure(injectedError, injectedMessage);
  const { errorCode: transactionError, transaction } = verifyBatch(state, request, log, batch);
  if (transactionError) return failure(transactionError);
  if (acks === allReplicas && log.replicas?.isUnderMinInSync)
    return failure('NOT_ENOUGH_REPLICAS', 'fewer replicas are in sync than min.insync.replicas', log.start);
  try {
    checkRecords(batch, setup, now);
    checkFirstSequence(state, request, log, batch);
    const bytes = overhead.batch + overhead.segment + overhead.producer + memoryOfText(clientId) + batchBytes(batch);
    // A retry needs no memory, and its producer must be told that the batch is stored.
    if (!log.producers.isRetry(batch) && !memory.reserve(bytes, 'logs'))
      return failure('POLICY_VIOLATION', memoryMessage);
    const { baseOffset, lastOffset, timestamp, stored } = log.append(batch, now, clientId, transaction);
    if (stored) emit({ kind: 'batch-appended', clientId, topic, partition: index, batch: stored, ...transaction }, now);
    else emit({ kind: 'batch-repeated', clientId, topic, partition: index, baseOffset }, now);
    const logAppendTimeMs = stored?.timestampType === 'CreateTime' ? -1 : timestamp;
    const leaderEpoch = log.epochs.current;
    const logStartOffset = log.start;
    let errorCode: ErrorCode = acks === allReplicas ? 'REQUEST_TIMED_OUT' : null;
    return () => {
      const hasLostLeadership = log.isClosed || log.epochs.current !== leaderEpoch;
      if (errorCode === 'REQUEST_TIMED_OUT' && hasLostLeadership) errorCode = 'NOT_LEADER_OR_FOLLOWER';
      if (errorCode === 'REQUEST_TIMED_OUT' && lastOffset < log.highWatermark) errorCode = null;
      return { index, errorCode, baseOffset, logAppendTimeMs, logStartOffset, errorMessage: null };
    };
  } catch (error) {
    if (error instanceof KafkaRejection) return failure(error.code as ErrorCode, error.message, log.start);
    throw error;
  }
}

/** Validates records against the settings of a topic that a real client created (rules T2, R9). */
function checkRecords({ records }: RecordBatch, { maxRecordAge, isCompacted, config }: TopicSetup, now: Instant): void {
  if (isCompacted && records.some(({ key }) => key === null))
    throw new KafkaRejection('INVALID_RECORD', 'a compacted topic takes no record without a key');
  const isTooOld = ({ timestamp }: BatchRecord) => timestamp !== -1 && now - timestamp > maxRecordAge;
  if (config['message.timestamp.type'] === 'CreateTime' && records.some(isTooOld))
    throw new KafkaRejection(
      'INVALID_TIMESTAMP',
      `a CreateTime may lie at most ${maxRecordAge} ms before the broker's clock`,
    );
}

/** A producer cannot choose offsets or leave gaps (`LogValidator`). */
function hasValidOffsets({ baseOffset, records, lastOffsetDelta, producerId, baseSequence }: RecordBatch): boolean {
  const isMissingSequence = producerId >= 0 && baseSequence < 0;
  if (baseOffset !== 0 || isMissingSequence) return false;
  const count = records.length;
  return count > 0 && count === lastOffsetDelta + 1 && records.every(({ offsetDelta }, index) => offsetDelta === index);
}
