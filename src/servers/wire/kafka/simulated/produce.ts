import { present } from '../../../../common/base/assert.js';
import type { RecordBatch } from '../../../kafka/protocol/record-batch.js';
import { maxBatchItems } from '../codec/batches.js';
import { BrokenBatch } from '../codec/codec-errors.js';
import { errorNumber } from '../codec/error-codes.js';
import { decodeForStorage } from '../codec/raw-batches.js';
import { type Converter, errorFor, type RequestContext, resolveTopicName } from './exchange.js';

/** The remaining budget for decompressing and parsing one request's records. */
interface Budget {
  bytes: number;
  items: number;
}

/** An invalid batch fails only its own partition. The other partitions are passed to the broker. */
export const produce: Converter<'Produce'> = async ({ transactionalId, acks, timeoutMs, topicData }, exchange) => {
  const budget = { bytes: exchange.host.limits.unpackedBytes, items: maxBatchItems };
  const topics = [];
  for (const { name, topicId, partitionData } of topicData) {
    const sound = [];
    const broken = [];
    for (const { index, records: bytes } of partitionData) {
      try {
        sound.push({ index, records: await decode(bytes ?? new Uint8Array(), budget) });
      } catch (error) {
        if (!(error instanceof BrokenBatch)) throw error;
        report(error, exchange);
        broken.push({ index, errorCode: errorNumber(error.errorName), baseOffset: -1, errorMessage: error.message });
      }
    }
    topics.push({ name, topicId, sound, broken });
  }
  const { responses } = await exchange.ask('Produce', {
    transactionalId,
    acks,
    timeoutMs,
    topicData: topics.map(({ name, topicId, sound }) => ({
      name: resolveTopicName(exchange, name, topicId),
      partitionData: sound,
    })),
  });
  return {
    responses: topics.map(({ name, topicId, broken }, position) => {
      const answered = present(responses[position], 'topic of a reply').partitionResponses.map((response) => ({
        ...response,
        errorCode: errorFor(exchange, topicId, response.errorCode),
      }));
      return { name, topicId, partitionResponses: [...answered, ...broken] };
    }),
  };
};

/** Once the request is over the limit, its other partitions fail without being unpacked. */
async function decode(bytes: Uint8Array, budget: Budget): Promise<RecordBatch[]> {
  const tooMany = () => new BrokenBatch('MESSAGE_TOO_LARGE', 'the request has too many records');
  if (budget.items < 0) throw tooMany();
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
  if (budget.items < 0) throw tooMany();
  return batches;
}

function report({ errorName, message }: BrokenBatch, { refused }: RequestContext): void {
  if (errorName === 'MESSAGE_TOO_LARGE') refused({ reason: 'limit', limit: 'unpackedBytes' });
  else refused({ reason: 'broken-batch', detail: message });
}
