import { on } from 'node:events';
import { connect } from 'node:net';
import type { Address, Cluster } from '../../../wire/kafka/cluster.js';
import { decodeReply, encodeRequest } from '../../../wire/kafka/codec/frames.js';
import type { Draft, ReplyBody, RequestBody } from '../../../wire/kafka/codec/messages.js';

/** The newest versions that name topics and groups as the set-up does. */
const newestVersions = { CreateTopics: 7, Metadata: 9, Produce: 9, FindCoordinator: 3, OffsetCommit: 8 } as const;

const replyMilliseconds = 30_000;

/** Sends the few requests of the set-up to our own port, each on a new connection. */
export class PortClient {
  constructor(
    private readonly versions: Cluster['versions'],
    readonly signal: AbortSignal,
  ) {}

  /** Rejects if the connection fails, the reply takes too long, or `signal` is aborted. */
  async ask<A extends keyof typeof newestVersions>(
    address: Address,
    api: A,
    body: Draft<RequestBody<A>>,
  ): Promise<ReplyBody<A>> {
    const version = Math.min(newestVersions[api], this.versions.get(api)?.max ?? 0);
    const request = { api, version, correlationId: 1, clientId: '', body };
    const socket = connect(address.port, address.host);
    try {
      socket.setTimeout(replyMilliseconds, () => socket.destroy(new Error(`${api} got no reply`)));
      socket.on('end', () => socket.destroy(new Error(`the connection was closed during ${api}`)));
      socket.write(encodeRequest<A>(request));
      let received = Buffer.alloc(0);
      const chunks = on(socket, 'data', { signal: this.signal });
      while (received.length < 4 || received.length < 4 + received.readInt32BE(0))
        received = Buffer.concat([received, (await chunks.next()).value[0]]);
      await chunks.return?.();
      return decodeReply(request, received.subarray(4));
    } finally {
      socket.destroy();
    }
  }
}
