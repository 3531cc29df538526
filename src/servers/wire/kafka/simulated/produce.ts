import { assertDefined } from '../../../../common/base/assert.ts';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.ts';
import { maxBatchItems } from '../codec/batches.ts';
import { BrokenBatch } from '../codec/codec-errors.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { decodeForStorage } from '../codec/raw-batches.ts';
import { type Converter, type RequestContext, resolveTopicName, toPartitionErrorCode } from './exchange.ts';

/** The remaining budget for decompressing and parsing one request's records. */
interface Budget {
  bytes: number;
  items: number;
}

/** An invalid batch fails only its own partition. The other partitions are passed to the broker. */
export const produce: Converter<'Produce'> = async ({ transactionalId, acks, timeoutMs, topicData }, context) => {
  const budget = { bytes: context.host.limits.unpackedBytes, items: maxBatchItems };
  const topics = [];
  for (const { name, topicId, partitionData } of topicData) {
    const validPartitions = [];
    const brokenPartitions = [];
    for (const { index, records: bytes } of partitionData) {
      try {
        validPartitions.push({ index, records: await decode(bytes ?? new Uint8Array(), budget) });
      } catch (error) {
        if (!(error instanceof BrokenBatch)) throw error;
        report(error, context);
        brokenPartitions.push({
          index,
          errorCode: errorNumber(error.errorName),
          baseOffset: -1,
          errorMessage: error.message,
        });
      }
    }
    topics.push({ name, topicId, validPartitions, brokenPartitions });
  }
  const { responses } = await context.callBroker('Produce', {
    transactionalId,
    acks,
    timeoutMs,
    topicData: topics.map(({ name, topicId, validPartitions }) => ({
      name: resolveTopicName(context, name, topicId),
      partitionData: validPartitions,
    })),
  });
  return {
    responses: topics.map(({ name, topicId, brokenPartitions }, position) => {
      const brokerResponses = assertDefined(responses[position], 'topic of a reply').partitionResponses.map(
        (response) => ({
          ...response,
          errorCode: toPartitionErrorCode(context, topicId, response.errorCode),
        }),
      );
      return { name, topicId, partitionResponses: [...brokerResponses, ...brokenPartitions] };
    }),
  };
};

/** Once the request is over the limit, its other partitions fail without being unpacked. */
async function decode(bytes: Uint8Array, budget: Budget): Promise<RecordBatch[]> {
  const tooManyRecordsError = () => new BrokenBatch('MESSAGE_TOO_LARGE', 'the request has too many records');
  if (budget.items < 0) throw tooManyRecordsError();
  const batches = await decodeForStorage(bytes, Math.max(0, budget.bytes)).catch((error: unknown) => {
    if (error instanceof BrokenBatch && error.errorName === 'MESSAGE_TOO_LARGE') budget.items = -1;
    throw error;
  });
  for (const { records } of batches) {
    for (const { key, value, headers } of records) {
      budget.items -= 1 + headers.length;
      budget.bytes -= (key?.length ?? 0) + (value?.length ?? 0);
      for (const header of headers) budget.bytes -= header.key.length + (header.value?.length ?? 0);
    }
  }
  if (budget.items < 0) throw tooManyRecordsError();
  return batches;
}

function report({ errorName, message }: BrokenBatch, { reportRejection }: RequestContext): void {
  if (errorName === 'MESSAGE_TOO_LARGE') reportRejection({ reason: 'limit', limit: 'unpackedBytes' });
  else reportRejection({ reason: 'broken-batch', detail: message });
}
