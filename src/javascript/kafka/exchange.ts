import type { ErrorName } from '../../servers/wire/kafka/codec/error-codes.ts';
import { errorReply } from '../../servers/wire/kafka/codec/error-reply.ts';
import { encodeReply, type WireRequest } from '../../servers/wire/kafka/codec/frames.ts';
import { errorNumbers } from '../../servers/wire/kafka/codec/generated/errors.ts';
import type { ApiName, Draft, ReplyBody, RequestBody } from '../../servers/wire/kafka/codec/messages.ts';
import { kafkaClient } from '../../simulator/engine/operations/client-library.ts';
import type { ClientResult } from '../../simulator/engine/operations/pending-operation.ts';
import type { KafkaPeer } from './peer.ts';

/** The broker's error, or `lost` if no reply comes. */
export type RequestFailure = ErrorName | 'lost';

const lostRequests = new WeakSet<Error>();

/** The `noReply` of a client library. `toFailure` tells its error from a timeout that the broker has reported. */
export function loseRequest(): ReturnType<typeof kafkaClient.noReply> {
  const noReply = kafkaClient.noReply();
  if ('error' in noReply) lostRequests.add(noReply.error);
  return noReply;
}

/** The simulated client refuses to send only if it has lost its place in the group. */
export function toFailure(result: ClientResult): RequestFailure | null {
  if (result.kind !== 'error') return null;
  if (lostRequests.has(result.error)) return 'lost';
  const { code } = result.error as Error & { readonly code: string };
  return code in errorNumbers ? (code as ErrorName) : 'UNKNOWN_MEMBER_ID';
}

/** One connection of a client. */
export class Channel {
  readonly peer: KafkaPeer;
  /** A broker still executes the requests that a client has sent before it closed the connection. */
  state: 'open' | 'closed' | 'broken' = 'open';
  #work: Promise<void> = Promise.resolve();

  constructor(peer: KafkaPeer) {
    this.peer = peer;
  }

  /** A broker handles the requests of a connection one at a time. */
  inOrder(serve: () => Promise<void>): Promise<void> {
    this.#work = this.#work.then(() => (this.state === 'broken' ? undefined : serve()));
    return this.#work;
  }
}

/** A request, and the ways to end it. Use them inside the sandbox. */
export class Exchange<A extends ApiName> {
  readonly channel: Channel;
  readonly request: WireRequest<A>;

  constructor(channel: Channel, request: WireRequest<A>) {
    this.channel = channel;
    this.request = request;
  }

  get body(): RequestBody<A> {
    return this.request.body;
  }

  reply(body: Draft<ReplyBody<A>>): void {
    if (this.channel.state === 'open') this.channel.peer.send(encodeReply<A>(this.request, body));
  }

  fail(failure: RequestFailure): void {
    const { channel } = this;
    if (failure !== 'lost') this.reply(errorReply(this.request, failure));
    else {
      if (channel.state === 'open') channel.peer.hangUp();
      channel.state = 'broken';
    }
  }
}
