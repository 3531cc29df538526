import type { Broker } from '../../../kafka/broker/broker.ts';
import type { ErrorCode } from '../../../kafka/errors.ts';
import type { Api, Body, Reply } from '../../../kafka/protocol/api.ts';
import type { ByTopic } from '../../../kafka/protocol/by-topic.ts';
import type { PortHost } from '../cluster.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { type ApiName, type Draft, noUuid, type ReplyBody, type RequestBody } from '../codec/messages.ts';
import type { PortRejection } from '../port-event.ts';

/** The context for converting one request. */
export interface RequestContext {
  readonly version: number;
  readonly host: Pick<PortHost, 'address' | 'limits' | 'listenerFor'>;
  readonly topics: Pick<Broker, 'topicId' | 'topicName' | 'nodeIds' | 'firstNode'>;
  /** Passes a request to the simulated broker. */
  callBroker<A extends Api>(api: A, body: Body<A>): Promise<Reply<A>>;
  reportRejection(rejection: PortRejection): void;
}

/** Converts a request of any version to the simulated broker's format, and converts the reply back. */
export type Converter<A extends ApiName> = (
  body: RequestBody<A>,
  context: RequestContext,
) => Promise<Draft<ReplyBody<A>>>;

export function withErrorNumber<Part extends { readonly errorCode: ErrorCode }>(
  part: Part,
): Omit<Part, 'errorCode'> & { readonly errorCode: number } {
  return { ...part, errorCode: errorNumber(part.errorCode) };
}

export function withErrorNumbersByTopic<Fields extends { readonly errorCode: ErrorCode }>(topics: ByTopic<Fields>) {
  return topics.map(({ name, partitions }) => ({ name, partitions: partitions.map(withErrorNumber) }));
}

/**
 * Newer versions identify a topic by id. An unknown id resolves to the empty string, which is never a valid topic name.
 */
export function resolveTopicName({ topics }: RequestContext, name: string, topicId: string): string {
  return topicId === noUuid ? name : (topics.topicName(topicId) ?? '');
}

/** Returns a partition's error code, accounting for a topic that was requested by an unknown id. */
export function toPartitionErrorCode({ topics }: RequestContext, topicId: string, error: ErrorCode): number {
  const isUnknownId =
    error === 'UNKNOWN_TOPIC_OR_PARTITION' && topicId !== noUuid && topics.topicName(topicId) === null;
  return errorNumber(isUnknownId ? 'UNKNOWN_TOPIC_ID' : error);
}

/** Copies bytes that the broker will store. A view would keep the whole request in memory. */
export function copyBytes(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}
