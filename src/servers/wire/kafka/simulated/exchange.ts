import type { Broker } from '../../../kafka/broker/broker.js';
import type { ErrorCode } from '../../../kafka/errors.js';
import type { Api, Body, Reply } from '../../../kafka/protocol/api.js';
import type { ByTopic } from '../../../kafka/protocol/by-topic.js';
import type { PortHost } from '../cluster.js';
import { errorNumber } from '../codec/error-codes.js';
import { type ApiName, type Draft, noUuid, type ReplyBody, type RequestBody } from '../codec/messages.js';
import type { Refusal } from '../port-event.js';

/** What the conversion of one request has at hand. */
export interface Exchange {
  readonly version: number;
  readonly host: Pick<PortHost, 'address' | 'limits' | 'listenerFor'>;
  readonly topics: Pick<Broker, 'topicId' | 'topicName' | 'nodeCount'>;
  ask<A extends Api>(api: A, body: Body<A>): Promise<Reply<A>>;
  refused(refusal: Refusal): void;
}

/** Turns a request of any version into the broker's plain data, and the broker's reply back. */
export type Converter<A extends ApiName> = (body: RequestBody<A>, exchange: Exchange) => Promise<Draft<ReplyBody<A>>>;

export function numbered<Part extends { readonly errorCode: ErrorCode }>(
  part: Part,
): Omit<Part, 'errorCode'> & { readonly errorCode: number } {
  return { ...part, errorCode: errorNumber(part.errorCode) };
}

export function numberedByTopic<Fields extends { readonly errorCode: ErrorCode }>(topics: ByTopic<Fields>) {
  return topics.map(({ name, partitions }) => ({ name, partitions: partitions.map(numbered) }));
}

/** New versions give a topic's id in place of its name. An unknown id becomes a name that no topic can have. */
export function nameOf({ topics }: Exchange, name: string, topicId: string): string {
  return topicId === noUuid ? name : (topics.topicName(topicId) ?? '');
}

/** The error for a partition of a topic that the request may have named by its id. */
export function errorFor({ topics }: Exchange, topicId: string, error: ErrorCode): number {
  const isUnknownId =
    error === 'UNKNOWN_TOPIC_OR_PARTITION' && topicId !== noUuid && topics.topicName(topicId) === null;
  return errorNumber(isUnknownId ? 'UNKNOWN_TOPIC_ID' : error);
}

/** For bytes that the broker keeps: a view would keep the whole request alive. */
export function copyOf(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}
